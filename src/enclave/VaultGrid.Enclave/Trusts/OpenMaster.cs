using System.Diagnostics;

namespace VaultGrid.Enclave;

/// <summary>
/// An opened master key, and the key that the platform made of it for P-256 or RSA. Safe for use from any thread.
/// </summary>
[DebuggerDisplay("OpenMaster(redacted)")]
internal sealed class OpenMaster(MasterKey key) : IDisposable
{
    // .NET doesn't promise that one instance signs from two threads.
    private readonly Lock _gate = new();

    [DebuggerBrowsable(DebuggerBrowsableState.Never)]
    private P256SigningKey? _p256;

    [DebuggerBrowsable(DebuggerBrowsableState.Never)]
    private RsaMasterKey? _rsa;

    /// <summary>The master key; it belongs to this object.</summary>
    [DebuggerBrowsable(DebuggerBrowsableState.Never)]
    public MasterKey Key => key;

    /// <summary>Signs a digest on P-256.</summary>
    public byte[] SignP256(Hash256 digest)
    {
        lock (_gate)
        {
            _p256 ??= P256SigningKey.Import(key.Secret).Value;
            return _p256.SignDigest(digest);
        }
    }

    /// <summary>Uses the RSA key. It is imported once, since that costs more than a signature.</summary>
    public T WithRsa<T>(Func<RsaMasterKey, T> use)
    {
        lock (_gate)
            return use(_rsa ??= RsaMasterKey.Import(key.Kind, key.Secret).Value);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _p256?.Dispose();
        _rsa?.Dispose();
        key.Dispose();
    }

    /// <summary>Always the same text.</summary>
    public override string ToString() => "OpenMaster(redacted)";
}
