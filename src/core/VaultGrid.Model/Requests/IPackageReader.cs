namespace VaultGrid.Model;

/// <summary>Reads packages: the deals and backups beside requests. Their formats, and this reader, are in Enclave.Contracts.</summary>
public interface IPackageReader
{
    /// <summary>The hash by which such a request names a package. Refuses one that is malformed, or contradicts the request.</summary>
    Outcome<Hash256> HashOf(Request request, ReadOnlySpan<byte> package);
}
