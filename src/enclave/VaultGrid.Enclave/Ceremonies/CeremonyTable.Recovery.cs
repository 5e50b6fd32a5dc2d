namespace VaultGrid.Enclave;

/// <content>Rebuilds the table from the journals after a restart.</content>
internal sealed partial class CeremonyTable
{
    private bool _awake;
    private volatile bool _isRecalled;

    /// <summary>
    /// Reloads interrupted ceremonies from their journals. Must run before a call is handled, because the call could conflict with them.
    /// </summary>
    public void Recall()
    {
        if (_isRecalled || vault.State is not { Phase: EnclavePhase.Member } state)
            return;

        // _isRecalled is set only after all journals are read. A concurrent call must wait here, or it could take a key name that a resumed
        // ceremony is about to claim.
        lock (_gate)
            Wake(state);
        _isRecalled = true;
    }

    // Once, at the first call: what was under way when the enclave stopped. What came to its end just then is over.
    private void Wake(VaultState state)
    {
        if (_awake)
            return;
        _awake = true;
        foreach (var (journal, last) in _journals.Open())
        {
            using (last)
            {
                if (TryRecallSettlement(journal, last, state))
                    continue;
                if (Resume(journal, last, state).Is(out var live, out var refusal))
                {
                    // A crash while leaving a ceremony leaves two journals. The LeftCeremony wins: this enclave has already acknowledged a
                    // dealing in a competing ceremony.
                    var isTwice = _ceremonies.TryGetValue(live.Plan.Id, out var twin);
                    if (isTwice && live is LeftCeremony)
                        TryDrop(twin!, evenIfBound: true);
                    else if (isTwice)
                        live.TryClose(evenIfBound: true);
                    else if (live is LiveDealing dealing)
                        _undone.Add(dealing);
                    if (!isTwice || live is LeftCeremony)
                        _ceremonies[live.Plan.Id] = live;
                    continue;
                }

                Notices.Say($"a ceremony that was under way is over: {refusal.Detail}");
                journal.Release();
            }
        }

        foreach (var settlement in _settlements.Values)
            Obey(settlement, state);

        // Only one ceremony per subject may stay active, so that only one version gets this enclave's vote. A ceremony that binds the
        // enclave comes first, then one in which it has acknowledged a dealing, then the newest.
        foreach (var same in _ceremonies.Values.OfType<LiveDealing>().GroupBy(live => live.Subject))
        {
            LiveDealing[] order = [.. same.OrderByDescending(live => live.HasAcknowledged).ThenByDescending(live => live.OpenedAt)];
            if (Array.FindAll(order, live => live.TrySetAside()).Length == order.Length)
                order[0].TrySetAside(false);
        }
    }

    private Outcome<LiveCeremony> Resume(CeremonyJournal journal, SecretBytes last, VaultState state)
    {
        if (!CeremonySnapshot.Read(last).Is(out var read, out var refusal))
            return refusal;
        var (snapshot, saved) = read;
        using (saved)
        {
            if (!gate.Check(snapshot.Call, isApproved: true, state).Is(out var opening, out refusal))
                return refusal;
            _ = HoldSubject(opening);
            if (snapshot.Public.IsEmpty)
                return new LeftCeremony(opening.Plan, opening.Subject, clock, journal) { KeptUntil = opening.KeptUntil };
            opening = opening with { Replaced = snapshot.Replaced };
            var directory = new CeremonyDirectory(peers, parts.Recipients, opening.Plan);
            directory.Take(snapshot.Call.Directory, state, fromJournal: true);
            return LiveDealing.Resume(opening, snapshot, saved, directory, journal, parts, state).Then<LiveCeremony>(live => live);
        }
    }
}
