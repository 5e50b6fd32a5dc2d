namespace VaultGrid.Client;

/// <summary>Gets deposit addresses that are fit to be shown to customers.</summary>
public static class DepositAddresses
{
    /// <summary>The address of one customer.</summary>
    /// <param name="wallet">The wallet.</param>
    /// <param name="account">The account's name.</param>
    /// <param name="reference">Your name for the customer.</param>
    /// <param name="verifier">Verifies the address against the enclaves' key. With null, a silo can name an address of its own.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public static async Task<Outcome<DepositAddress>> GetAddressAsync(
        this IWallet wallet,
        string account,
        string reference,
        GridVerifier? verifier,
        CancellationToken cancellationToken
    ) =>
        (await wallet.GetAddressesAsync(account, [reference], verifier, cancellationToken).ConfigureAwait(false)).Then<DepositAddress>(
            addresses => addresses[0]
        );

    /// <summary>The addresses of any number of customers, in their order. After a refusal, ask for all of them again.</summary>
    /// <param name="wallet">The wallet.</param>
    /// <param name="account">The account's name.</param>
    /// <param name="references">Your names for the customers.</param>
    /// <param name="verifier">Verifies the addresses against the enclaves' key. With null, a silo can name addresses of its own.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public static async Task<Outcome<IReadOnlyList<DepositAddress>>> GetAddressesAsync(
        this IWallet wallet,
        string account,
        IEnumerable<string> references,
        GridVerifier? verifier,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(wallet);
        var addresses = new List<DepositAddress>();
        foreach (var some in references.Chunk(AddressOrder.MostReferences))
        {
            var order = new AddressOrder { References = some };
            if (
                !(await wallet.IssueAddressesAsync(account, order, cancellationToken).ConfigureAwait(false)).Is(
                    out var page,
                    out var refusal
                )
            )
                return refusal;
            if (Check(order, page) is { } other)
                return other;
            addresses.AddRange(page.Items);
        }

        return await VerifyAsync(wallet, account, addresses, verifier, cancellationToken).ConfigureAwait(false) is { } wrong
            ? wrong
            : addresses;
    }

    /// <summary>The addresses that an account has given out, by page. Each fits the query.</summary>
    /// <param name="wallet">The wallet.</param>
    /// <param name="account">The account's name.</param>
    /// <param name="query">Which.</param>
    /// <param name="verifier">Verifies the addresses against the enclaves' key. With null, a silo can name addresses of its own.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public static async Task<Outcome<Page<DepositAddress>>> FindAddressesAsync(
        this IWallet wallet,
        string account,
        AddressQuery query,
        GridVerifier? verifier,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(wallet);
        ArgumentNullException.ThrowIfNull(query);
        if (!(await wallet.ListAddressesAsync(account, query, cancellationToken).ConfigureAwait(false)).Is(out var page, out var refusal))
            return refusal;
        return
            (Check(query, page) ?? await VerifyAsync(wallet, account, page.Items, verifier, cancellationToken).ConfigureAwait(false))
                is { } wrong
            ? wrong
            : page;
    }

    /// <summary>Another customer's address is as much the key's, and would be credited to that customer.</summary>
    internal static Refusal? Check(AddressOrder order, Page<DepositAddress> page) =>
        page.Items.Select(address => address.Reference).SequenceEqual(order.References)
            ? null
            : Unverified.Because("the grid answered with the addresses of other customers than were asked for");

    internal static Refusal? Check(AddressQuery query, Page<DepositAddress> page) =>
        page.Items.All(address =>
            (query.Reference is null || query.Reference == address.Reference)
            && query.Address?.Contains(address.Address, StringComparison.OrdinalIgnoreCase) != false
        )
            ? null
            : Unverified.Because("the grid answered with another address than was asked for");

    internal static async Task<Refusal?> VerifyAsync(
        IWallet wallet,
        string account,
        IReadOnlyList<DepositAddress> addresses,
        GridVerifier? verifier,
        CancellationToken cancellationToken
    )
    {
        if (verifier is null)
            return null;
        return (await wallet.GetAccountAsync(account, cancellationToken).ConfigureAwait(false)).Is(out var status, out var unknown)
            ? (await verifier.VerifyAddressesAsync(account, status, addresses, cancellationToken).ConfigureAwait(false)).Refusal
            : unknown;
    }
}
