using VaultGrid.Model.Wire;

namespace VaultGrid.Model;

/// <summary>
/// An answer that only the caller can open, and only an HSM of the Domain's Trust can have written (docs/reference/formats.md, "Call"). A
/// <see cref="SealedBox"/> gives the first alone: whoever carries a call knows its answer key.
/// </summary>
/// <remarks>
/// The enclave's session key authenticates it. A signature of its D key would cost a TPM a tenth of a second for each call.
/// </remarks>
/// <param name="Statement">The enclave's statement of its session key (<see cref="SessionKeyOffer"/>).</param>
/// <param name="Signature">The D key's signature over it.</param>
/// <param name="Sealed">nonce ‖ ciphertext ‖ tag, under a key that session key and answer key agree on.</param>
public sealed record AuthenticatedAnswer(ReadOnlyMemory<byte> Statement, ReadOnlyMemory<byte> Signature, ReadOnlyMemory<byte> Sealed)
{
    private const int PartLimit = 1024;

    /// <summary>Encrypts a result for <see cref="Sealed"/>.</summary>
    /// <param name="session">The enclave's session key.</param>
    /// <param name="answerKey">The call's answer key.</param>
    /// <param name="body">The call's body, as it was signed.</param>
    /// <param name="master">The version of the master key that was used.</param>
    /// <param name="result">Stays the caller's.</param>
    public static byte[] Seal(P256AgreementKey session, P256PublicKey answerKey, ReadOnlySpan<byte> body, uint master, SecretBytes result)
    {
        ArgumentNullException.ThrowIfNull(session);
        using var key = DeriveKey(session, answerKey, body, master);
        return Aes256Gcm.Seal(key, result, []);
    }

    /// <summary>Checks who wrote an answer, and opens it.</summary>
    /// <param name="answer">The bytes of <see cref="ToBytes"/>.</param>
    /// <param name="answerKey">The call's answer key.</param>
    /// <param name="body">The call's body, as it was signed.</param>
    /// <param name="master">The version of the master key, as the grid reports it.</param>
    /// <param name="trust">The Domain's Trust.</param>
    /// <param name="now">The caller's time.</param>
    /// <returns>The result, or <c>enclave.fault</c>.</returns>
    public static Outcome<SecretBytes> Open(
        ReadOnlySpan<byte> answer,
        P256AgreementKey answerKey,
        ReadOnlySpan<byte> body,
        uint master,
        TrustBody trust,
        DateTimeOffset now
    )
    {
        ArgumentNullException.ThrowIfNull(answerKey);
        ArgumentNullException.ThrowIfNull(trust);
        var reader = new WireReader(answer);
        var parts = new AuthenticatedAnswer(
            reader.Bytes(PartLimit).ToArray(),
            reader.Bytes(PartLimit).ToArray(),
            reader.Bytes(PartLimit).ToArray()
        );
        if (!reader.End("the answer", out var refusal))
            return Forged(refusal.Detail);
        if (!SessionKeyOffer.CheckInAnswer(parts.Statement.Span, parts.Signature.Span, trust, now).Is(out var offer, out refusal))
            return Forged(refusal.Detail);
        using var key = DeriveKey(answerKey, offer.Key, body, master);
        return Aes256Gcm.Open(key, parts.Sealed.Span, []).Is(out var result, out _)
            ? result
            : Forged($"{offer.Node} didn't write it for this call");
    }

    /// <summary>Writes it down: the three parts, each behind its length.</summary>
    public byte[] ToBytes() => new WireWriter().Bytes(Statement.Span).Bytes(Signature.Span).Bytes(Sealed.Span).ToArray();

    private static SecretBytes DeriveKey(P256AgreementKey own, P256PublicKey peer, ReadOnlySpan<byte> body, uint master)
    {
        using var shared = own.Agree(peer);
        var info = Tagged.Statement("domain-answer", new WireWriter().Hash(Hash256.Of("call", body)).U32(master).Written);
        return HkdfSha256.Derive(shared, salt: [], info, Aes256Gcm.KeyLength);
    }

    private static Refusal Forged(string reason) =>
        new(RefusalCode.EnclaveFault, $"the answer is not from a node of the Domain's Trust: {reason}");
}
