using VaultGrid.Model.Effects;

namespace VaultGrid.Model.Rules;

/// <summary>
/// Payees that a permit names by a path of the key itself. Whoever asks says which path is paid, so an enclave derives one address however
/// many the permit covers.
/// </summary>
public static class OwnPayees
{
    /// <summary>A key's address on a chain; null where its family is unknown, or the path tells no type of address.</summary>
    /// <param name="chain">The chain, as <see cref="Effect.Chain"/> has it.</param>
    /// <param name="path">Where the key is.</param>
    /// <param name="key">The key at that path.</param>
    public static string? AddressOf(string chain, DerivationPath path, PublicKey key)
    {
        ArgumentNullException.ThrowIfNull(key);
        return AddressOf(chain, path, key.Compressed);
    }

    /// <summary>The same for a key on any curve, as its verifiers have it.</summary>
    public static string? AddressOf(string chain, DerivationPath path, ReadOnlySpan<byte> key) =>
        ChainFamilies.Find(chain)?.AddressOf(path, key);
}
