using VaultGrid.Crypto.Bitcoin;

namespace VaultGrid.Client;

// Wallet accounts. No enclave knows them by name, so each keeps the address that was verified first.
public sealed partial class GridVerifier
{
    /// <summary>
    /// Verifies that a wallet account's address is that of its key at its path, and the one that the account had before. No enclave knows
    /// a user's own key: its account must have been pinned by <see cref="VerifyOpenedAsync"/>.
    /// </summary>
    /// <param name="name">The account's name that was asked for.</param>
    /// <param name="account">The grid's answer.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public async Task<Outcome<WalletAccountStatus>> VerifyAccountAsync(
        string name,
        WalletAccountStatus account,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(account);
        return IsOwn(account) && Pins.Current.Accounts.All(pin => pin.Name != name)
            ? Unverified.Because(
                $"the grid says that '{name}' is of a user's own key, and the pins don't have it: open it again with that key"
            )
            : await PinAccountAsync(name, account, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Verifies and pins an account that was just opened. It must be of the key that was asked for.</summary>
    /// <param name="opening">Your own copy of the opening.</param>
    /// <param name="account">The grid's answer.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public async Task<Outcome<WalletAccountStatus>> VerifyOpenedAsync(
        AccountOpening opening,
        WalletAccountStatus account,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(opening);
        ArgumentNullException.ThrowIfNull(account);
        if (!account.Family().Is(out var family, out var unknown))
            return Unverified.Because(unknown.Detail);
        if (!IsAsOpened(opening, account, family))
            return Unverified.Because($"the grid shows '{opening.Name}' with another key or path than it was opened with");

        // The grid lists clusters by number. The key's name must hold in the one that was asked for, so that goes first.
        var asAsked = account with { Clusters = [.. account.Clusters.OrderBy(cluster => cluster != opening.Cluster)] };
        var pinned = await PinAccountAsync(opening.Name, asAsked, cancellationToken).ConfigureAwait(false);
        return pinned.Then<WalletAccountStatus>(_ => account);
    }

    private static bool IsOwn(WalletAccountStatus account) => account is { Key: null, KeyId: null };

    private static bool IsAsOpened(AccountOpening opening, WalletAccountStatus account, ChainFamily family)
    {
        if (account.KeyId != opening.KeyId || (opening.Path is not null && account.Path != opening.Path))
            return false;
        if (opening.OwnKey is not { } own)
            return !IsOwn(account) && account.Clusters.Any(cluster => cluster == opening.Cluster);
        return family.HasExtendedAccounts
            ? HasAddressOf(account, own)
            : family.ReadAddress(own).Refusal is null && family.IsSameAddress(account.Address, own);
    }

    private static bool HasAddressOf(WalletAccountStatus account, string extendedKey) =>
        ExportedKey.From(extendedKey, null).Is(out var exported, out _)
        && DerivationPath.Parse(account.Path).Is(out var path, out _)
        && account.HasAddressOf(path, exported.Key);

    // The pin has the first address alone. Wallets derive all others from the extended key, so that must lead to it.
    private static Refusal? CheckOwn(WalletAccountStatus account) =>
        account.ExtendedPublicKey is not { } extended || HasAddressOf(account, extended)
            ? null
            : Unverified.Because($"the extended public key that the grid shows for '{account.Name}' doesn't lead to its address");

    private async Task<Outcome<WalletAccountStatus>> PinAccountAsync(
        string name,
        WalletAccountStatus account,
        CancellationToken cancellationToken
    )
    {
        var seen = new AccountPin(account.Name, account.Chain, account.Address);
        if (account.Name != name)
            return Unverified.Because($"the grid answered for another account than '{name}'");
        if (Pins.Current.Accounts.FirstOrDefault(pin => pin.Name == name) is { } pinned && pinned != seen)
            return Unverified.Because($"the grid shows another address for '{name}' than the pinned {pinned.Address} on {pinned.Chain}");
        if (account.Family().Refusal is { } unknown)
            return Unverified.Because(unknown.Detail);
        if ((IsOwn(account) ? CheckOwn(account) : await CheckAddressAsync(account, cancellationToken).ConfigureAwait(false)) is { } refusal)
            return refusal;
        Pins.Update(pins => pins.With(seen));
        return account;
    }

    private async Task<Refusal?> CheckAddressAsync(WalletAccountStatus account, CancellationToken cancellationToken)
    {
        if (
            account is not { Key: { } hash, KeyId: { } name, Clusters: [var cluster, ..] }
            || !DerivationPath.Parse(account.Path).Is(out var path, out _)
        )
            return Unverified.Because($"the account '{account.Name}' names no key, cluster or path");
        if (CheckName(new KeyReference.Named(name, cluster), hash, null).Refusal is { } other)
            return other;
        var stated = await ExtendedKeyAsync(hash, path, account.Clusters, Check, cancellationToken).ConfigureAwait(false);
        if (stated.Refusal is not null && await MovedToAsync(hash, account.Clusters, cancellationToken).ConfigureAwait(false) is { } moved)
            stated = await ExtendedKeyAsync(hash, path, moved, Check, cancellationToken).ConfigureAwait(false);
        if (!stated.Is(out var extended, out var refusal))
            return refusal;
        return account.HasAddressOf(path, extended)
            ? null
            : Unverified.Because($"the address that the grid shows for '{account.Name}' is not that of '{name}' at {path}");

        Refusal? Check(StatedKey key) => KeyChecks.NotDeleted(key) ?? KeyChecks.Differs(key, ("name", key.Birth.KeyId == name));
    }

    // An account names the clusters that held its key when it was opened, and a resharing may have taken the key out of them. Both lists
    // are the grid's word: the statement and the account's pin decide.
    private async Task<IReadOnlyList<ClusterId>?> MovedToAsync(
        Hash256 key,
        IReadOnlyList<ClusterId> first,
        CancellationToken cancellationToken
    ) =>
        (await _grid.SharedKeys.GetAsync(key, cancellationToken).ConfigureAwait(false)).Is(out var shared, out _)
        && !shared.Clusters.Contains(first[0])
            ? shared.Clusters
            : null;
}
