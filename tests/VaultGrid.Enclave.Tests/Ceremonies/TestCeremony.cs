using VaultGrid.Enclave.Contracts.Coordinating;

namespace VaultGrid.Enclave.Tests;

/// <summary>
/// Carries what the silos' <see cref="CeremonyCoordinator"/> brings and proposes, as a test tells it: who is silent, what becomes of
/// messages on their way, what happens between two steps.
/// </summary>
/// <remarks>
/// It opens everybody at once and keeps stepping whoever refuses, as a hostile silo could. <see cref="LossyCarrier"/> leaves that to the
/// coordinator too.
/// </remarks>
internal sealed class TestCeremony(
    SharedGrid grid,
    CeremonyPlan plan,
    PerformCall? approved,
    IReadOnlyList<SignedStatement>? directory = null,
    byte? dealersFaulty = null
)
{
    private readonly List<CeremonyFault> _faults = [];
    private CeremonyCoordinator? _coordinator;

    public CeremonyPlan Plan => plan;

    public CeremonyCoordinator Coordinator => _coordinator ??= NewCoordinator(blame: _ => { });

    /// <summary>Members that never answer.</summary>
    public HashSet<string> Silent { get; } = [];

    /// <summary>What a member gets in place of a message; nothing where it is lost.</summary>
    public Func<CeremonyMessage, KeyHolder, IEnumerable<CeremonyMessage>>? Tamper { get; set; }

    /// <summary>Called before each step, with the number of steps so far and the member.</summary>
    public Func<int, KeyHolder, Task>? Before { get; set; }

    /// <summary>What a member outside the enclaves answers to a message.</summary>
    public Func<CeremonyMessage, IEnumerable<CeremonyMessage>>? Listen { get; set; }

    /// <summary>What is proposed in place of what is due.</summary>
    public Func<CeremonyProposal, CeremonyProposal>? Propose { get; set; }

    /// <summary>The last refusal of a member.</summary>
    public Dictionary<string, Refusal> Refusals { get; } = [];

    /// <summary>The first: who refused to open it knows no such ceremony afterwards.</summary>
    public Dictionary<string, Refusal> FirstRefusals { get; } = [];

    public int Steps { get; private set; }

    public CertifiedVersion Certified => Coordinator.Certified ?? throw NoVersion();

    public Hash256 Key => Certified.Version.Key;

    public KeyEvidence Evidence => Coordinator.Evidence ?? throw NoVersion();

    public IReadOnlyList<string> Done => [.. Coordinator.Members.Where(member => member.IsDone).Select(member => member.Node.ToString())];

    public IReadOnlyList<CeremonyFault> Faults => _faults;

    public IReadOnlyList<string> Culprits => [.. _faults.Select(fault => plan.Members[fault.Place].Node.ToString()).Distinct().Order()];

    /// <summary>True if no message waits to be carried.</summary>
    public bool IsQuiet => !Coordinator.Members.Any(Coordinator.Post.HasAnyFor);

    public CeremonyStage? StageOf(byte place) => Coordinator.Members[place].Stage;

    public CeremonyCoordinator NewCoordinator(Action<CeremonyBlame> blame) => new(plan, Opening, blame, dealersFaulty);

    public async Task<OpenCeremonyCall> OpeningAsync() => Opening with { Directory = directory ?? await grid.DirectoryAsync(plan.Members) };

    /// <summary>The same request for another plan, with given session keys.</summary>
    public TestCeremony With(CeremonyPlan other, IReadOnlyList<SignedStatement> statements) =>
        new(grid, other, approved, statements, dealersFaulty);

    public TestCeremony WithId(Hash256 id) => new(grid, plan with { Id = id }, approved, directory, dealersFaulty);

    /// <summary>Hands a message of a member outside the enclaves over.</summary>
    public void Inject(CeremonyMessage message) =>
        Assert.False(Coordinator.Post.Take(message.From, [message]).IsWrong, "no enclave would be brought this message");

    // A key's evidence is for those who don't know the key; it does the others no harm.
    private OpenCeremonyCall Opening =>
        new(plan.ToBytes(), [], approved?.Request ?? default, approved?.Approvals ?? [], approved?.Document ?? default);

    public async Task<TestCeremony> OpenAsync()
    {
        var opening = await OpeningAsync();
        for (byte place = 0; place < plan.Members.Count; place++)
            await AskAsync(place, opening);
        return this;
    }

    /// <summary>Opens, and carries until all are done or nothing more comes of it.</summary>
    public async Task<TestCeremony> RunAsync()
    {
        await OpenAsync();
        return await CarryAsync();
    }

    public async Task<TestCeremony> CarryAsync(int proposals = 6)
    {
        for (var proposed = 0; proposed <= proposals; proposed++)
        {
            for (var rounds = 0; !IsQuiet; rounds++)
            {
                Assert.True(rounds < 100, "messages go round in circles");
                await RoundAsync(propose: false);
            }

            if (Done.Count >= Answering.Count())
                return this;
            await RoundAsync(propose: true);
        }

        return this;
    }

    /// <summary>Forgets everything and asks the members what was said.</summary>
    public async Task RecoverAsync()
    {
        _coordinator = null;
        _faults.Clear();
        var directory = await grid.DirectoryAsync(plan.Members);
        for (byte place = 0; place < plan.Members.Count; place++)
        {
            await AskAsync(place, new StepCeremonyCall(plan.Id, [], directory, CeremonyProposal.None));
            await AskAsync(place, new CeremonyStatusCall(plan.Id));
        }
    }

    public async Task RoundAsync(bool propose)
    {
        if (propose)
            Coordinator.Propose();
        for (byte place = 0; place < plan.Members.Count; place++)
        {
            var step = NextStep(place);
            var messages = step.Messages.SelectMany(message => Tamper?.Invoke(message, plan.Members[place]) ?? [message]).ToArray();
            if (Silent.Contains(plan.Members[place].Node.ToString()))
            {
                foreach (var said in messages.SelectMany(message => Listen?.Invoke(message) ?? []).ToArray())
                    Inject(said);
                continue;
            }

            if (messages.Length == 0 && !propose)
                continue;
            var proposal = propose && Propose is { } instead ? instead(step.Proposal) : step.Proposal;
            await AskAsync(place, step with { Messages = messages, Proposal = proposal });
        }
    }

    /// <summary>Takes out what waits for a member.</summary>
    public StepCeremonyCall NextStep(byte place) => Coordinator.NextStep(Coordinator.Members[place]);

    /// <summary>True for a vote; not for the word before it, that a share is sealed.</summary>
    public static bool IsVote(CeremonyMessage message) =>
        message.Kind == CeremonyMessageKind.Vote && message.Body.Span[0] < VersionVote.SealedOnly;

    private InvalidOperationException NoVersion() =>
        new($"No version came out: {string.Join("; ", Refusals.Select(pair => $"{pair.Key} {pair.Value}"))}");

    private IEnumerable<KeyHolder> Answering => plan.Members.Where(member => !Silent.Contains(member.Node.ToString()));

    /// <summary>Asks one member, and takes its answer. After any call but a step, it is brought every message again.</summary>
    public async Task AskAsync(byte place, EnclaveCall<CeremonyAnswer> call)
    {
        var member = plan.Members[place];
        if (Silent.Contains(member.Node.ToString()))
            return;
        if (Before is { } before)
            await before(Steps, member);
        Steps++;
        if (!(await grid[member.Node].TryAsync(call)).Is(out var answer, out var refusal))
        {
            Refusals[member.Node.ToString()] = refusal;
            FirstRefusals.TryAdd(member.Node.ToString(), refusal);
            return;
        }

        if (call is not StepCeremonyCall)
            Coordinator.Members[place].Reopen();
        Coordinator.Take(Coordinator.Members[place], answer, check: (_, told, _) => told);
        _faults.AddRange(answer.Faults);
    }
}
