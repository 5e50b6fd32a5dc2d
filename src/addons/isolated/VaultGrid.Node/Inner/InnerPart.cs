namespace VaultGrid.Node;

/// <summary>
/// The part with the keys: opens the store, handles the mailbox in order, makes log and store durable, and only then writes the answers.
/// </summary>
internal static class InnerPart
{
    // A slot, less its frame, the health report and the heads of all deliveries.
    private const int Room = Mailbox.SlotSize - 2048;

    public static Outcome<Done> Run(NodeSettings settings, Mailbox mailbox)
    {
        settings.Lines.Light(Lamp.Signing);
        var (number, content) = mailbox.Work.Read() ?? (0, []);

        // Work that ended in a fault is not tried again, or it could keep the node from starting. Platforms offer it anew.
        var earlier = mailbox.LastResult() is { } last && last.Number == number ? last.Result : null;
        var work = earlier is null && Wired.Parse<CycleWork>(content).Is(out var posted, out _) ? posted : CycleWork.None;
        if (!Cycle(settings, work).Is(out var result, out var refusal))
            result = new CycleResult(refusal.ToString(), 0, []);
        else if (earlier is not null)
            result = result with { Deliveries = earlier.Deliveries };
        mailbox.Result.Write(number, result.ToBytes());
        settings.Lines.Light(Lamp.Signed);
        return refusal is null ? default(Done) : refusal;
    }

    private static Outcome<CycleResult> Cycle(NodeSettings settings, CycleWork work)
    {
        try
        {
            if (!NodeVault.Open(settings).Is(out var opened, out var refusal))
                return refusal;
            using var vault = opened;
            if (vault.RecoverIfOld(work.Marks) is { } old)
                return old;
            var state = vault.State;
            var (skew, clockFault) = NodeClock.Check(state, vault.Now, work);
            var deliveries = Handle(vault, [.. work.Parcels]);
            if (work.Parcels.Count > 0)
                state.Cycles++;
            vault.Commit();
            return new CycleResult(clockFault.Length > 0 ? clockFault : LamportFault(vault), state.Lamport.Left, deliveries)
            {
                Health = new NodeHealth(
                    NodeMark.Sign(vault.Identity, state.Lamport.Next, state.Cycles),
                    state.Nonces.Oldest ?? state.Lamport.Next,
                    vault.Now,
                    skew,
                    (uint)SetAside.In(settings.Directory.Inner).Count(),
                    state.Lamport.Generation,
                    state.RestoredAt,
                    IsStart: work.Parcels.Count == 0
                ),
            };
        }
        catch (Exception failed) when (failed is IOException or UnauthorizedAccessException or LockedMemoryException)
        {
            return new Refusal(RefusalCode.EnclaveFault, failed.Message);
        }
    }

    private static string LamportFault(NodeVault vault) =>
        !vault.IsOnReserve ? ""
        : vault.State.Lamport.Left > 0 ? "its Lamport keys are running out: move all funds to another node"
        : "its Lamport keys are spent, so it makes no more nonces";

    private static List<Delivery> Handle(NodeVault vault, Parcel[] parcels)
    {
        var (nonces, lamport) = (vault.State.Nonces, vault.State.Lamport);
        using var answering = new CycleAnswers(vault);
        nonces.Expire(vault.Now);
        var supplied = Array.FindIndex(parcels, parcel =>
            parcel.WantsNonces && lamport.Left > 0 && nonces.MayIssue(parcel.Platform, vault.Now, vault.IsOnReserve)
        );
        var overhead = lamport.Generation == 0 ? NonceBatch.Overhead : NonceBatch.RenewedOverhead;
        var (room, reserved) = (Room, SealedAnswer.Limit + (supplied < 0 ? 0 : overhead + (NonceStock.LeastCount * X25519.Length)));
        var deliveries = new List<Delivery>();
        foreach (var parcel in parcels)
        {
            var answers = new List<SealedAnswer>();
            foreach (var envelope in parcel.Envelopes)
            {
                if (room < reserved || vault.Accounts.IsCrowded)
                    break;
                room -= answering.Add(parcel.Platform, envelope, answers);
            }

            deliveries.Add(new Delivery(parcel.Platform, answers));
        }

        answering.Finish();
        if (supplied >= 0)
            deliveries[supplied] = deliveries[supplied] with
            {
                Batch = vault.IssueNonces(parcels[supplied].Platform, (room - overhead) / X25519.Length),
            };
        return [.. deliveries.Select(delivery => delivery with { OldestBatch = nonces.OldestOf(delivery.Platform) ?? lamport.Next })];
    }
}
