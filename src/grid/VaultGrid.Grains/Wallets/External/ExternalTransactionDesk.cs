using VaultGrid.Model.Effects;

namespace VaultGrid.Grains.Wallets;

/// <summary>Lists an account's strangers, and takes people's words on them. Each word is stored, then noted, and may be repeated.</summary>
internal sealed class ExternalTransactionDesk(
    ChainLink chain,
    IChainAccount onChain,
    AccountState ledger,
    ILedger notes,
    ExternalTransactions book,
    IExternalTransactionFinder finder,
    ExternalTransactionCheck gate,
    PaymentWriter writer,
    PaymentSigning signing,
    Func<AddressIssuer> addresses,
    TimeProvider time
)
{
    private const string PaidOutside = "its order was paid outside the wallet";

    private readonly GrainLock _lock = new();

    // The transaction whose payouts were last noted, so that the rows of a batch don't each note them all.
    private string? _notedWhole;

    public async Task<Outcome<WalletPage<StrangerReport>>> ListAsync(string? after, int limit, CancellationToken cancellationToken)
    {
        if (after is null)
            finder.Retry();
        if (await gate.RefreshAsync() is { } unsearched)
            return unsearched;
        var (strangers, next) = await book.ListAsync(after, limit);
        await gate.ReviewAlarmAsync();
        var assets = chain.Assets((await writer.TermsAsync(cancellationToken)).Is(out var terms, out _) ? terms.Tokens : TokenBook.BuiltIn);
        var unread = after is null ? ledger.Account.Search.Unread : [];
        return new WalletPage<StrangerReport>(
            [
                .. unread.Select(run => new StrangerReport((long)run.First, (long)run.Last)),
                .. strangers.Select(one => ReportOf(one, assets)),
            ],
            next
        );
    }

    public async Task<Outcome<WalletAccount>> AdoptAsync(Adopt command, string caller, CancellationToken cancellationToken)
    {
        if (await notes.ReadMajorityAsync() is { } unconfirmed)
            return unconfirmed;
        if (await _lock.TakeAsync(() => ExplainAsync(command, caller, cancellationToken)) is { } refusal)
            return refusal;
        await gate.ReviewAlarmAsync();
        return ledger.Account;
    }

    public async Task<Outcome<WalletAccount>> SetUsedElsewhereAsync(bool isUsedElsewhere)
    {
        // All that a key has sent which is used only here may have paid orders, also before this account was opened.
        await ledger.ChangeAccountAsync(account =>
            ChainRules.Change(account, rule =>
                rule with
                {
                    UsedElsewhere = isUsedElsewhere,
                    IsDoubted = rule.IsDoubted || !isUsedElsewhere,
                }
            )
        );
        await gate.ReviewAlarmAsync();
        return await notes.ReadMajorityAsync() is { } unnoted ? unnoted : ledger.Account;
    }

    private static AssetUnit UnitOf(Stranger stranger, ChainAssets assets) =>
        assets.UnitOf(stranger.Terms.Contract) ?? new AssetUnit(stranger.Terms.Contract!, 0, stranger.Terms.Contract);

    private static StrangerReport ReportOf(Stranger one, ChainAssets assets)
    {
        var unit = UnitOf(one, assets);
        var amount = WrittenAmount.Format(one.Terms.Amount, unit.Decimals);
        return new((long?)one.Nonce, LastNonce: null, one.Hash, one.Index, one.Terms.To, amount, unit.Symbol, one.HeldId);
    }

    private async Task<Refusal?> ExplainAsync(Adopt command, string caller, CancellationToken cancellationToken)
    {
        if (command is { Address: { } address, Reference: { } reference, Hash: null, Id: null, None: not true, Nonce: null })
            return await addresses().AdoptAsync(reference, address, cancellationToken);
        if (command is { Nonce: { } first, None: true, Hash: null, Id: null, To: null, Index: null, Address: null, Reference: null })
            return await DismissAsync(first, command.LastNonce ?? first);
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
        if (await book.FindAsync(hash) is [] && await ReadAsync(hash) is { } unread)
            return unread;

        var all = await book.FindAsync(hash);
        var meant = all.Where(one => one.Terms.To == (payee ?? one.Terms.To) && one.Index == (command.Index ?? one.Index)).ToList();
        if (meant.Count == 0)
            return await CheckOwnAsync(hash, command.Id);
        return command.Id is { } id
            ? await AdoptAsync(id, meant, all, caller, cancellationToken)
            : await TakeAsync([.. all.Select(one => meant.Contains(one) ? one with { IsExplained = true } : one)]);
    }

    private async Task<Refusal?> ReadAsync(string hash) =>
        await finder.ReadAsync(hash) ?? (await book.FindAsync(hash) is [] ? await gate.RefreshAsync() : null);

    // A backend's export also has the payments that the wallet knows.
    private async Task<Refusal?> CheckOwnAsync(string hash, string? id) =>
        id is not null && (await ledger.FindAsync(id)).HasTransaction(hash)
            ? null
            : new Refusal(
                RefusalCode.ResourceUnknown,
                $"{hash} is no stranger with such a payout: see 'vaultgrid wallet strangers {ledger.Account.Name}'"
            );

    private async Task<Refusal?> DismissAsync(long first, long last)
    {
        if (onChain is not INonceAccount nonces)
            return new Refusal(RefusalCode.InputUnsupported, $"{chain.Id} has no nonces: name each transaction by its hash");
        if (await finder.LookAsync() is { } unseen)
            return unseen;

        // A word on nonces that aren't used yet would hide later strangers.
        return first < 0 || last < first || (ulong)last >= nonces.NextNonce
            ? new Refusal(RefusalCode.InputMalformed, $"the address has used the nonces below {nonces.NextNonce}: give a range of those")
            : await TakeAsync([], new NonceRun((ulong)first, (ulong)last));
    }

    private async Task<Refusal?> AdoptAsync(
        string id,
        List<Stranger> meant,
        IReadOnlyList<Stranger> all,
        string caller,
        CancellationToken cancellationToken
    )
    {
        var hash = meant[0].Hash;
        var stored = await ledger.FindAsync(id);
        var isFirst = (await book.KnownAsync([hash])).Count == 0;
        var free =
            isFirst || stored.HasTransaction(hash)
                ? [.. meant.Where(one => (one.PaidId ?? id) == id).OrderBy(one => one.PaidId is null)]
                : await book.UnexplainedAsync(meant);
        var ordered = all.FirstOrDefault(one => one.PaidId == id)?.Terms ?? (stored is { FreesId: false } ? onChain.TermsOf(stored) : null);
        if (!ExternalPayoutChoice.For(id, ordered, free).Is(out var chosen, out var refusal))
            return refusal;

        // A held order isn't stored, so only the stranger that holds it knows its terms.
        if (
            ordered is null
            && chosen.HeldId != id
            && await book.FindHoldingAsync(id) is { } holding
            && holding.Terms != chosen.Terms
            && !await MayReplaceAsync(chosen, holding)
        )
            return new Refusal(
                RefusalCode.WalletConflict,
                $"'{id}' was ordered with the payee and amount of {holding.Hash}, not of this transaction; explain that one first"
            );

        // The payment before the word: the order is held until its id is taken.
        var adopted = chosen with { IsExplained = true, PaidId = id };
        if (
            !stored.HasTransaction(hash)
            && !(await PayAsync(stored, adopted, isFirst, caller, cancellationToken)).Is(out stored, out refusal)
        )
            return refusal;
        await book.PutAsync([adopted]);

        // A crash may keep only the first of these notes, and each beginning still holds the right orders back.
        var word = new StrangerNote { Account = ledger.Account.Name, Payouts = [adopted] };
        WalletNote[] found = all.Count > 1 && _notedWhole != hash ? [word with { Payouts = [.. all.Where(one => !one.IsExplained)] }] : [];
        if (await notes.AppendAsync([.. found, await ledger.Notes.OfAsync([stored!], hash), word]) is { } unnoted)
            return unnoted;
        _notedWhole = hash;
        return null;
    }

    // A replacement pays the same payee, perhaps less for a higher fee. What holds another order is more likely to have paid that one.
    private async Task<bool> MayReplaceAsync(Stranger one, Stranger replaced) =>
        one.HeldId is null
        && one.Terms.To == replaced.Terms.To
        && one.Terms.Amount <= replaced.Terms.Amount
        && await finder.CheckCanPayAsync(replaced.Hash) is { Code: RefusalCode.WalletConflict };

    private async Task<Outcome<Payment>> PayAsync(
        Payment? stored,
        Stranger adopted,
        bool hasFee,
        string caller,
        CancellationToken cancellationToken
    )
    {
        // Names are fixed now. Only a key that is gone for good leaves its tokens with their contracts for names.
        if (!(await writer.TermsAsync(cancellationToken)).Is(out var terms, out var refusal) && refusal.Code.IsRetriable())
            return refusal;
        var asset = UnitOf(adopted, chain.Assets(terms?.Tokens ?? TokenBook.BuiltIn));
        if (stored?.CheckAdoptable(adopted) is { } taken)
            return taken;
        if (await finder.CheckCanPayAsync(adopted.Hash) is { } ruledOut)
            return ruledOut;
        if (stored?.HasEnded() is false)
            await StopAsync(stored, cancellationToken);
        return await ledger.AdoptAsync(adopted.PaidId!, current =>
        {
            if (current is not { FreesId: false })
                return AdoptedPayments
                    .Unordered(adopted, ledger.Account, asset, chain.Coin.Unit(), caller, time.GetUtcNow())
                    .PaidBy(adopted, hasFee);
            if (current.Number != stored?.Number)
                return new Refusal(RefusalCode.GridUnavailable, $"'{current.Id}' has just been ordered; repeat the call");
            return current.CheckAdoptable(adopted) is { } signed ? signed : current.PaidBy(adopted, hasFee);
        });
    }

    // Payouts that share a transaction end together, so the others of such a batch get their ids back.
    private async Task StopAsync(Payment order, CancellationToken cancellationToken)
    {
        var carrier = order.Batch?.Carrier is { } id ? await ledger.GetAsync(id) : order;
        await signing.CloseRequestAsync(carrier, PaidOutside, cancellationToken);
        if (order.Batch?.Carrier is not null)
            await ledger.ChangeAsync(carrier.Id, current =>
                current.Without(current.Versions[0], "a payout of its batch was adopted", freesId: true)
            );
    }

    private async Task<Refusal?> TakeAsync(ImmutableArray<Stranger> payouts, NonceRun? dismissed = null)
    {
        var note = new StrangerNote
        {
            Account = ledger.Account.Name,
            Payouts = payouts,
            Dismissed = dismissed,
        };
        await book.TakeAsync(note);
        return await notes.AppendAsync([note]);
    }
}
