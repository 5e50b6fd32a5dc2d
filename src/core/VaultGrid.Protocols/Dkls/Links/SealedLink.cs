using System.Diagnostics;

namespace VaultGrid.Protocols.Dkls;

/// <summary>
/// A link's secrets between the steps that use them: encrypted, under a key of their own in locked memory. The links of a thousand keys
/// would not fit there themselves. Wiping the key destroys them.
/// </summary>
[DebuggerDisplay("SealedLink(redacted)")]
internal sealed class SealedLink : IDisposable
{
    private readonly SecretBytes _key = SecretBytes.Random(Aes256Gcm.KeyLength);
    private readonly byte[] _box;

    /// <param name="secrets">They stay the caller's.</param>
    public SealedLink(LinkSecrets secrets)
    {
        using var all = new SecretBuffer(secrets.Parts.Sum(part => part.Length));
        foreach (var part in secrets.Parts)
            all.Write(part);
        (Id, _box) = (secrets.Id, new byte[all.Length + Aes256Gcm.Overhead]);
        Aes256Gcm.Seal(_key, all, Id.AsSpan(), _box);
    }

    /// <inheritdoc cref="LinkSecrets.Id"/>
    public Hash256 Id { get; }

    /// <summary>A copy in locked memory, for one step.</summary>
    public LinkSecrets Open()
    {
        using var all = Aes256Gcm.Open(_key, _box, Id.AsSpan()).Value;
        var (secrets, at) = (new LinkSecrets(Id, new SecretBytes(LinkSecrets.DeltaLength)), 0);
        foreach (var part in secrets.Parts)
        {
            all.Span.Slice(at, part.Length).CopyTo(part.Span);
            at += part.Length;
        }

        return secrets;
    }

    public void Dispose() => _key.Dispose();
}
