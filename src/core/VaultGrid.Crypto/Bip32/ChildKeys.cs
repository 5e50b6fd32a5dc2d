using System.Security.Cryptography;

namespace VaultGrid.Crypto;

/// <summary>
/// Derives public BIP-32 keys, and remembers the last few thousand in the process: each step costs as much as a signature's check. Safe
/// for use from any thread.
/// </summary>
/// <remarks>An entry is found by all that it was computed from, and not by a key's name or version, so none is ever stale.</remarks>
public static class ChildKeys
{
    // About 4 MB.
    private const int Capacity = 4096;

    private static readonly RecentlyUsed<(ExtendedPublicKey Root, DerivationPath Path), ChildKey> Known = new(Capacity, _ => 1);

    /// <summary>The key at a path below another.</summary>
    /// <returns>The child, or <see cref="RefusalCode.InputUnsupported"/>: a hardened step, or (1 in 2^127) no such child.</returns>
    public static Outcome<ExtendedPublicKey> At(ExtendedPublicKey root, DerivationPath path)
    {
        ArgumentNullException.ThrowIfNull(root);
        ArgumentNullException.ThrowIfNull(path);
        return Derive(root, path).Then<ExtendedPublicKey>(child => child.Key);
    }

    /// <summary>The same with its tweak. Ancestors are remembered too, so the next address of an account takes one step.</summary>
    internal static Outcome<ChildKey> Derive(ExtendedPublicKey root, DerivationPath path)
    {
        if (path.Depth == 0)
            return ChildKey.Root(root);
        if (Known.Find((root, path)) is { } known)
            return known;
        if (!Derive(root, new DerivationPath(path.Steps[..^1])).Is(out var parent, out var refusal))
            return refusal;
        if (!parent.Step(path.Steps[^1]).Is(out var child, out refusal))
            return refusal;

        // A fault of the processor would otherwise stay, and spoil every address below this key.
        var again = parent.Step(path.Steps[^1]).Value;
        if (!again.Key.Equals(child.Key) || !again.Tweak.Equals(child.Tweak))
            throw new CryptographicException("Two derivations of one key differ: this machine miscomputes.");
        Known.Add((root, path), child);
        return child;
    }
}
