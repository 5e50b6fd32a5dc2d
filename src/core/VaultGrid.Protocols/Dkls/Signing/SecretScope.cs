using System.Diagnostics;
using VaultGrid.Crypto.Groups;

namespace VaultGrid.Protocols.Dkls;

/// <summary>Owns the secrets of a session or of one formula, and wipes them together.</summary>
[DebuggerDisplay("SecretScope(redacted)")]
internal sealed class SecretScope : IDisposable
{
    private readonly List<IDisposable> _secrets = [];

    /// <summary>Takes a secret over, and hands it back for use.</summary>
    public T Own<T>(T secret)
        where T : IDisposable
    {
        _secrets.Add(secret);
        return secret;
    }

    /// <summary>A copy of one of several encoded scalars.</summary>
    public SecretScalar ScalarAt(PrimeGroup group, SecretBytes scalars, int index) =>
        Own(group.DecodeSecret(scalars.Slice(index * PrimeGroup.ScalarLength, PrimeGroup.ScalarLength)).Value);

    public SecretScalar Add(SecretScalar a, SecretScalar b) => Own(a.Add(b));

    public SecretScalar Add(SecretScalar a, PublicScalar b) => Own(a.Add(b));

    public SecretScalar Subtract(SecretScalar a, SecretScalar b) => Add(a, Own(b.Negate()));

    public SecretScalar Multiply(SecretScalar a, SecretScalar b) => Own(a.Multiply(b));

    public SecretScalar Multiply(SecretScalar a, PublicScalar b) => Own(a.Multiply(b));

    public void Dispose()
    {
        foreach (var secret in _secrets)
            secret.Dispose();
        _secrets.Clear();
    }
}
