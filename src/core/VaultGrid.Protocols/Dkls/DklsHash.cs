namespace VaultGrid.Protocols.Dkls;

/// <summary>H of Dkls/SPEC.md, "Notation": SHA-256 under the tag <c>dkls-…</c>.</summary>
internal static class DklsHash
{
    /// <summary>H(tag, head ‖ rest). The rest is hashed where it lies, so it may be long or secret.</summary>
    public static Hash256 Of(string tag, ReadOnlySpan<byte> head, ReadOnlySpan<byte> rest = default) =>
        Hash256.Sha256(Tagged.Statement("dkls-" + tag, head), rest);
}
