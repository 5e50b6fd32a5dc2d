namespace VaultGrid.Client;

// Deposit addresses. No enclave knows customers, but a customer's path follows from the reference.
public sealed partial class GridVerifier
{
    /// <summary>
    /// Verifies that each address is of the account's key, at a path that follows from its reference, and that the key's policy leads
    /// there. However many they are, enclaves sign three extended keys.
    /// </summary>
    /// <param name="name">The account's name that was asked for.</param>
    /// <param name="account">The grid's answer about it.</param>
    /// <param name="addresses">The grid's deposit addresses.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public async Task<Outcome<IReadOnlyList<DepositAddress>>> VerifyAddressesAsync(
        string name,
        WalletAccountStatus account,
        IReadOnlyList<DepositAddress> addresses,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(account);
        ArgumentNullException.ThrowIfNull(addresses);
        if (addresses.Count == 0)
            return addresses.ToList();
        if ((await VerifyAccountAsync(name, account, cancellationToken).ConfigureAwait(false)).Refusal is { } unverified)
            return unverified;
        if (account.Key is not { } key)
            return Unverified.Because($"'{name}' is of a user's own key, which has no deposit addresses");

        var family = account.Family().Value;
        var branch = family.DepositBranchOf(DerivationPath.Parse(account.Path).Value);
        var stated = await GetExtendedKeyAsync(key, account.Clusters, branch, cancellationToken).ConfigureAwait(false);
        if (!stated.Is(out var parent, out var refusal))
            return refusal;
        if (addresses.FirstOrDefault(address => !IsDerived(address)) is { } wrong)
            return Unverified.Because($"the address that the grid shows for '{wrong.Reference}' is not that customer's in '{name}'");

        // An enclave states a key only where the policy leads. If it leads to one hashed index, it has a star there.
        var path = DerivationPath.Parse(addresses[0].Path).Value;
        var allowed = await GetExtendedKeyAsync(key, account.Clusters, path, cancellationToken).ConfigureAwait(false);
        return allowed.Then<IReadOnlyList<DepositAddress>>(_ => addresses.ToList());

        bool IsDerived(DepositAddress address) =>
            address.Account == name
            && Enumerable
                .Range(0, DepositPaths.Attempts)
                .Select(attempt => DepositPaths.IndexOf(account.Address, address.Reference, attempt))
                .Any(index =>
                    address.Path == branch.Child(index).ToString()
                    && parent.Derive(index).Is(out var child, out _)
                    && family.AddressLike(account.Address, account.Chain, child.PublicKey) is { } derived
                    && address.Address == derived
                );
    }
}
