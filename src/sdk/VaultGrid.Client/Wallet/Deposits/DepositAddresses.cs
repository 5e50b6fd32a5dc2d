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
            if (!page.Items.Select(address => address.Reference).SequenceEqual(some))
                return Unverified.Because("the grid answered with the addresses of other customers than were asked for");
            addresses.AddRange(page.Items);
        }

        if (verifier is null)
            return addresses;
        return (await wallet.GetAccountAsync(account, cancellationToken).ConfigureAwait(false)).Is(out var status, out var unknown)
            ? await verifier.VerifyAddressesAsync(account, status, addresses, cancellationToken).ConfigureAwait(false)
            : unknown;
    }
}
