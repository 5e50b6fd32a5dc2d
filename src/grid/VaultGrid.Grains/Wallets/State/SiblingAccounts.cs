namespace VaultGrid.Grains.Wallets;

/// <summary>
/// The other accounts of an account's address. They can't be refused, since anybody can claim an address as their own and would keep its
/// holder out. So they share its nonces, coins and transactions, as far as each has shown that it has the key.
/// </summary>
internal sealed class SiblingAccounts(IWalletStore store, AccountState state)
{
    private List<Sibling> _siblings = [];
    private readonly SharedCall<bool> _reading = new();

    public bool Exist => _siblings.Count > 0;

    /// <summary>Their signed payments under way.</summary>
    public IEnumerable<Payment> Signed =>
        _siblings.SelectMany(sibling => sibling.UnderWay).Where(payment => payment.LastSigned() is not null);

    /// <summary>A claim alone shows nothing: the account has a key of the grid, or has brought a signature.</summary>
    public static bool HasShownKey(WalletAccount account, IEnumerable<Payment> underWay) =>
        account is { Key: not null } or { FinalBlock: not null } or { FinalNonces: > 0 }
        || underWay.Any(payment => payment.LastSigned() is not null);

    /// <summary>Reads them anew.</summary>
    public Task RefreshAsync() => _reading.RunAsync(ReadAsync, Freshness.StartedAfterNow);

    /// <summary>
    /// Their payments that this account must leave room for: those of its own callers, and where both sides have shown the key, all.
    /// A mere claim thus holds up nobody else's payments, and learns nothing of them.
    /// </summary>
    public IEnumerable<Payment> Holding(string? caller)
    {
        if (!Exist)
            return [];
        var callers = state.UnderWay.Select(payment => payment.Caller).Append(caller).ToHashSet();
        var hasKey = HasShownKey(state.Account, state.UnderWay);
        return _siblings.SelectMany(sibling =>
            sibling.UnderWay.Where(payment =>
                callers.Contains(payment.Caller) || (hasKey && (sibling.Account.Key is not null || payment.LastSigned() is not null))
            )
        );
    }

    /// <summary>Refuses a signed transaction that a caller brings, where one of them has the transaction or its nonce.</summary>
    public async Task<Refusal?> AdmitAsync(Payment payment, string hash)
    {
        await RefreshAsync();
        var isKnown = Signed.Any(other => Has(other, hash));
        var isFirstInLine = payment is { Nonce: not null, State: PaymentState.AwaitsSignature };
        if (!isKnown && isFirstInLine && Signed.Any(other => other.Nonce == payment.Nonce))
        {
            return new Refusal(
                RefusalCode.WalletConflict,
                $"another account of {state.Account.Address} has a signed payment with nonce {payment.Nonce}: "
                    + "destroy this transaction, cancel the payment, and order it anew once that one is in a block"
            );
        }

        return !isKnown && await ClaimAsync(payment, hash)
            ? null
            : new Refusal(
                RefusalCode.WalletConflict,
                $"this very transaction is a payment of another account of {state.Account.Address}, and the chain pays it once: "
                    + "cancel this payment, and order it anew if a second one is due"
            );
    }

    /// <summary>True where a transaction counts for this account's payment, and for no other.</summary>
    public async Task<bool> ClaimAsync(Payment payment, string hash)
    {
        // Payments that ended before transactions were recorded by hash are only in their account's history.
        foreach (var (account, _) in _siblings)
        {
            if (payment.Nonce is { } nonce ? account.FinalNonces <= nonce : payment.State != PaymentState.Unknown)
                continue;
            var newest = await store.ListPaymentsAsync(account.Name, long.MaxValue, WalletLimits.Open, CancellationToken.None);
            if (newest.Any(other => other.HasEnded() && other.Receipt?.Hash == hash))
                return false;
        }

        return !Exist || await store.ClaimAsync(state.Account, hash);
    }

    private async Task<bool> ReadAsync()
    {
        var siblings = new List<Sibling>();
        foreach (var account in await store.ListSiblingsAsync(state.Account, CancellationToken.None))
        {
            siblings.Add(
                _siblings.FirstOrDefault(known => (known.Account.Name, known.Account.Version) == (account.Name, account.Version))
                    ?? new Sibling(account, await store.ListUnderWayAsync(account.Name, CancellationToken.None))
            );
        }

        _siblings = siblings;
        return true;
    }

    private static bool Has(Payment payment, string hash) => payment.Versions.Any(version => version.Hash == hash);

    private sealed record Sibling(WalletAccount Account, IReadOnlyList<Payment> UnderWay);

    /// <summary>Asked once a payment's nonce is stored, so of two accounts that take the same one at least one sees that.</summary>
    public async Task<bool> HaveNonceOfAsync(Payment payment)
    {
        if (!Exist || payment.Nonce is null)
            return false;
        await RefreshAsync();
        return Holding(payment.Caller).Any(other => other.Nonce == payment.Nonce);
    }
}
