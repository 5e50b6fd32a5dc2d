using VaultGrid.Model.Wire;

namespace VaultGrid.Agent;

/// <summary>Opens a listed key. The listing is only the grid's word, so all of the result comes from the verified handle.</summary>
internal static class KeyOpener
{
    private static readonly byte[] Secp256k1Prefix = Convert.FromHexString("3056301006072a8648ce3d020106052b8104000a034200");
    private static readonly byte[] Ed25519Prefix = Convert.FromHexString("302a300506032b6570032100");

    public static async Task<Outcome<AgentKey>> OpenAsync(
        KeyDirectory directory,
        KeyReference reference,
        CancellationToken cancellationToken
    )
    {
        if (!(await directory.OpenAsync(reference, cancellationToken)).Is(out var handle, out var refusal))
            return refusal;
        var description = handle.Description;
        if (description.Reference != reference)
            return new Refusal(RefusalCode.KeyUnknown, $"the grid listed '{reference}', and answered with '{description.Reference}'");
        var key = new AgentKey
        {
            Name = description.Name,
            Id = IdOf(description),
            Handle = handle,
            Path = PathOf(description),
        };
        if (description.Type == KeyType.Symmetric)
            return key;
        return (await handle.GetPublicKeyAsync(key.Path, cancellationToken)).Then<AgentKey>(publicKey =>
            key with
            {
                PublicKey = publicKey,
                SubjectPublicKeyInfo = SubjectPublicKeyInfoOf(publicKey),
            }
        );
    }

    public static Guid IdOf(KeyDescription key)
    {
        var body = new WireWriter()
            .Text(key.Custody.Name())
            .Text(key.Birth?.ToString() ?? key.Reference.ToString())
            .Text(PathOf(key).ToString());
        var id = Hash256.Of("agent-key-id", body.Written).ToArray()[..16];

        // Version 8 and the variant of RFC 9562, for clients that check.
        id[6] = (byte)((id[6] & 0x0f) | 0x80);
        id[8] = (byte)((id[8] & 0x3f) | 0x80);
        return new Guid(id, bigEndian: true);
    }

    // Ciphertexts name a symmetric key by its id, so that must not follow the policy.
    private static DerivationPath PathOf(KeyDescription key) =>
        key is { Type: not KeyType.Symmetric, Policy.Paths: [var first, ..] paths }
        && !paths.Any(pattern => pattern.Allows(DerivationPath.Master))
            ? DerivationPath.Parse(first.ToString().Replace('*', '0')).Value
            : DerivationPath.Master;

    private static byte[] SubjectPublicKeyInfoOf(PublicKeyInfo key) =>
        key.Type switch
        {
            KeyType.Secp256k1 => [.. Secp256k1Prefix, .. PublicKey.Parse(key.Bytes.Span).Value.ToUncompressed()],
            KeyType.P256 => P256PublicKey.Parse(key.Bytes.Span).Value.ToSubjectPublicKeyInfo(),
            KeyType.Ed25519 => [.. Ed25519Prefix, .. key.Bytes.Span],
            KeyType.Rsa2048 or KeyType.Rsa3072 => key.Bytes.ToArray(),
            _ => [],
        };
}
