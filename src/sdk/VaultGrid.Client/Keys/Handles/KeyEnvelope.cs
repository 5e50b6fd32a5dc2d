using VaultGrid.Model.Wire;

namespace VaultGrid.Client;

/// <summary>What <see cref="IKey.EncryptAsync"/> writes (docs/reference/formats.md, "Envelope").</summary>
/// <param name="WrappedKey">The data key as the key's custody wraps it.</param>
/// <param name="Sealed">nonce ‖ ciphertext ‖ tag under the data key.</param>
internal sealed record KeyEnvelope(byte[] WrappedKey, ReadOnlyMemory<byte> Sealed)
{
    private const byte Version = 1;
    private const int WrappedLimit = 1024;

    public static Refusal Malformed { get; } =
        new(
            RefusalCode.InputMalformed,
            "the ciphertext doesn't decrypt: it was changed, or made with another key or other associated data"
        );

    public static byte[] Seal(SecretBytes dataKey, byte[] wrappedKey, SecretBytes plaintext, ReadOnlySpan<byte> associatedData) =>
        Head(wrappedKey).Fixed(Aes256Gcm.Seal(dataKey, plaintext, Bound(wrappedKey, associatedData))).ToArray();

    public static Outcome<KeyEnvelope> Split(ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes);
        var version = reader.U8();
        var envelope = new KeyEnvelope(reader.Bytes(WrappedLimit).ToArray(), reader.Rest());
        return version == Version && envelope.Sealed.Length >= Aes256Gcm.Overhead ? envelope : Malformed;
    }

    public Outcome<SecretBytes> Open(SecretBytes dataKey, ReadOnlySpan<byte> associatedData) =>
        dataKey.Length == Aes256Gcm.KeyLength
        && Aes256Gcm.Open(dataKey, Sealed.Span, Bound(WrappedKey, associatedData)).Is(out var plaintext, out _)
            ? plaintext
            : Malformed;

    private static WireWriter Head(byte[] wrappedKey) => new WireWriter().U8(Version).Bytes(wrappedKey);

    private static byte[] Bound(byte[] wrappedKey, ReadOnlySpan<byte> associatedData) => Head(wrappedKey).Fixed(associatedData).ToArray();
}
