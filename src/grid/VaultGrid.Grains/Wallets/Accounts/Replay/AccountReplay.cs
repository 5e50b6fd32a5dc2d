namespace VaultGrid.Grains.Wallets;

/// <summary>Applies committed ledger entries to an account whose database has lost them. Idempotent.</summary>
internal sealed class AccountReplay(
    ChainLink chain,
    AccountState state,
    AccountPolicyReader accountTerms,
    LedgerRestorer commits,
    PaymentDropper dropper,
    BatchSigning batches,
    ExternalTransactions external,
    DoublePaymentCheck externalCheck
)
{
    public async Task<Outcome<RecoveredAccountReport>> ApplyLedgerEntriesAsync(
        ImmutableArray<WalletNote> entries,
        CancellationToken cancellationToken
    )
    {
        await state.RefreshAsync();
        if (entries.OfType<PaymentNote>().ToList() is [_, ..] lines)
            return await ReplayLegacyJournalAsync(lines, cancellationToken);

        var payouts = entries.OfType<PayoutNote>().ToList();
        var payments = payouts.SelectMany(entry => entry.Payments).ToList();
        var settlements = entries.OfType<EndsNote>().SelectMany(entry => entry.Payments).ToList();
        var replay = await commits.RestorePaymentsAsync(payments);
        foreach (var batch in payouts.Select(entry => entry.Batch).OfType<PayoutBatch>().DistinctBy(batch => batch.RequestId))
            await commits.RestoreBatchAsync(batch);
        foreach (var page in settlements.Chunk(LogEntryTree.PageLength))
        {
            var settled = await commits.RestoreFinalStatesAsync(page);
            replay.Overruled.AddRange(settled.Overruled);
        }

        // Fee replacements from the ledger were skipped for payments stored as final. Replay them for those that a reorg has reopened.
        var reopened = settlements.Where(payment => !payment.HasEnded()).Select(payment => payment.Id).ToHashSet();
        if (reopened.Count > 0)
            await commits.RestorePaymentsAsync(payments.FindAll(payment => reopened.Contains(payment.Id)));

        foreach (var payment in replay.Overruled)
            await CloseObsoleteSigningRequestAsync(payment, cancellationToken);
        foreach (var explanation in entries.OfType<StrangerNote>())
            await external.ApplyOperatorDecisionAsync(explanation);
        await externalCheck.ClearAlarmIfResolvedAsync();
        var sent = replay.Changed.Count(payment => payment.State != PaymentState.Dropped);
        return new RecoveredAccountReport(state.Account.Name, sent, replay.ReplayedIds.Count - sent, Addresses: 0);
    }

    // The journal that release 0.4.0 wrote has transactions' hashes, but no signed bytes.
    private async Task<Outcome<RecoveredAccountReport>> ReplayLegacyJournalAsync(
        List<PaymentNote> lines,
        CancellationToken cancellationToken
    )
    {
        if (!(await accountTerms.ReadAssetsOrRefuseAsync(cancellationToken)).Is(out var assets, out var refusal))
            return refusal;

        var fates = new List<PaymentFate>();
        foreach (var ofId in lines.GroupBy(line => line.Id).OrderBy(ofId => LegacyJournalPayments.HighestPrecedenceLine(ofId).Number))
        {
            var stored = await state.FindAsync(ofId.Key);
            if (ofId.All(line => stored.IsLineAlreadyApplied(line)))
                continue;
            await ReplayJournalPaymentAsync(stored, [.. ofId], assets, cancellationToken);
            fates.Add(LegacyJournalPayments.HighestPrecedenceLine(ofId).Fate);
        }

        var sent = fates.Count(fate => fate == PaymentFate.Sent);
        return new RecoveredAccountReport(state.Account.Name, sent, fates.Count - sent, Addresses: 0);
    }

    private async Task ReplayJournalPaymentAsync(
        Payment? stored,
        List<PaymentNote> lines,
        ChainAssets assets,
        CancellationToken cancellationToken
    )
    {
        var decisive = LegacyJournalPayments.HighestPrecedenceLine(lines);
        if (stored is not null)
            await CloseObsoleteSigningRequestAsync(stored, cancellationToken);

        // If the legacy journal shows that another order reused a payout's id, its whole batch is dropped: the payouts share one
        // transaction.
        if (stored?.Batch?.Carrier is { } carrier && !stored.IsSameOrderAs(decisive))
            await state.ChangeAsync(carrier, current => current.Without(current.Versions[0], "its ids were freed", freesId: true));
        var asset = assets.UnitOrContractOf(decisive.Terms!.Contract);
        await commits.RestoreFromLegacyJournalAsync(lines, account => decisive.ToPayment(account, asset, chain.Coin.Unit()));
    }

    private Task CloseObsoleteSigningRequestAsync(Payment payment, CancellationToken cancellationToken)
    {
        if (payment.NeedsBatch())
            batches.CloseWhenDone(payment.Batch!);
        return dropper.CloseSigningRequestAsync(payment, "its payment had gone on before the database went back", cancellationToken);
    }
}
