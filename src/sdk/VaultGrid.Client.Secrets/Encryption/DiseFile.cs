using System.Buffers.Binary;
using System.Security.Cryptography;
using VaultGrid.Model.Wire;
using VaultGrid.Protocols.Dise;

namespace VaultGrid.Client.Secrets;

/// <summary>
/// Byte strings of any length under a DiSE key. Short ones are encrypted directly; longer ones in constant memory, under a fresh file key
/// that DiSE encrypts together with their hash. Format: docs/reference/formats.md.
/// </summary>
public static class DiseFile
{
    /// <summary>The longest message that is encrypted directly, in bytes.</summary>
    public const int Direct = 16 * 1024;

    internal const int CiphertextLimit = DiseCiphertext.MaximumMessage + 1024;

    // The second is only read: nothing binds its payload.
    private const byte DirectForm = 1,
        UnboundForm = 2,
        SealedForm = 3;

    internal static Refusal Malformed => new(RefusalCode.InputMalformed, "this was not encrypted under a shared key, or was cut");

    private static ReadOnlySpan<byte> Magic => "VaultGrid/dise/1"u8;

    /// <summary>
    /// Encrypts a stream from where it stands to its end. The holders are asked last: after a refusal, discard the output.
    /// </summary>
    /// <returns>Who was no help, or what refused.</returns>
    public static async Task<Outcome<IReadOnlyList<Blame>>> EncryptAsync(
        SharedKeyCaller caller,
        VerifiedKey key,
        Stream plaintext,
        Stream output,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(caller);
        ArgumentNullException.ThrowIfNull(plaintext);
        ArgumentNullException.ThrowIfNull(output);
        var first = new byte[Direct + 1];
        try
        {
            var length = await plaintext
                .ReadAtLeastAsync(first, first.Length, throwOnEndOfStream: false, cancellationToken)
                .ConfigureAwait(false);

            // Encrypted directly, a message of a file key's length could be given a payload and passed off as the second form.
            if (length is > Direct or FileKeyWrap.KeyLength || DiseSeal.LooksLikeOne(first.AsSpan(0, length)))
            {
                await output.WriteAsync(Head(SealedForm).ToArray(), cancellationToken).ConfigureAwait(false);
                using var whole = new PrefixedStream(first.AsMemory(0, length), plaintext);
                return await new DiseEnvelopes(caller, key, output, cancellationToken).WriteAsync(whole).ConfigureAwait(false);
            }

            using var message = SecretBytes.Take(first.AsSpan(0, length));
            if (!(await caller.EncryptAsync(key, message, cancellationToken).ConfigureAwait(false)).Is(out var encrypted, out var refusal))
                return refusal;
            await output.WriteAsync(Head(DirectForm).Bytes(encrypted.Value).ToArray(), cancellationToken).ConfigureAwait(false);
            return Outcomes.Of(encrypted.Blamed);
        }
        finally
        {
            CryptographicOperations.ZeroMemory(first);
        }
    }

    /// <summary>
    /// Decrypts what <see cref="EncryptAsync"/> wrote. After a refusal throw away what was written. A long ciphertext that can't seek is
    /// copied to a temporary file.
    /// </summary>
    /// <returns>Who was no help; <c>input.malformed</c>, <c>file.*</c> for what was changed.</returns>
    public static async Task<Outcome<IReadOnlyList<Blame>>> DecryptAsync(
        SharedKeyCaller caller,
        VerifiedKey key,
        Stream ciphertext,
        Stream output,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(caller);
        ArgumentNullException.ThrowIfNull(ciphertext);
        ArgumentNullException.ThrowIfNull(output);
        if (await TakeAsync(Magic.Length + 1).ConfigureAwait(false) is not [.. var magic, var form] || !PublicBytes.Equal(magic, Magic))
            return Malformed;
        var envelopes = new DiseEnvelopes(caller, key, output, cancellationToken);
        if (form == SealedForm)
            return await envelopes.ReadAsync(ciphertext).ConfigureAwait(false);
        if (
            form is not (DirectForm or UnboundForm)
            || await TakeAsync(sizeof(uint)).ConfigureAwait(false) is not { } prefix
            || BinaryPrimitives.ReadUInt32BigEndian(prefix) is not (<= CiphertextLimit and var length)
            || await TakeAsync((int)length).ConfigureAwait(false) is not { } encrypted
        )
            return Malformed;

        if (!(await caller.DecryptAsync(key, encrypted, cancellationToken).ConfigureAwait(false)).Is(out var opened, out var refusal))
            return refusal;
        using var message = opened.Value;
        refusal =
            form == UnboundForm ? await envelopes.OpenAsync(message, ciphertext).ConfigureAwait(false)
            : await TakeAsync(1).ConfigureAwait(false) is null ? await WriteAsync(message, output, cancellationToken).ConfigureAwait(false)
            : Malformed;
        return refusal ?? Outcomes.Of(opened.Blamed);

        // Null where the stream ends before.
        async Task<byte[]?> TakeAsync(int count)
        {
            var bytes = new byte[count];
            var read = await ciphertext.ReadAtLeastAsync(bytes, count, throwOnEndOfStream: false, cancellationToken).ConfigureAwait(false);
            return read == count ? bytes : null;
        }
    }

    private static WireWriter Head(byte form) => new WireWriter().Fixed(Magic).U8(form);

    private static async Task<Refusal?> WriteAsync(SecretBytes message, Stream output, CancellationToken cancellationToken)
    {
        var plain = new byte[message.Length];
        try
        {
            message.CopyTo(plain);
            if (DiseSeal.LooksLikeOne(plain))
                return Malformed;
            await output.WriteAsync(plain, cancellationToken).ConfigureAwait(false);
            return null;
        }
        finally
        {
            CryptographicOperations.ZeroMemory(plain);
        }
    }
}
