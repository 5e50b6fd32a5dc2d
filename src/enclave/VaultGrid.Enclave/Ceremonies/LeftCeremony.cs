namespace VaultGrid.Enclave;

/// <summary>
/// A ceremony that this enclave has left for good, since it has acknowledged something in another one of the same version. Nothing is kept
/// of it but that it was here: begun anew it would deal anew, and its own signatures would convict it of dealing twice.
/// </summary>
internal sealed class LeftCeremony(CeremonyPlan plan, CeremonySubject subject, EnclaveClock clock, CeremonyJournal journal)
    : LiveCeremony(plan, clock)
{
    public override CeremonySubject Subject => subject;

    public override bool IsDone => false;

    // Nobody gives up what was left.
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
