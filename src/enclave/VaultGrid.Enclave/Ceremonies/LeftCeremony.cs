namespace VaultGrid.Enclave;

/// <summary>
/// Marks a ceremony that this enclave left when it acknowledged a dealing in a competing one. The marker holds no secrets, and keeps the
/// ceremony from being reopened: the enclave would deal again, and its two signed dealings would prove equivocation. A full table may evict
/// the marker (Refresh/SPEC.md, "What is explored on real enclaves").
/// </summary>
internal sealed class LeftCeremony(CeremonyPlan plan, CeremonySubject subject, EnclaveClock clock, CeremonyJournal journal)
    : LiveCeremony(plan, clock)
{
    public override CeremonySubject Subject => subject;

    public override bool IsDone => false;

    // The marker counts as bound, so that neither a close call nor a timeout removes it and lets the ceremony be reopened.
    protected override bool IsBound => true;

    protected override Outcome<CeremonyAnswer> Take(StepCeremonyCall call, VaultState state, CallContext context) => Left();

    protected override Outcome<CeremonyAnswer> Repeat(VaultState state, CallContext context) => Left();

    protected override void Wipe(bool isForGood)
    {
        if (isForGood)
            journal.Release();
        else
            journal.Dispose();
    }

    private static Refusal Left() =>
        new(
            RefusalCode.StateConflict,
            "this enclave has gone over to another ceremony of this version: carry that one on, or have a new one approved"
        );
}
