namespace VaultGrid.Crypto;

/// <summary>One block of a PEM file, or one value of a binary one.</summary>
/// <param name="kind">What it is.</param>
/// <param name="der">Its bytes, which it owns.</param>
/// <param name="headers">The lines that say how a PEM block is encrypted (RFC 1421); null where it isn't.</param>
internal sealed class CredentialPart(CredentialKind kind, Scratch<byte> der, string? headers = null) : IDisposable
{
    public CredentialKind Kind => kind;

    public ReadOnlySpan<byte> Der => der.Span;

    public string? Headers => headers;

    public bool IsKey =>
        kind
            is CredentialKind.PrivateKey
                or CredentialKind.EcPrivateKey
                or CredentialKind.RsaPrivateKey
                or CredentialKind.EncryptedPrivateKey
                or CredentialKind.Pkcs12;

    public bool IsEncrypted =>
        kind == CredentialKind.Pkcs12 ? Pkcs12Store.IsEncrypted(Der) : kind == CredentialKind.EncryptedPrivateKey || headers is not null;

    public void Dispose() => der.Dispose();
}
