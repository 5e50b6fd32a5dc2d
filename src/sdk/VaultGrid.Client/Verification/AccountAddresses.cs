using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Client;

/// <summary>Computes a wallet account's address, to compare it with the grid's.</summary>
public static class AccountAddresses
{
    /// <summary>True if the account's address and extended public key are those of this key at this path.</summary>
    public static bool HasAddressOf(this WalletAccountStatus account, DerivationPath path, ExtendedPublicKey key)
    {
        ArgumentNullException.ThrowIfNull(account);
        ArgumentNullException.ThrowIfNull(key);
        if (account.Chain.StartsWith("eip155:", StringComparison.Ordinal))
            return account.ExtendedPublicKey is null && account.Address == EthereumAddress.Of(key.PublicKey).ToString();

        // An imported account is at m, and can spend from the addresses of either type.
        BitcoinAccountType[] types =
            BitcoinAccount.TypeOf(path) is { } known ? [known]
            : path.Depth == 0 && account.Key is not null ? [BitcoinAccountType.P2wpkh, BitcoinAccountType.P2shP2wpkh]
            : [];
        return account.ExtendedPublicKey == key.ToString()
            && key.Derive(0, 0).Is(out var first, out _)
            && Enum.GetValues<BitcoinNetwork>()
                .Any(network =>
                    account.Chain == $"bitcoin:{network.Name()}"
                    && types.Any(type => account.Address == type.AddressOf(first.PublicKey, network).ToString())
                );
    }
}
