namespace VaultGrid.Model;

/// <summary>The account of a key that is meant on an EVM chain where nobody names a path.</summary>
public static class EvmPaths
{
    /// <summary>The first address of BIP-44, as other wallets derive it.</summary>
    public static DerivationPath FirstHardened { get; } = DerivationPath.Parse("m/44'/60'/0'/0/0").Value;

    /// <summary>The same steps for a key in shares, which can derive no hardened one.</summary>
    public static DerivationPath FirstNonHardened { get; } = DerivationPath.Parse("m/44/60/0/0/0").Value;
}
