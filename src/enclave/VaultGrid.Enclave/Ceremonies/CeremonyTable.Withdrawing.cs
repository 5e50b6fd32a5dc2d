using VaultGrid.Protocols;
using VaultGrid.Protocols.Refresh;

namespace VaultGrid.Enclave;

/// <content>
/// Requests of which this enclave takes part in no ceremony any more. Each has a journal of its own, which no other ceremony displaces:
/// what was signed holds for ever, and there are no more of them than administrators have approved requests for this version.
/// </content>
internal sealed partial class CeremonyTable
{
    private readonly Dictionary<(CeremonySubject Subject, Hash256 Request), CeremonyJournal> _withdrawn = [];

    /// <summary>The refusal of whoever has withdrawn.</summary>
    public static Refusal Withdrawn() =>
        new(
            RefusalCode.StateConflict,
            "this enclave has withdrawn from the request: its holders were divided, and another one has to be approved"
        );

    /// <summary>
    /// Withdraws from a request where this enclave may, or says where it stands; frees it from ceremonies that are over since a quorum of
    /// their receivers has withdrawn.
    /// </summary>
    public Outcome<SignedStatement> Withdraw(WithdrawCeremonyCall call, CallContext context)
    {
        var state = context.State;
        if (!standing.Member(state).Is(out _, out var refusal))
            return refusal;
        if (!CeremonyPlan.Parse(call.Opening.Plan.Span).Is(out var plan, out refusal))
            return refusal;
        if (plan.Kind is not (CeremonyKind.Refresh or CeremonyKind.Reshare))
            return new Refusal(RefusalCode.SessionMismatch, "nobody withdraws but from refreshes and resharings");
        var name = NameOf(plan);
        lock (_gate)
        {
            Wake(state);
            LiveDealing[] parts = [.. _ceremonies.Values.OfType<LiveDealing>().Where(live => NameOf(live.Plan) == name)];
            if (parts.Length == 0 && !_withdrawn.ContainsKey(name))
            {
                // Only a request that is new here needs room: one that has a ceremony here can always be ended.
                if (
                    !gate.Check(call.Opening, isApproved: false, state).Is(out _, out refusal)
                    && !gate.IsKnownToOthers(plan, call.Said, state)
                )
                    return refusal;
                MakeRoom();
                if (_journals.Full() is { } full)
                    return full;
            }

            // By its own plan: that of the call may name anybody as a receiver.
            var said = parts.ToDictionary(part => part, part => gate.Standings(part.Plan, call.Said, state));
            var over = Array.FindAll(parts, part =>
                ThresholdParameters.Of(part.Plan.Receivers.Count, part.Plan.Faulty).Is(out var receivers, out _)
                && VersionChoice.IsOver(receivers, said[part].Values.Count(version => version == default))
            );
            foreach (var part in over)
                said.Remove(part);
            var answer = WithdrawNeedsLock(call.Opening, plan, said, state);

            // Only once the withdrawal is written: with neither on disk it could be opened anew, and this enclave would deal twice in it.
            if (!_withdrawn.ContainsKey(name))
                return answer;
            foreach (var part in over)
                TryDrop(part, evenIfBound: true);
            return answer;
        }
    }

    private Outcome<SignedStatement> WithdrawNeedsLock(
        OpenCeremonyCall opening,
        CeremonyPlan plan,
        Dictionary<LiveDealing, IReadOnlyDictionary<byte, Hash256>> parts,
        VaultState state
    )
    {
        foreach (var (part, said) in parts)
        {
            if (!part.IsReceiver && part.TrySetAside())
                continue;
            if (!part.IsReceiver)
                return new Refusal(
                    RefusalCode.StateConflict,
                    "this enclave has dealt its share in the ceremony, and too few of its receivers have withdrawn"
                );
            if (
                part.Withdraw(version => said.Count(other => part.Plan.Members[other.Key].Node != state.Node && other.Value != version)) is
                { } stands
            )
                return Signed(CeremonyStanding.Of(plan, stands), state);
        }

        // On disk before anybody hears of it.
        if (!_withdrawn.ContainsKey(NameOf(plan)))
        {
            using var nothing = new SavedState([1], SecretBytes.Random(1));
            using var snapshot = CeremonySnapshot.Write(opening, clock.NowInSeconds, [], nothing);
            _withdrawn[NameOf(plan)] = _journals.Keep(snapshot);
        }

        foreach (var part in parts.Keys)
            TryDrop(part);
        return Signed(CeremonyStanding.Of(plan, default), state);
    }

    private static (CeremonySubject Subject, Hash256 Request) NameOf(CeremonyPlan plan) =>
        (new CeremonySubject(plan.Key, plan.Version, null), plan.Request);

    private static SignedStatement Signed(CeremonyStanding stands, VaultState state) =>
        new(stands.ToBytes(), state.Certificate!.Der, state.Identity!.Key!.Sign(stands.ToBytes()));

    private bool TryRecallWithdrawn(CeremonyJournal journal, SecretBytes last)
    {
        if (!CeremonySnapshot.Read(last).Is(out var read, out _))
            return false;
        using (read.State)
        {
            if (read.Snapshot.Public.Length != 1 || !CeremonyPlan.Parse(read.Snapshot.Call.Plan.Span).Is(out var plan, out _))
                return false;
            _withdrawn[NameOf(plan)] = journal;
            return true;
        }
    }

    // The version has its successor: nothing is left to withdraw from.
    private void ForgetWithdrawn(Func<CeremonySubject, bool> which)
    {
        foreach (var (name, journal) in _withdrawn.Where(pair => which(pair.Key.Subject)).ToArray())
        {
            _withdrawn.Remove(name);
            journal.Release();
        }
    }
}
