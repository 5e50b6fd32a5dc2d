namespace VaultGrid.Enclave;

/// <summary>
/// Carries a ceremony's secrets between members. The sender signs the secret's hash, and seals secret and signature to the receiver's
/// session key, whose name precedes the box. The signature can't be forged, so a bad share is attributable to its dealer.
/// </summary>
internal static class CeremonyMail
{
    /// <summary>Bytes of a share.</summary>
    public const int SecretLength = 32;

    /// <summary>Signs and seals, behind a <see cref="LetterCover"/> if there is one.</summary>
    public static CeremonyMessage Pack(
        Hash256 ceremony,
        CeremonyMessageKind kind,
        byte from,
        byte to,
        CeremonyDirectory.Member receiver,
        SecretBytes secret,
        IDeviceKey device,
        ReadOnlySpan<byte> cover = default
    )
    {
        var signature = device.Sign(Statement(ceremony, kind, from, to, secret));
        using var letter = new SecretBuffer(secret.Length + signature.Length);
        letter.Write(secret);
        letter.Write(signature);
        using var plaintext = letter.ToSecret();
        var data = AdditionalData(ceremony, kind, from, to, cover);
        return new CeremonyMessage(
            kind,
            from,
            to,
            new WireWriter()
                .Fixed(cover)
                .Hash(receiver.SessionKeyName)
                .Fixed(SealedBox.Seal(receiver.SessionKey, data, data, plaintext))
                .ToArray()
        );
    }

    /// <summary>
    /// Opens and verifies; null for whatever the sender has not signed for this receiver, or was sealed to a key that is lost.
    /// </summary>
    /// <param name="ceremony">The ceremony.</param>
    /// <param name="message">What came.</param>
    /// <param name="directory">Verifies.</param>
    /// <param name="keys">Opens.</param>
    /// <param name="take">
    /// Called before the signature is checked, and only borrows the secret. If it returns true, the caller has accepted the secret without
    /// a signature, and this method returns null.
    /// </param>
    /// <param name="length">The secret's length, in bytes.</param>
    public static SecretBytes? Open(
        Hash256 ceremony,
        CeremonyMessage message,
        CeremonyDirectory directory,
        SessionKeys keys,
        Func<SecretBytes, bool>? take = null,
        int length = SecretLength
    )
    {
        var cover = message.Body.Span[..LetterCover.Read(message.Body.Span).Length];
        var body = message.Body.Span[cover.Length..];
        if (body.Length <= Hash256.Length || keys.Find(new Hash256(body[..Hash256.Length])) is not { } own || !own.TryHold(out var held))
            return null;
        using (held)
        {
            var data = AdditionalData(ceremony, message.Kind, message.From, message.To, cover);
            if (!SealedBox.Open(held.Value, data, data, body[Hash256.Length..]).Is(out var letter, out _))
                return null;
            using (letter)
            {
                if (letter.Length <= length)
                    return null;
                var secret = letter.Slice(0, length);
                if (
                    take?.Invoke(secret) != true
                    && directory.Verify(
                        message.From,
                        Statement(ceremony, message.Kind, message.From, message.To, secret),
                        letter.Span[length..]
                    )
                )
                    return secret;
                secret.Dispose();
                return null;
            }
        }
    }

    private static byte[] Statement(Hash256 ceremony, CeremonyMessageKind kind, byte from, byte to, SecretBytes secret) =>
        Tagged.Statement(
            "ceremony-secret",
            new WireWriter().Hash(ceremony).U8((byte)kind).U8(from).U8(to).Hash(Hash256.Sha256(secret.Span)).Written
        );

    private static byte[] AdditionalData(Hash256 ceremony, CeremonyMessageKind kind, byte from, byte to, ReadOnlySpan<byte> cover) =>
        Tagged.Statement("ceremony-letter", new WireWriter().Hash(ceremony).U8((byte)kind).U8(from).U8(to).Fixed(cover).Written);
}
