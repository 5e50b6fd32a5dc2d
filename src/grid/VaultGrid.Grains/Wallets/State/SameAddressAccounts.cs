namespace VaultGrid.Grains.Wallets;

/// <summary>
/// The other accounts of the same address. Duplicates can't be forbidden: anybody could claim an address, and so lock out its owner. Such
/// accounts share nonces, coins and transactions, as far as each has proved that it has the key.
/// </summary>
internal sealed class SameAddressAccounts(IWalletStore store, AccountState state)
{
    private List<Sibling> _siblings = [];
    private readonly SharedCall<bool> _reading = new();

    public bool Exist => _siblings.Count > 0;

    /// <summary>The signed, unfinished payments of the other accounts with this address.</summary>
    public IEnumerable<Payment> Signed =>
        _siblings.SelectMany(sibling => sibling.UnderWay).Where(payment => payment.LastSigned() is not null);

    /// <summary>
    /// True if an account has proved that it controls its address: the enclaves hold its key, or it has submitted a signature.
    /// </summary>
    public static bool HasProvenKeyOwnership(WalletAccount account, IEnumerable<Payment> underWay) =>
        account is { Key: not null } or { FinalBlock: not null } or { FinalNonces: > 0 }
        || underWay.Any(payment => payment.LastSigned() is not null);

    /// <summary>Rereads the other accounts with this address from the database.</summary>
    public Task RefreshAsync() => _reading.RunAsync(ReadAsync, Freshness.StartedAfterNow);

    /// <summary>
    /// The payments of other accounts with this address whose nonces or coins this account must not use: those of the same callers, and all
    /// if both accounts have proved the key. Merely claiming an address thus neither blocks nor reveals others' payments.
    /// </summary>
    public IEnumerable<Payment> PaymentsReservingFunds(string? caller)
    {
        if (!Exist)
            return [];
        var callers = state.UnderWay.Select(payment => payment.Caller).Append(caller).ToHashSet();
        var hasKey = HasProvenKeyOwnership(state.Account, state.UnderWay);
        return _siblings.SelectMany(sibling =>
            sibling.UnderWay.Where(payment =>
                callers.Contains(payment.Caller) || (hasKey && (sibling.Account.Key is not null || payment.LastSigned() is not null))
            )
        );
    }

    /// <summary>Refuses a submitted transaction if another account with this address has that transaction or its nonce.</summary>
    public async Task<Refusal?> RefuseDuplicateTransactionAsync(Payment payment, string hash)
    {
        await RefreshAsync();
        var isKnown = Signed.Any(other => HasTransactionHash(other, hash));
        var isFirstInLine = payment is { Nonce: not null, State: PaymentState.AwaitsSignature };
        if (!isKnown && isFirstInLine && Signed.Any(other => other.Nonce == payment.Nonce))
        {
            return new Refusal(
                RefusalCode.WalletConflict,
                $"another account of {state.Account.Address} has a signed payment with nonce {payment.Nonce}: "
                    + "destroy this transaction, cancel the payment, and order it anew once that one is in a block"
            );
        }

        if (!isKnown)
        {
            var isClaimed = await ClaimTransactionAsync(payment, hash);
            if (isClaimed)
                return null;
        }

        return new Refusal(
            RefusalCode.WalletConflict,
            $"this very transaction is a payment of another account of {state.Account.Address}, and the chain pays it once: "
                + "cancel this payment, and order it anew if a second one is due"
        );
    }

    /// <summary>Records a transaction as this account's. Returns false if another account with this address has claimed it.</summary>
    public async Task<bool> ClaimTransactionAsync(Payment payment, string hash)
    {
        // Old payments are missing from the index of transaction hashes, so the other accounts' recent payments are searched too.
        foreach (var (account, _) in _siblings)
        {
            if (payment.Nonce is { } nonce ? account.FinalNonces <= nonce : payment.State != PaymentState.Unknown)
                continue;
            var newest = await store.ListPaymentsAsync(account.Name, long.MaxValue, WalletLimits.Open, CancellationToken.None);
            if (newest.Any(other => other.HasEnded() && other.Receipt?.Hash == hash))
                return false;
        }

        if (!Exist)
            return true;
        return await store.ClaimAsync(state.Account, hash);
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

    private static bool HasTransactionHash(Payment payment, string hash) => payment.Versions.Any(version => version.Hash == hash);

    private sealed record Sibling(WalletAccount Account, IReadOnlyList<Payment> UnderWay);

    /// <summary>
    /// True if another account with this address has this payment's nonce. Called after the nonce is stored, so at least one of two racing
    /// accounts notices.
    /// </summary>
    public async Task<bool> IsNonceTakenAsync(Payment payment)
    {
        if (!Exist || payment.Nonce is null)
            return false;
        await RefreshAsync();
        return PaymentsReservingFunds(payment.Caller).Any(other => other.Nonce == payment.Nonce);
    }
}
