namespace VaultGrid.Grains.Wallets;

/// <summary>Tracks an account's payments on the chain until they are final, and stores their progress.</summary>
internal sealed class PaymentTracker(
    ChainLink chain,
    IChainAccount onChain,
    AccountState state,
    FinalityCheck finality,
    PaymentDropper dropper,
    PaymentSending sending,
    AccountPolicyReader accountTerms
)
{
    private const string UsedUp = "another transaction has used its nonce or coins";

    // Ethereum finalises 32 blocks at once, so a poll tracks a limited number of payments and leaves the rest to the next poll.
    private const int MaxInPoll = 2 * WalletLimits.Open;

    private readonly PaymentPollSchedule _schedule = new();
    private Refusal? _chainFailure;

    /// <summary>True once the chain has been asked about this account.</summary>
    public bool HasReadChain { get; private set; }

    /// <summary>Tracks the payments that are due. Returns why the chain could not be read, or null.</summary>
    /// <param name="isFullPoll">True at every tenth poll, which also tracks payments that are in no mempool.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public async Task<Refusal?> PollAsync(bool isFullPoll, CancellationToken cancellationToken)
    {
        var (tracked, firstUnsigned) = (PaymentsToTrack(), onChain.FirstUnsignedNonce());
        _schedule.ForgetAllExcept(tracked);
        if (tracked.Count == 0 && state.Account.WatchedUntil is null)
            return _chainFailure = null;
        if (
            !isFullPoll
            && tracked.TrueForAll(payment =>
                PaymentPollSchedule.IsOutsideMempool(payment, firstUnsigned) && !_schedule.HasChangedSinceLastPoll(payment)
            )
        )
            return _chainFailure;

        _chainFailure = await TrackDueAsync(isFullPoll, cancellationToken);
        if (_chainFailure is not null)
        {
            var hindrance = $"waits for the blockchain nodes ({_chainFailure.Detail})";
            await RecordChainOutageAsync(OldestUpToPollLimit(PaymentsToTrack()), hindrance);
        }

        return _chainFailure;
    }

    /// <summary>Tracks these payments now. Returns why the chain could not be read, or null.</summary>
    public Task<Refusal?> TrackNowAsync(IReadOnlyList<Payment> payments, CancellationToken cancellationToken) =>
        FetchAndStoreChainStatusAsync(payments, null, cancellationToken);

    /// <summary>Compares the final payments with the chain, and resends lost ones. Clears the alarm once all are mined again.</summary>
    public async Task<Outcome<WalletAccount>> RepairAfterReorgAsync(CancellationToken cancellationToken)
    {
        if (await finality.ReopenReorgedPaymentsAsync(orUnreached: true) is { } comparisonFailure)
            return comparisonFailure;
        if (await TrackNowAsync([.. Missing()], cancellationToken) is { } chainFailure)
            return chainFailure;
        await sending.SendAsync();
        await state.ChangeAccountAsync(account => Missing().Any() ? account : account with { Alarm = null });
        return state.Account;

        IEnumerable<Payment> Missing() => state.UnderWay.Where(payment => !payment.LostEnds.IsEmpty && payment.Receipt is null);
    }

    private List<Payment> PaymentsToTrack() => [.. state.UnderWay.Where(payment => !payment.NeedsRequest() && !payment.GivesWay)];

    private async Task<Refusal?> TrackDueAsync(bool isFullPoll, CancellationToken cancellationToken)
    {
        var asking = state.HasUnderWay ? chain.Watch.HeadAsync() : chain.Watch.RecentHeadAsync();
        if (!(await asking).Is(out var head, out var refusal))
            return refusal;
        if (await finality.CheckAsync(head) is { } doubt)
            return doubt;

        var final = state.UnderWay.Any(IsIncludedInBlock) ? await chain.Watch.FinalHeightAsync() : 0UL;
        var (finalHeight, firstUnsigned) = (final.Refusal is null ? final.Value : default(ulong?), onChain.FirstUnsignedNonce());
        var due = OldestUpToPollLimit(
            PaymentsToTrack().Where(payment => _schedule.IsDue(payment, head, finalHeight, firstUnsigned, isFullPoll))
        );
        if (due.Count > 0)
        {
            if (await FetchAndStoreChainStatusAsync(due, head, cancellationToken) is { } failure)
                return failure;
        }

        var hindrance = final.Refusal is { } unfinal ? $"the blockchain nodes don't say which blocks are final ({unfinal.Detail})" : null;
        var waiting = state.UnderWay.Where(payment => IsIncludedInBlock(payment) && !(payment.Receipt!.BlockNumber <= finalHeight));
        await RecordChainOutageAsync(OldestUpToPollLimit(waiting), hindrance);
        return null;
    }

    private static List<Payment> OldestUpToPollLimit(IEnumerable<Payment> payments) =>
        [.. payments.OrderBy(payment => payment.Receipt?.BlockNumber).ThenBy(payment => payment.Number).Take(MaxInPoll)];

    private Task RecordChainOutageAsync(List<Payment> payments, string? hindrance) =>
        state.ChangeAsync([
            .. payments
                .Where(payment => payment.Hindrance != hindrance)
                .Select(payment =>
                    (
                        payment,
                        payment with
                        {
                            Hindrance = hindrance,
                            HindranceReason = hindrance is null ? null : new(ReasonKind.ChainUnavailable),
                        }
                    )
                ),
        ]);

    private static bool IsIncludedInBlock(Payment payment) => payment.Phase() is PaymentPhase.Included;

    private async Task<Refusal?> FetchAndStoreChainStatusAsync(
        IReadOnlyList<Payment> payments,
        ChainHead? head,
        CancellationToken cancellationToken
    )
    {
        if (!(await onChain.LookAsync(cancellationToken)).Is(out var find, out var refusal))
            return refusal;
        HasReadChain = true;
        var sightings = new List<Sighting?>();
        foreach (var some in payments.Chunk(WalletLimits.Questions))
            sightings.AddRange(await Task.WhenAll(some.Select(find)));

        // The previous final block is checked first, because storing a newer one would hide a reorganisation.
        if (sightings.Exists(sighting => sighting is Sighting.InBlock { IsFinal: true }))
        {
            if (await finality.CheckAsync() is { } doubt)
                return doubt;
        }

        if (sightings.Exists(sighting => sighting is Sighting.InBlock))
            await state.Siblings.RefreshAsync();

        var changes = new List<(Payment, Payment)>();
        foreach (var (payment, sighting) in payments.Zip(sightings))
        {
            if (sighting is Sighting.Spent && dropper.MayBeSentByOtherSite(payment))
            {
                changes.Add((payment, payment.After(sighting)));
                continue;
            }

            // A restored database may have lost a signature, so an unsigned order whose nonce is spent may have been paid, and isn't
            // dropped.
            if (sighting is Sighting.Spent && payment.Order is not null && payment.NeedsRequest())
            {
                await state.ChangeAsync(payment.Id, current => current.NeedsRequest() ? current.After(sighting) : current);
                await dropper.CloseSigningRequestAsync(payment, UsedUp, cancellationToken);
                continue;
            }

            if (sighting is Sighting.Spent or Sighting.InBlock && payment.Pending() is { RequestId: not null })
            {
                await dropper.DropPendingAsync(payment, UsedUp, cancellationToken);
                continue;
            }

            if (payment.NeedsRequest())
                continue;
            if (sighting is Sighting.InBlock mined)
            {
                var ledgerFailure = await sending.AppendMinedToLedgerAsync(payment, mined.Receipt.Hash);
                if (ledgerFailure is not null)
                    continue;
            }

            var after = await ApplyChainStatusAsync(payment, sighting, cancellationToken);
            changes.Add((payment, after));
            if (head is not null && sighting is not Sighting.Unanswered)
                _schedule.RecordPoll(after, head);
        }

        await state.ChangeAsync(changes);
        return null;
    }

    // If nodes offer a spent coin again, an equal order yields the very same Bitcoin transaction, which pays only the earlier one.
    private async Task<Payment?> FindEarlierWithSameHashAsync(Payment payment, PaymentReceipt receipt)
    {
        // Payouts restored from the legacy journal have no transaction bytes, and may rightly share the hash of their batch.
        if (payment.Nonce is not null || payment.Receipt is not null || payment.Versions[0].Transaction.IsEmpty)
            return null;
        var mayHaveEnded = receipt.BlockNumber <= state.Account.FinalBlock?.Number;
        var others = mayHaveEnded ? await state.ListAsync(payment.Number, WalletLimits.Open) : state.UnderWay;
        return others.FirstOrDefault(other =>
            other.Number < payment.Number
            && other.State != PaymentState.Dropped
            && other.Versions.Any(version => version.Hash == receipt.Hash)
        );
    }

    private async Task<Payment> ApplyChainStatusAsync(Payment payment, Sighting? sighting, CancellationToken cancellationToken)
    {
        if (sighting is not Sighting.InBlock found)
            return sighting is null ? payment with { Hindrance = null } : payment.After(sighting);
        var isClaimed = await state.Siblings.ClaimTransactionAsync(payment, found.Receipt.Hash);
        if (!isClaimed)
            return payment.InDoubt("its transaction counts for a payment of another account of this address, and the chain paid it once");
        if (await FindEarlierWithSameHashAsync(payment, found.Receipt) is { } twin)
            return payment.InDoubt($"its transaction counts for payment {twin.Id}, and the chain paid it once");
        if (found.Moves.IsEmpty)
            return payment.After(found);

        // Token names are stored now, so that no later policy changes an account statement. An unavailable key must not delay the payment.
        var assets = await accountTerms.KnownAssetsAsync(cancellationToken);
        return payment.After(found with { Moves = [.. found.Moves.Select(assets.Named)] });
    }
}
