namespace VaultGrid.Enclave.Contracts.Coordinating;

/// <summary>Finds who is to blame, from what members report and what they still wait for.</summary>
internal sealed class CeremonyBlaming(CeremonyPlan plan, CeremonyRoster roster, CeremonyPost post, Action<CeremonyBlame> blame)
{
    public void Blame(CeremonyMember member, string why, CeremonyMember? by = null) => blame(new CeremonyBlame(member.Node, why, by?.Node));

    public void BlameAccused(CeremonyMember accuser, IEnumerable<CeremonyFault> faults)
    {
        foreach (var fault in faults.Where(fault => fault.Place < roster.Members.Count))
        {
            // Another site's words would become labels of metrics, and nobody here has checked its evidence.
            var accused = roster.Members[fault.Place];
            if (roster.IsLocal(accuser))
                blame(new CeremonyBlame(accused.Node, fault.Check, accuser.Node, IsProven: fault.Evidence.Count > 0));
            else
                Blame(accused, RefusalCode.SessionAborted.Name(), accuser);
        }
    }

    // Who has said what is waited for, and was not believed, was not silent. A share may be sealed to a session key that was lost, and come
    // again, until it is quiet.
    public void BlameAwaited(CeremonyMember waiter, bool isQuiet)
    {
        if (plan.Kind == CeremonyKind.Repair || waiter.Awaited.Count == 0)
            return;
        var held = post.Acknowledged().GetValueOrDefault(waiter.Place);
        foreach (var awaited in AwaitedBy(waiter))
        {
            var kind = KindAwaited(waiter, awaited.Place, held);
            var wasBrought = post.WasBrought(kind, awaited.Place, waiter);
            if (wasBrought && (isQuiet || kind != CeremonyMessageKind.Share))
                Blame(awaited, $"invalid-{kind.ToString().ToLowerInvariant()}", waiter);
            else if (!wasBrought && isQuiet)
                Blame(awaited, CeremonyBlame.Silent, waiter);
        }
    }

    // A helper that waits for another says nothing through no fault of its own.
    public void BlameAwaitedHelpers()
    {
        foreach (var waiter in roster.Members.Where(member => member.IsOpen))
        {
            var kind = waiter.Place == 0 ? CeremonyMessageKind.RepairSum : CeremonyMessageKind.RepairPart;
            foreach (var helper in AwaitedBy(waiter).Where(helper => helper.Awaited.Count == 0 || !helper.IsOpen))
                Blame(helper, post.WasBrought(kind, helper.Place, waiter) ? "invalid-repair" : CeremonyBlame.Silent, waiter);
        }
    }

    public void BlameAbsent()
    {
        foreach (var member in roster.Members.Where(member => member is { IsDone: false, IsOpen: false, Refusal: null }))
            Blame(member, RefusalCode.EnclaveDetached.Name());
    }

    private IEnumerable<CeremonyMember> AwaitedBy(CeremonyMember waiter) =>
        waiter.Awaited.Where(place => place < roster.Members.Count).Select(place => roster.Members[place]);

    private CeremonyMessageKind KindAwaited(CeremonyMember waiter, byte awaited, IReadOnlySet<byte>? held) =>
        waiter.Stage switch
        {
            CeremonyStage.Committing => CeremonyMessageKind.Commit,
            CeremonyStage.Listing => CeremonyMessageKind.ListVote,
            CeremonyStage.Voting => CeremonyMessageKind.Vote,
            _ when plan.Dealers.Contains(awaited) && held?.Contains(awaited) != true => CeremonyMessageKind.Share,
            _ => CeremonyMessageKind.Acknowledgement,
        };
}
