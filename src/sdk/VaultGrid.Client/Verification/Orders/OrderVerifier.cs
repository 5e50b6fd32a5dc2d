using System.Collections.Concurrent;

namespace VaultGrid.Client;

/// <summary>
/// Orders payments, and verifies that the request which the wallet files pays just what was ordered (docs/build/payments.md). Approvers
/// don't know customers' addresses, so only the one who has the order can tell. Safe from any thread.
/// </summary>
/// <remarks>
/// A difference is <c>grid.unverified</c>, and an order that is not signed yet is withdrawn. Where the grid doesn't show the request, that
/// is <c>grid.unavailable</c>: repeat the order. Neither proves that nothing is paid.
/// </remarks>
public sealed partial class OrderVerifier
{
    private static readonly ReplacementOrder Withdrawal = new() { FreeId = true };

    private readonly IVaultGrid _grid;
    private readonly GridVerifier? _verifier;
    private readonly ConcurrentDictionary<string, (Hash256 Hash, AccountPolicy Payer)> _payers = new(StringComparer.Ordinal);

    /// <summary>A verifier for one grid. Keep it: it looks each account up once for each policy.</summary>
    /// <param name="grid">The grid.</param>
    /// <param name="verifier">Verifies the account that pays. With null, that is the grid's word.</param>
    public OrderVerifier(IVaultGrid grid, GridVerifier? verifier)
    {
        ArgumentNullException.ThrowIfNull(grid);
        (_grid, _verifier) = (grid, verifier);
    }

    private IWallet Wallet => _grid.Wallet;

    private static Refusal Differs(string what, string how) => Unverified.Because($"{what} is not what was ordered: {how}");

    private static Refusal NotCompared(string what, Refusal cause) =>
        cause.Code == RefusalCode.GridUnverified
            ? cause
            : new(RefusalCode.GridUnavailable, $"{what} can't be compared with its order, so have nobody approve it yet: {cause}");

    // A relay that lies about an order can lie about its withdrawal too.
    private static Refusal WithAdvice(Refusal refusal, RequestId? request, bool isWithdrawn)
    {
        var withdrawn = isWithdrawn ? "; the grid says that it is withdrawn" : "";
        var advice = request is { } id
            ? $"nobody must approve request {id}: have an administrator reject it if it is open"
            : "don't sign it";
        return refusal with { Detail = $"{refusal.Detail}{withdrawn}; {advice}" };
    }

    /// <summary>Fetches a request, and has it compared.</summary>
    /// <param name="status">The answer that names it.</param>
    /// <param name="asked">What to fetch.</param>
    /// <param name="compare">Answers the difference, or null.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    private async Task<Outcome<VerifiedOrder<T>>> CompareAsync<T>(
        T status,
        AskedRequest asked,
        Func<RequestComparison, SignRequest, ReadOnlyMemory<byte>, string?> compare,
        CancellationToken cancellationToken
    )
    {
        if (!(await _grid.GetRequestAsync(asked.Id, cancellationToken).ConfigureAwait(false)).Is(out var filed, out var refusal))
            return Lacking(refusal);

        // A replacement under the first approvals has no request of its own, and enclaves compare it with what was approved.
        if (asked.IsReplacement && filed.State == "done")
            return new VerifiedOrder<T>(status);
        if (
            !RequestDocument.Parse((filed.Request ?? default).Span).Is(out var request, out _)
            || request.Request is not SignRequest sign
            || sign.Id != asked.Id
        )
            return Differs(asked.What, "the grid shows no request to sign under its request's id");
        if (asked.IsReplacement && sign.Subject is SigningSubject.Batch)
            return new VerifiedOrder<T>(status);
        if (!(await PayerAsync(asked.Account, sign, cancellationToken).ConfigureAwait(false)).Is(out var payer, out refusal))
            return Lacking(refusal);

        var (comparison, document) = (new RequestComparison(payer.Account, payer.Policy), filed.Document ?? default);
        if (compare(comparison, sign, document) is { } difference)
            return Differs(asked.What, difference);
        return asked.Waits
            ? new VerifiedOrder<T>(status)
            {
                Request = request,
                Document = document,
                Warnings = comparison.Warnings,
            }
            : new VerifiedOrder<T>(status);

        // What is signed stays so when its request is forgotten, its key deleted or its policy replaced.
        Outcome<VerifiedOrder<T>> Lacking(Refusal cause) => asked.Waits ? NotCompared(asked.What, cause) : new VerifiedOrder<T>(status);
    }

    // The policy needs no enclave's word: the request names it, and is never signed once a name in it has changed its meaning.
    private async Task<Outcome<AccountPolicy>> PayerAsync(string name, SignRequest request, CancellationToken cancellationToken)
    {
        if (_payers.TryGetValue(name, out var known) && known.Hash == request.Policy)
            return known.Payer;
        if (
            !(await AccountAsync(name, cancellationToken).ConfigureAwait(false)).Is(out var account, out var refusal)
            || !(await AccountPolicy.FindAsync(_grid, account, cancellationToken).ConfigureAwait(false)).Is(out var payer, out refusal)
        )
            return refusal;
        var hash = payer.Policy.Hash();
        _payers[name] = (hash, payer);
        if (hash == request.Policy || request.Key != account.Key)
            return payer;
        var former = payer.Policy.Keeps(request)
            ? await ContextQueries.FormerAsync(_grid, request, cancellationToken).ConfigureAwait(false)
            : [];
        return new ReadingContext { InForce = [.. former] }.PolicyOf(request) is { } named
            ? new AccountPolicy(payer.Account, named)
            : new Refusal(RefusalCode.GridUnavailable, "its request names another policy than the key has");
    }

    // No enclave knows a user's own key, whose signer sees the transaction: pins count only where they have the account.
    private async Task<Outcome<WalletAccountStatus>> AccountAsync(string name, CancellationToken cancellationToken)
    {
        var found = await Wallet.GetAccountAsync(name, cancellationToken).ConfigureAwait(false);
        return
            _verifier is not null
            && found.Is(out var account, out _)
            && (account.Key is not null || _verifier.Pins.Current.Accounts.Any(pin => pin.Name == name))
            ? await _verifier.VerifyAccountAsync(name, account, cancellationToken).ConfigureAwait(false)
            : found;
    }

    /// <param name="Id">The request.</param>
    /// <param name="Account">The account that was asked to pay.</param>
    /// <param name="What">Its payment or batch, in a refusal's words.</param>
    /// <param name="Waits">True where a transaction waits for its signature.</param>
    /// <param name="IsReplacement">True where that replaces one that is signed.</param>
    private sealed record AskedRequest(RequestId Id, string Account, string What, bool Waits, bool IsReplacement = false);
}
