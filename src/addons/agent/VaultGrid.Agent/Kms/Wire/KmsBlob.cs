using System.Text;
using VaultGrid.Model.Wire;

namespace VaultGrid.Agent.Kms;

/// <summary>The <c>CiphertextBlob</c> of a symmetric key (docs/reference/formats.md, "KMS blob").</summary>
/// <param name="Key">The id of the key, by which <c>Decrypt</c> finds it.</param>
/// <param name="Ciphertext">From <see cref="IKey.EncryptAsync"/>, with <see cref="AssociatedData"/>.</param>
internal sealed record KmsBlob(Guid Key, ReadOnlyMemory<byte> Ciphertext)
{
    private const int IdLength = 16;

    private static readonly Comparer<byte[]> ByBytes = Comparer<byte[]>.Create((left, right) => left.AsSpan().SequenceCompareTo(right));

    private static ReadOnlySpan<byte> Magic => "VaultGrid/kms/1\0"u8;

    /// <summary>Null if the bytes don't begin as a blob of this version does.</summary>
    public static KmsBlob? FromBytes(ReadOnlyMemory<byte> bytes) =>
        bytes.Length > Magic.Length + IdLength && bytes.Span.StartsWith(Magic)
            ? new KmsBlob(new Guid(bytes.Span.Slice(Magic.Length, IdLength), bigEndian: true), bytes[(Magic.Length + IdLength)..])
            : null;

    /// <summary>Binds a ciphertext to the blob's head and to the encryption context, in whichever order its pairs came.</summary>
    public static byte[] AssociatedData(Guid key, IReadOnlyDictionary<string, string> context)
    {
        var writer = Head(key).U32((uint)context.Count);
        var pairs = context.Select(pair => (Name: Encoding.UTF8.GetBytes(pair.Key), Value: Encoding.UTF8.GetBytes(pair.Value)));
        foreach (var (name, value) in pairs.OrderBy(pair => pair.Name, ByBytes))
            writer.Bytes(name).Bytes(value);
        return writer.ToArray();
    }

    public byte[] ToBytes() => Head(Key).Fixed(Ciphertext.Span).ToArray();

    private static WireWriter Head(Guid key) => new WireWriter().Fixed(Magic).Fixed(key.ToByteArray(bigEndian: true));
}
