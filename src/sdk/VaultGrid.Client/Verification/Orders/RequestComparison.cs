using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;
using static VaultGrid.Client.OrderedTransfer;

namespace VaultGrid.Client;

/// <summary>
/// Compares one request with an order: whose key signs, what its transactions pay, and what else its approvals permit. Each method answers
/// the difference, or null.
/// </summary>
/// <param name="account">The account that pays.</param>
/// <param name="policy">The policy that the request names, which no enclave obeys unless it is in force; null for a user's own key.</param>
internal sealed class RequestComparison(WalletAccountStatus account, KeyPolicy? policy)
{
    public const string Book = "book";

    private readonly SortedSet<string> _warnings = new(StringComparer.Ordinal);

    public WalletAccountStatus Account => account;

    public TokenBook Tokens { get; } = policy?.Book ?? TokenBook.BuiltIn;

    public IReadOnlyList<string> Warnings => [.. _warnings];

    /// <summary>Compares an order's payee and amount with those that the answer shows.</summary>
    public static string? OfAnswer(string to, string amount, string shownTo, string shownAmount) =>
        (PlaceOf(to) is { } place && place != PlaceOf(shownTo))
        || (WrittenAmount.Normalize(amount).Is(out var number, out _) && number != shownAmount)
            ? $"it pays {shownAmount} to {shownTo}, and {amount} to {to} was ordered"
            : null;

    /// <summary>Where a payee is a name, the policy must have the address that the grid shows under that name.</summary>
    public string? OfName(string to, string shownTo) =>
        PlaceOf(to) is not null || AddressesOf(to).Any(address => PlaceOf(address) == PlaceOf(shownTo))
            ? null
            : $"{shownTo} is not '{PastedText.Trim(to)}' in the address book of the key's policy";

    /// <summary>The address of a name on the account's chain; null where the policy has none.</summary>
    public string? AddressOf(string name) =>
        AddressesOf(name)
            .FirstOrDefault(address => ChainFamilies.Of(account.Chain).Then(family => family.ReadAddress(address)).Refusal is null);

    /// <summary>Compares a request for one transaction.</summary>
    public string? OfRequest(SignRequest request, ReadOnlyMemory<byte> document, IReadOnlyList<OrderedTransfer> wanted, OrderTerms terms) =>
        OfSigner(request, terms)
        ?? request.Subject switch
        {
            SigningSubject.EthereumTransaction inline when account.ExtendedPublicKey is null => OfTransaction(
                inline.Unsigned,
                wanted,
                // Keepers sign it with one nonce, whichever that is.
                request.Keepers
                    is null
                    ? terms
                    : terms with
                    {
                        Nonce = null,
                    }
            ),
            SigningSubject.Document { Algorithm: SigningAlgorithm.BitcoinTransaction } named
                when request.CheckDocument(document.Span).Refusal is null && IsAccount(named) => OfTransaction(document, wanted, terms),
            _ => "it asks to sign something else than this account's transaction",
        }
        ?? OfCeiling(request.FeeCeiling, terms);

    /// <summary>Compares a batch's request. On an EVM chain each payout is an item of it, and in Bitcoin an output.</summary>
    /// <param name="request">The request.</param>
    /// <param name="document">The document that came with it.</param>
    /// <param name="payouts">In their order.</param>
    /// <param name="terms">What each transaction may do.</param>
    /// <param name="isWhole">False where these are the payouts that the grid still shows, of which some may have left.</param>
    public string? OfBatch(
        SignRequest request,
        ReadOnlyMemory<byte> document,
        IReadOnlyList<(string Id, long? Nonce, OrderedTransfer Transfer)> payouts,
        OrderTerms terms,
        bool isWhole
    )
    {
        if (request.Subject is not SigningSubject.Batch { Algorithm: SigningAlgorithm.EthereumTransaction } named)
        {
            return account.ExtendedPublicKey is null
                ? "it asks to sign something else than a batch of transactions"
                : OfRequest(request, document, [.. payouts.Select(payout => payout.Transfer)], terms);
        }

        if (OfSigner(request, terms) is { } other)
            return other;
        if (!BatchDocument.NamedBy(named, document.Span).Is(out var batch, out var refusal))
            return refusal.Detail;
        if (batch.Items.Length < payouts.Count || (isWhole && batch.Items.Length > payouts.Count))
            return $"it has {batch.Items.Length} transactions for {payouts.Count} payouts";
        if (batch.Items.Length > payouts.Count)
            _warnings.Add(
                $"the request has {batch.Items.Length - payouts.Count} more transactions than the batch shows, which are not compared"
            );

        var byNonce = batch.Items.ToLookup(item => NonceOf(item.Bytes));
        if (byNonce.Count < batch.Items.Length || (!isWhole && payouts.DistinctBy(payout => payout.Nonce).Count() < payouts.Count))
            return "two of its transactions have one nonce";
        foreach (var (index, (id, nonce, transfer)) in payouts.Index())
        {
            var difference = (isWhole ? batch.Items[index] : byNonce[nonce].FirstOrDefault()) is { } item
                ? OfTransaction(item.Bytes, [transfer], terms with { Nonce = nonce }) ?? OfCeiling(item.FeeCeiling, terms)
                : "the request has no transaction for it";
            if (difference is not null)
                return $"payout '{id}': {difference}";
        }

        return null;
    }

    /// <summary>Compares a transaction, also one that its caller signs.</summary>
    public string? OfTransaction(ReadOnlyMemory<byte> bytes, IReadOnlyList<OrderedTransfer> wanted, OrderTerms terms)
    {
        var loosened = wanted.Select(WithUnnamedToken).ToList();
        if (PaymentCheck.Check(account, bytes.Span, loosened, terms.FeeCeiling, Tokens, mayBeCallers: false).Refusal is { } refusal)
            return refusal.Detail;
        if (account.ExtendedPublicKey is not null)
            return null;
        if (wanted is [{ Token: null, Data: null }] && !EthereumTransaction.DecodeUnsigned(bytes.Span).Value.Data.IsEmpty)
            _warnings.Add("its call data is not compared: repeat the order to compare it");
        return terms.Nonce is { } nonce && NonceOf(bytes) != nonce ? $"its transaction has another nonce than {nonce}" : null;
    }

    private static long? NonceOf(ReadOnlyMemory<byte> bytes) =>
        EthereumTransaction.DecodeUnsigned(bytes.Span).Is(out var transaction, out _) ? (long)transaction.Nonce : null;

    private IEnumerable<string> AddressesOf(string name) =>
        (policy?.Rules?.Addresses ?? []).Where(one => one.List != Book && one.List == PastedText.Trim(name)).Select(one => one.Address);

    private OrderedTransfer WithUnnamedToken(OrderedTransfer wanted)
    {
        if (wanted.Token is null || wanted.Among(Tokens, account.Chain).Count > 0)
            return wanted;
        _warnings.Add($"the key's policy doesn't name the token {wanted.Token}, so its contract and its decimals are the grid's word");
        return wanted with { IsUnnamedToken = true };
    }

    // The account's key tells which outputs are change.
    private bool IsAccount(SigningSubject.Document subject) =>
        account.ExtendedPublicKey is { } text
        && ExtendedPublicKey.Parse(text).Is(out var own, out _)
        && subject.Account is { } named
        && PublicBytes.Equal(named.ToBytes(), own.ToBytes());

    private string? OfSigner(SignRequest request, OrderTerms terms)
    {
        if (request.Key != account.Key || request.Path.ToString() != account.Path)
            return $"it pays from another account than '{account.Name}'";
        if (request.Keepers is not null && !terms.MayGiveWay)
            return "its approvals would also have it signed with another nonce, which was not ordered";
        return request.Gaps is not null && !terms.MayFillGaps ? "its approvals would also fill gaps, which was not ordered" : null;
    }

    private string? OfCeiling(UInt256? ceiling, OrderTerms terms)
    {
        var decimals = ChainFamilies.Of(account.Chain).Value.CoinDecimals;
        return ceiling is not { } most || terms.FeeCeiling is null || most <= UnitsOf(terms.FeeCeiling, decimals)
            ? null
            : $"its fee ceiling of {WrittenAmount.Format(most, decimals)} is above {terms.FeeCeiling}";
    }
}

/// <summary>What an order permits beside its transfers.</summary>
/// <param name="FeeCeiling">For each transaction, in whole coins; null where nothing is left to approve.</param>
/// <param name="MayFillGaps">True where its approvals may fill gaps.</param>
/// <param name="Nonce">The nonce that its transaction must have, where one is known.</param>
internal sealed record OrderTerms(string? FeeCeiling, bool MayFillGaps, long? Nonce = null)
{
    /// <summary>True where its request may name keepers. Never for a replacement, which could then be paid beside the first.</summary>
    public bool MayGiveWay { get; init; }
}
