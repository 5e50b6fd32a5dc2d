using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Agent.Ethereum;

/// <summary>
/// The nonces of an address that is an account of the wallet. Each send is one of its payments, which it sends and follows. It chooses
/// the nonce and nothing else: the agent signs the transaction that it built itself.
/// </summary>
internal sealed class WalletLedger(IWallet wallet, string account, EthereumAddress address) : INonceLedger
{
    public string? Wallet => account;

    /// <summary>The name of the wallet's account of an address; empty if it has none that this client may see.</summary>
    public static async Task<Outcome<string>> FindAccountAsync(IWallet wallet, ulong chainId, EthereumAddress address)
    {
        var (chain, written, claimed) = ($"eip155:{chainId}", address.ToString(), "");
        await foreach (var listed in Listing.PagesAsync(query => wallet.ListAccountsAsync(query, CancellationToken.None), new PageQuery()))
        {
            if (!listed.Is(out var page, out var refusal))
                return refusal.Code is RefusalCode.CallerRefused or RefusalCode.InputUnsupported or RefusalCode.ResourceUnknown
                    ? ""
                    : refusal;
            foreach (var found in page.Items.Where(found => found.Chain == chain && found.Address == written))
            {
                // Anybody can claim an address as their own, so the account of the grid's key goes first.
                if (found.Key is not null)
                    return found.Name;
                claimed = claimed.Length == 0 ? found.Name : claimed;
            }
        }

        return claimed;
    }

    /// <summary>The nonces of the payments that are in no block.</summary>
    /// <remarks>The states are read in the order in which payments go through them, so that none slips by.</remarks>
    public Task<Outcome<List<ulong>>> HeldNoncesAsync() => NoncesAsync(PaymentStates.Unsigned, PaymentStates.Signed, PaymentStates.Sent);

    /// <summary>The nonces of the account's payments in some states.</summary>
    public async Task<Outcome<List<ulong>>> NoncesAsync(params string[] states)
    {
        var held = new List<ulong>();
        foreach (var state in states)
        {
            var query = new PaymentQuery { State = state, Limit = PageQuery.LimitMax };
            var listed = await Listing.AllAsync(page => wallet.ListPaymentsAsync(account, page, CancellationToken.None), query);
            if (!listed.Is(out var payments, out var refusal))
                return refusal;
            held.AddRange(payments.Where(payment => payment.Nonce >= 0).Select(payment => (ulong)payment.Nonce!.Value));
        }

        return held;
    }

    /// <summary>The ids of the newest signed payments that wait behind a nonce; none if the grid doesn't say.</summary>
    public async Task<List<string>> SignedBehindAsync(ulong nonce)
    {
        var query = new PaymentQuery { State = PaymentStates.Signed, Limit = PageQuery.LimitMax };
        return (await wallet.ListPaymentsAsync(account, query, CancellationToken.None)).Is(out var page, out _)
            ? [.. page.Items.Where(payment => payment.Nonce > (long)nonce).Select(payment => payment.Id)]
            : [];
    }

    public async Task<Outcome<ulong>> NextAsync(EthereumTransaction transaction, long since) =>
        (await wallet.PreviewAsync(account, OrderOf(SendRecord.NewId(), transaction), CancellationToken.None)).Then(payment =>
            NonceOf(payment, transaction, null)
        );

    public async Task<Outcome<ulong>> ReserveAsync(
        string id,
        EthereumTransaction transaction,
        ulong? wanted,
        DateTimeOffset expires,
        long since
    )
    {
        var order = OrderOf(id, transaction) with { Nonce = (long?)wanted, Expires = expires };
        var ordered = await wallet.SendAsync(account, order, CancellationToken.None);
        var nonce = ordered.Then(payment => NonceOf(payment, transaction, wanted));

        // An order whose answer was lost may have its nonce all the same.
        if (nonce.Refusal is { } refusal && (ordered.Refusal is null || refusal.Code.IsRetriable()))
            await ReleaseAsync(id);
        return nonce;
    }

    // If this fails, the wallet drops the payment when it expires.
    public Task ReleaseAsync(string id) => wallet.CancelAsync(account, id, new ReplacementOrder { FreeId = true }, CancellationToken.None);

    // A hash that the agent hasn't signed may be a speed-up, a cancellation or a lie. The block will tell.
    public async Task<Outcome<Standing>> FindAsync(SendRecord record, bool isNonceGiven, long since) =>
        (await wallet.GetPaymentAsync(account, record.Id, CancellationToken.None)).Then<Standing>(payment =>
            payment.State switch
            {
                PaymentStates.Unsigned => new Standing.Open(),
                PaymentStates.Dropped => new Standing.Released(),
                _ when Hash256.TryParse(payment.Hash, out var hash) && record.Offered.Any(signed => signed.Hash == hash) =>
                    new Standing.Taken(hash),
                _ => new Standing.Contested(),
            }
        );

    public async Task<Hash256?> GuessUserAsync(ulong nonce)
    {
        var newest = await wallet.ListPaymentsAsync(account, new PageQuery { Limit = PageQuery.LimitMax }, CancellationToken.None);
        var user = newest.Is(out var page, out _)
            ? page.Items.FirstOrDefault(payment => payment.Nonce == (long)nonce && payment.Hash is not null)
            : null;
        return Hash256.TryParse(user?.Hash, out var hash) ? hash : null;
    }

    public async Task<Outcome<Done>> OfferAsync(string id, SignedEthereumTransaction signed, BlobSidecar? blobs)
    {
        if (
            (await wallet.SubmitSignedAsync(account, id, new SignedPayment(signed.Encoded), CancellationToken.None)).Refusal
            is not { } refusal
        )
            return default(Done);
        await ReleaseAsync(id);
        return refusal with
        {
            Detail = $"the wallet hasn't confirmed payment {id} ({refusal.Detail}): repeat the same call, which pays once",
        };
    }

    // The key's rules decide about payees, with or without an address book.
    private PaymentOrder OrderOf(string id, EthereumTransaction transaction) =>
        new()
        {
            Id = id,
            To = (transaction.To ?? address).ToString(),
            Amount = EtherAmount.ToEther(transaction.Value),
            Transaction = transaction.EncodeUnsigned(),
            Purpose = "eth_sendTransaction through an agent",
            CallerSigns = true,
            Unlisted = true,
        };

    private Outcome<ulong> NonceOf(PaymentStatus payment, EthereumTransaction transaction, ulong? wanted)
    {
        var isAsOrdered =
            payment is { Nonce: >= 0, Unsigned: { } built }
            && (wanted is null || wanted == (ulong)payment.Nonce)
            && PublicBytes.Equal(built.Span, transaction.WithNonce((ulong)payment.Nonce).EncodeUnsigned());
        return isAsOrdered
            ? (ulong)payment.Nonce!.Value
            : new Refusal(RefusalCode.WalletSignature, $"the wallet's account '{account}' has changed the transaction: upgrade all silos");
    }
}
