using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Sites;

namespace VaultGrid.Grains.SharedKeys;

/// <summary>
/// Has the members of a stuck refresh or resharing agree on whether it makes its version or none. It only brings each member what all have
/// said; the enclaves decide (Refresh/SPEC.md, "Settlement").
/// </summary>
/// <param name="desk">Asks the members.</param>
/// <param name="grains">The enclaves.</param>
/// <param name="opening">Opens a ceremony of the request.</param>
internal sealed class CeremonySettlement(SharedKeyDesk desk, IGrainFactory grains, OpenCeremonyCall opening)
{
    // Honest receivers that are rounds apart agree within so many exchanges.
    private const int Exchanges = 12;

    // Another site may disturb the rounds, but not in a turn that is this site's.
    private const int Turns = 4;

    // Opening and words together must pass another site's relay, which takes 2.5 MiB.
    public const int LongestOpening = 2 * 1024 * 1024;
    private const int MostBytes = 384 * 1024;

    // A statement, its signature and a device's certificate.
    private const int LongestWord = 4096;

    private readonly CeremonyPlan _plan = CeremonyPlan.Parse(opening.Plan.Span).Value;
    private readonly Dictionary<NodeId, SettlementAnswer> _answers = [];

    /// <summary>True once the request makes no version, and the members that answer are free of it.</summary>
    public bool IsOver { get; private set; }

    /// <summary>The plan whose version was chosen, once the receivers can finish it.</summary>
    public CeremonyPlan? Chosen { get; private set; }

    // More receivers name it than can lie.
    private Hash256? Outcome =>
        _plan
            .Receivers.Select(place => _answers.GetValueOrDefault(_plan.Members[place].Node)?.Outcome)
            .OfType<Hash256>()
            .GroupBy(outcome => outcome)
            .FirstOrDefault(same => same.Count() > _plan.Faulty)
            ?.Key;

    /// <summary>False for a refresh or resharing whose opening is padded so that no settlement of it could be carried.</summary>
    public static bool Fits(CeremonyPlan plan, OpenCeremonyCall opening) =>
        plan.Kind is not (CeremonyKind.Refresh or CeremonyKind.Reshare)
        || opening.Request.Length + opening.Document.Length + opening.Approvals.Sum(one => one.Certificate.Length + one.Signature.Length)
            <= LongestOpening;

    /// <summary>Carries words until there is an outcome, or none can be had now.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        if (_plan.Kind is not (CeremonyKind.Refresh or CeremonyKind.Reshare))
            return;

        var started = desk.Time.GetTimestamp();
        while (!await ExchangeAsync(cancellationToken) && desk.Time.GetElapsedTime(started) < Turns * SettlingTurns.Turn)
            await Task.Delay(desk.Options.CeremonyPatience, desk.Time, cancellationToken);
        if (Outcome is not { } outcome)
            return;

        var version = _answers.Values.Select(answer => answer.Sealed).FirstOrDefault(one => one?.Hash() == outcome);
        Chosen = version is null ? null : await PlanOfAsync(version, cancellationToken);
        IsOver = outcome == default;
        await (
            Chosen is null
                ? AskAsync(opening, null, cancellationToken)
                : AskAsync(opening with { Plan = Chosen.ToBytes() }, version, cancellationToken)
        );
    }

    private static long LengthOf(SignedStatement said) => said.Statement.Length + said.Certificate.Length + said.Signature.Length;

    // True where trying on is of no use: there is an outcome, or too few receivers take part.
    private async Task<bool> ExchangeAsync(CancellationToken cancellationToken)
    {
        for (var exchange = 0; exchange < Exchanges; exchange++)
        {
            var refusals = await AskAsync(opening, null, cancellationToken);
            if (Outcome is not null)
                return true;

            // A site that never approved takes part once it has heard the others.
            var there = _plan.Receivers.Count(place => refusals[place]?.Code is null or RefusalCode.EnclaveBusy);
            if (exchange > 2 && there < DealerChoice.QuorumOf(_plan.Receivers.Count, _plan.Faulty))
                return true;
        }

        return false;
    }

    private async Task<Refusal?[]> AskAsync(OpenCeremonyCall with, KeyVersion? chosen, CancellationToken cancellationToken)
    {
        var told = await AskAllAsync(new SettleCeremonyCall(with with { Directory = [] }, Said(), chosen), cancellationToken);
        foreach (var (member, outcome) in _plan.Members.Zip(told))
        {
            if (outcome.Is(out var answer, out _) && IsPlausible(answer))
                _answers[member.Node] = answer;
        }

        return [.. told.Select(outcome => outcome.Refusal)];
    }

    private Task<Outcome<T>[]> AskAllAsync<T>(EnclaveCall<T> call, CancellationToken cancellationToken)
        where T : notnull =>
        desk.AwaitMostAsync([.. _plan.Members.Select(member => desk.AskAsync(grains, member.Node, call, cancellationToken))], _plan.Faulty);

    private bool IsPlausible(SettlementAnswer answer) =>
        answer.Said.Count <= SettlementAnswer.MostWords(_plan.Receivers.Count) && answer.Said.All(said => LengthOf(said) <= LongestWord);

    // The shortest answers first, so that a liar's long one crowds nobody out.
    private List<SignedStatement> Said()
    {
        var bytes = 0L;
        return
        [
            .. _answers
                .Values.OrderBy(answer => answer.Said.Sum(LengthOf))
                .SelectMany(answer => answer.Said)
                .DistinctBy(said =>
                    (Hash256.Sha256(said.Statement.Span), Hash256.Sha256(said.Certificate.Span), Hash256.Sha256(said.Signature.Span))
                )
                .TakeWhile(said => (bytes += LengthOf(said)) < MostBytes),
        ];
    }

    // A request can have several plans. The receivers of the chosen version are bound by its own.
    private async Task<CeremonyPlan?> PlanOfAsync(KeyVersion version, CancellationToken cancellationToken)
    {
        if (version.Ceremony == _plan.Hash())
            return _plan;
        var told = await AskAllAsync(new BindingCeremonyCall(_plan.Key, null), cancellationToken);
        return told.Select(answer => answer.Then(binding => CeremonyPlan.Parse(binding.Plan.Span)).Is(out var plan, out _) ? plan : null)
            .FirstOrDefault(plan => plan?.Hash() == version.Ceremony);
    }
}
