namespace VaultGrid.Enclave;

/// <summary>
/// What one call wrote into the audit log: for which of it the answer waits, and how soon the rest has to come to disk. Used by the thread
/// that answers the call.
/// </summary>
internal sealed class CallEntries
{
    /// <summary>The entry that the answer waits for, with all before it; 0 for none.</summary>
    public ulong Awaited { get; private set; }

    /// <summary>When what was written has to come to disk.</summary>
    public AuditTrail.Urgency Urgency { get; private set; }

    /// <summary>An entry was written: the answer waits for it.</summary>
    public void Add(ulong number) => (Awaited, Urgency) = (number, AuditTrail.Urgency.Now);

    /// <summary>The answer waits for the entries before the last; that one goes with the next batch, or in a moment.</summary>
    public void WaitForThoseBefore()
    {
        if (Awaited > 0)
            Awaited--;
        if (Urgency == AuditTrail.Urgency.Now)
            Urgency = AuditTrail.Urgency.Soon;
    }

    /// <summary>The answer waits for no entry.</summary>
    /// <param name="isNeeded">True where another call is about to come that waits for it: then it is written at once.</param>
    public void WaitForNone(bool isNeeded)
    {
        Awaited = 0;
        if (!isNeeded && Urgency == AuditTrail.Urgency.Now)
            Urgency = AuditTrail.Urgency.Soon;
    }
}
