namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Takes operators' commands to list the transactions that an account's key sent outside the wallet, and to match them to orders. Each
/// command is idempotent.
/// </summary>
internal sealed class ExternalTransactionCommands(
    ChainLink chain,
    AccountState state,
    ILedger ledger,
    AccountPolicyReader accountTerms,
    ExternalTransactions external,
    IExternalTransactionFinder finder,
    DoublePaymentCheck check,
    ExternalTransactionResolver adoption,
    Func<AddressIssuer> addresses
)
{
    private readonly GrainLock _lock = new();

    public async Task<Outcome<WalletPage<StrangerReport>>> ListAsync(string? after, int limit, CancellationToken cancellationToken)
    {
        if (after is null)
            finder.Retry();
        if (await check.RefreshFromChainAsync() is { } unsearched)
            return unsearched;
        var (payouts, next) = await external.ListAsync(after, limit);
        await check.ClearAlarmIfResolvedAsync();
        var assets = await accountTerms.KnownAssetsAsync(cancellationToken);
        var unread = after is null ? state.Account.Search.Unread : [];
        return new WalletPage<StrangerReport>(
            [.. unread.Select(run => new StrangerReport((long)run.First, (long)run.Last)), .. payouts.Select(one => ToReport(one, assets))],
            next
        );
    }

    public async Task<Outcome<WalletAccount>> AssignToOrderAsync(Adopt command, string caller, CancellationToken cancellationToken)
    {
        if (await ledger.ReadMajorityAsync() is { } unconfirmed)
            return unconfirmed;
        if (await _lock.TakeAsync(() => ApplyOperatorDecisionAsync(command, caller, cancellationToken)) is { } refusal)
            return refusal;
        await check.ClearAlarmIfResolvedAsync();
        return state.Account;
    }

    public async Task<Outcome<WalletAccount>> SetKeyUsedElsewhereAsync(bool isUsedElsewhere)
    {
        // If nobody else uses the key, each unknown transaction of the address may be a payment that the wallet has forgotten.
        await state.ChangeAccountAsync(account =>
            ExternalTransactionRules.Change(account, rule =>
                rule with
                {
                    UsedElsewhere = isUsedElsewhere,
                    IsDoubted = rule.IsDoubted || !isUsedElsewhere,
                }
            )
        );
        await check.ClearAlarmIfResolvedAsync();
        if (await ledger.ReadMajorityAsync() is { } ledgerFailure)
            return ledgerFailure;
        return state.Account;
    }

    private static StrangerReport ToReport(Stranger one, ChainAssets assets)
    {
        var unit = assets.UnitOrContractOf(one.Terms.Contract);
        var amount = WrittenAmount.Format(one.Terms.Amount, unit.Decimals);
        return new((long?)one.Nonce, LastNonce: null, one.Hash, one.Index, one.Terms.To, amount, unit.Symbol, one.HeldId);
    }

    private async Task<Refusal?> ApplyOperatorDecisionAsync(Adopt command, string caller, CancellationToken cancellationToken)
    {
        if (command is { Address: { } address, Reference: { } reference, Hash: null, Id: null, None: not true, Nonce: null })
            return await addresses().AdoptAsync(reference, address, cancellationToken);
        if (command is { Nonce: { } first, None: true, Hash: null, Id: null, To: null, Index: null, Address: null, Reference: null })
            return await adoption.IgnoreNonceRangeAsync(first, command.LastNonce ?? first);
        if (
            command is not { Hash: { } written, Nonce: null, LastNonce: null, Address: null, Reference: null }
            || (command.Id is null) != (command.None is true)
        )
            return new Refusal(
                RefusalCode.InputMalformed,
                "give a hash with an id or with none, nonces with none, or an address with its reference"
            );

        string? payee = null;
        if (
            !ExternalPayoutChoice.DigitsOf(written).Is(out var digits, out var refusal)
            || (command.To is { } to && !chain.Spell(to).Is(out payee, out refusal))
        )
            return refusal;
        var hash = finder.Spell(digits);
        if (await FetchIfUnknownAsync(hash) is { } unread)
            return unread;

        var all = await external.FindAsync(hash);
        var meant = all.Where(one => one.Terms.To == (payee ?? one.Terms.To) && one.Index == (command.Index ?? one.Index)).ToList();
        if (meant.Count == 0)
            return await RequirePaymentHasHashAsync(hash, command.Id);
        if (command.Id is { } id)
            return await adoption.AssignToOrderAsync(id, meant, all, caller, cancellationToken);
        return await adoption.RecordDecisionAsync([.. all.Select(one => meant.Contains(one) ? one with { IsExplained = true } : one)]);
    }

    private async Task<Refusal?> FetchIfUnknownAsync(string hash)
    {
        if (await external.FindAsync(hash) is not [])
            return null;
        if (await finder.ReadAsync(hash) is { } readFailure)
            return readFailure;
        if (await external.FindAsync(hash) is not [])
            return null;
        return await check.RefreshFromChainAsync();
    }

    // Assigning a transaction to the payment that already has it succeeds, so an operator can import a backend's whole payment history.
    private async Task<Refusal?> RequirePaymentHasHashAsync(string hash, string? id) =>
        id is not null && (await state.FindAsync(id)).HasTransaction(hash)
            ? null
            : new Refusal(
                RefusalCode.ResourceUnknown,
                $"{hash} is no stranger with such a payout: see 'vaultgrid wallet strangers {state.Account.Name}'"
            );
}
