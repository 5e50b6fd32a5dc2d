using System.Buffers.Binary;
using System.Security.Cryptography;
using VaultGrid.Model.Wire;
using VaultGrid.Protocols.Dise;

namespace VaultGrid.Client.Secrets;

/// <summary>The long forms of <see cref="DiseFile"/>, from behind the byte that names the form.</summary>
internal sealed class DiseEnvelopes(SharedKeyCaller caller, VerifiedKey key, Stream output, CancellationToken cancellation)
{
    private static Refusal Replaced => new(RefusalCode.FileTampered, "the file's content is not the one that was encrypted");

    /// <summary>Writes form 3: the payload under a fresh file key, its seal under DiSE, and the length of that.</summary>
    public async Task<Outcome<IReadOnlyList<Blame>>> WriteAsync(Stream plaintext)
    {
        using var fileKey = SecretBytes.Random(FileKeyWrap.KeyLength);
        using var sha = SHA256.Create();
        var hashing = new CryptoStream(output, sha, CryptoStreamMode.Write, leaveOpen: true);
        await using (hashing.ConfigureAwait(false))
        {
            var header = HeaderOf(FileHeader.NewStreamPart());
            await FileEncryption.EncryptAsync(fileKey, header, plaintext, hashing, cancellationToken: cancellation).ConfigureAwait(false);
        }

        using var seal = DiseSeal.Of(new Hash256(sha.Hash), fileKey);
        if (!(await caller.EncryptAsync(key, seal, cancellation).ConfigureAwait(false)).Is(out var encrypted, out var refusal))
            return refusal;
        var end = new WireWriter().Fixed(encrypted.Value).U32((uint)encrypted.Value.Length);
        await output.WriteAsync(end.ToArray(), cancellation).ConfigureAwait(false);
        return Outcomes.Of(encrypted.Blamed);
    }

    /// <summary>Reads form 3 twice, so that nothing of another payload is written. What can't seek is copied to a file first.</summary>
    public async Task<Outcome<IReadOnlyList<Blame>>> ReadAsync(Stream ciphertext)
    {
        if (ciphertext.CanSeek)
            return await ReadTwiceAsync(ciphertext).ConfigureAwait(false);
        var copy = File.Create(Path.GetTempFileName(), bufferSize: 0, FileOptions.DeleteOnClose);
        await using (copy.ConfigureAwait(false))
        {
            await ciphertext.CopyToAsync(copy, cancellation).ConfigureAwait(false);
            copy.Position = 0;
            return await ReadTwiceAsync(copy).ConfigureAwait(false);
        }
    }

    /// <summary>Decrypts a payload under its file key, which is all that form 2 has under DiSE.</summary>
    public async Task<Refusal?> OpenAsync(SecretBytes fileKey, Stream payload)
    {
        if (fileKey.Length != FileKeyWrap.KeyLength)
            return DiseFile.Malformed;
        if (!(await FileHeader.ReadAsync(payload, cancellation).ConfigureAwait(false)).Is(out var header, out var refusal))
            return refusal;

        // The header's other fields belong to Domains: here they have one value.
        if (!PublicBytes.Equal(header.Bytes.Span, HeaderOf(header.StreamPart.Span).Bytes.Span))
            return DiseFile.Malformed;
        return (
            await FileEncryption.DecryptAsync(fileKey, header, payload, output, cancellationToken: cancellation).ConfigureAwait(false)
        ).Refusal;
    }

    private static FileHeader HeaderOf(ReadOnlySpan<byte> streamPart) =>
        FileHeader.Create(streamPart, Guid.Empty, 1, new byte[FileKeyWrap.Length]).Value;

    private async Task<Outcome<IReadOnlyList<Blame>>> ReadTwiceAsync(Stream ciphertext)
    {
        var start = ciphertext.Position;
        if (await ReadSealAsync(ciphertext).ConfigureAwait(false) is not { } encrypted)
            return new Refusal(RefusalCode.FileTruncated, "the file was cut, or its end was changed");
        if (!(await caller.DecryptAsync(key, encrypted, cancellation).ConfigureAwait(false)).Is(out var opened, out var refusal))
            return refusal;
        using var seal = opened.Value;

        var length = ciphertext.Length - sizeof(uint) - encrypted.Length - start;
        ciphertext.Position = start;
        using var first = new HashedSection(ciphertext, length);
        await first.CopyToAsync(Stream.Null, cancellation).ConfigureAwait(false);
        using var fileKey = DiseSeal.Open(seal, first.Hash);
        if (fileKey is null)
            return Replaced;

        ciphertext.Position = start;
        using var second = new HashedSection(ciphertext, length);
        if (await OpenAsync(fileKey, second).ConfigureAwait(false) is { } unopened)
            return unopened;
        return second.Hash == first.Hash ? Outcomes.Of(opened.Blamed) : Replaced;
    }

    // Null where the file ends with none.
    private async Task<byte[]?> ReadSealAsync(Stream ciphertext)
    {
        var room = ciphertext.Length - ciphertext.Position - sizeof(uint);
        if (room < 0)
            return null;
        var end = new byte[sizeof(uint)];
        ciphertext.Seek(-end.Length, SeekOrigin.End);
        await ciphertext.ReadExactlyAsync(end, cancellation).ConfigureAwait(false);
        var length = BinaryPrimitives.ReadUInt32BigEndian(end);
        if (length > Math.Min(room, DiseFile.CiphertextLimit))
            return null;

        var encrypted = new byte[length];
        ciphertext.Seek(-end.Length - length, SeekOrigin.End);
        await ciphertext.ReadExactlyAsync(encrypted, cancellation).ConfigureAwait(false);
        return DiseCiphertext.Parse(encrypted).Refusal is null ? encrypted : null;
    }
}
