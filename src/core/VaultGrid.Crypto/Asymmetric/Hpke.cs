using System.Security.Cryptography;

namespace VaultGrid.Crypto;

/// <summary>
/// HPKE (RFC 9180) in base mode for a single message: DHKEM(P-256, HKDF-SHA256), HKDF-SHA256, AES-256-GCM. Sealed = enc (65) ‖ ciphertext ‖
/// tag (16).
/// It does for other people's software what <see cref="SealedBox"/> does among our own.
/// </summary>
public static class Hpke
{
    /// <summary>Bytes by which sealing lengthens.</summary>
    public const int Overhead = P256PublicKey.Length + Aes256Gcm.TagLength;

    private static ReadOnlySpan<byte> KemSuite => "HPKE-v1KEM\x00\x10"u8;

    private static ReadOnlySpan<byte> Suite => "HPKE-v1HPKE\x00\x10\x00\x01\x00\x02"u8;

    /// <summary>SealBase of section 6.1, without associated data.</summary>
    public static byte[] Seal(P256PublicKey recipient, ReadOnlySpan<byte> info, SecretBytes plaintext)
    {
        ArgumentNullException.ThrowIfNull(plaintext);
        using var ephemeral = P256AgreementKey.Generate();
        using var dh = ephemeral.Agree(recipient);
        Span<byte> nonce = stackalloc byte[Aes256Gcm.NonceLength];
        using var key = Schedule(dh, ephemeral.PublicKey, recipient, info, nonce);
        var box = Aes256Gcm.Seal(key, nonce, plaintext.Span, []);
        GC.KeepAlive(plaintext);
        return [.. ephemeral.PublicKey.Bytes, .. box.AsSpan(nonce.Length)];
    }

    /// <summary>
    /// OpenBase, into locked memory; <see cref="RefusalCode.InputMalformed"/> for what was not sealed to this key with this info.
    /// </summary>
    public static Outcome<SecretBytes> Open(P256AgreementKey recipient, ReadOnlySpan<byte> info, ReadOnlySpan<byte> sealedBytes)
    {
        ArgumentNullException.ThrowIfNull(recipient);
        if (sealedBytes.Length < Overhead)
            return new Refusal(RefusalCode.InputMalformed, $"what HPKE sealed has at least {Overhead} bytes");
        if (!P256PublicKey.Parse(sealedBytes[..P256PublicKey.Length]).Is(out var ephemeral, out var refusal))
            return refusal;

        using var dh = recipient.Agree(ephemeral);
        Span<byte> nonce = stackalloc byte[Aes256Gcm.NonceLength];
        using var key = Schedule(dh, ephemeral, recipient.PublicKey, info, nonce);
        return Aes256Gcm.Open(key, [.. nonce, .. sealedBytes[P256PublicKey.Length..]], []);
    }

    private static SecretBytes Schedule(
        SecretBytes dh,
        P256PublicKey ephemeral,
        P256PublicKey recipient,
        ReadOnlySpan<byte> info,
        Span<byte> nonce
    )
    {
        // Section 4.1, ExtractAndExpand.
        using var prk = Extract(KemSuite, [], "eae_prk"u8, dh.Span);
        using var shared = Expand(KemSuite, prk, "shared_secret"u8, [.. ephemeral.Bytes, .. recipient.Bytes], Hash256.Length);

        // Section 5.1, KeySchedule in mode 0.
        using var pskIdHash = Extract(Suite, [], "psk_id_hash"u8, []);
        using var infoHash = Extract(Suite, [], "info_hash"u8, info);
        byte[] context = [0, .. pskIdHash.Span, .. infoHash.Span];
        using var secret = Extract(Suite, shared.Span, "secret"u8, []);
        using var baseNonce = Expand(Suite, secret, "base_nonce"u8, context, Aes256Gcm.NonceLength);
        baseNonce.CopyTo(nonce);
        return Expand(Suite, secret, "key"u8, context, Aes256Gcm.KeyLength);
    }

    private static SecretBytes Extract(
        ReadOnlySpan<byte> suite,
        ReadOnlySpan<byte> salt,
        ReadOnlySpan<byte> label,
        ReadOnlySpan<byte> material
    )
    {
        using var labelled = new SecretBuffer();
        labelled.Write([.. suite, .. label]);
        labelled.Write(material);
        var prk = new SecretBytes(Hash256.Length);
        HKDF.Extract(HashAlgorithmName.SHA256, labelled.Span, salt, prk.Span);
        return prk;
    }

    private static SecretBytes Expand(
        ReadOnlySpan<byte> suite,
        SecretBytes prk,
        ReadOnlySpan<byte> label,
        ReadOnlySpan<byte> info,
        byte length
    )
    {
        var output = new SecretBytes(length);
        HKDF.Expand(HashAlgorithmName.SHA256, prk.Span, output.Span, [0, length, .. suite, .. label, .. info]);
        return output;
    }
}
