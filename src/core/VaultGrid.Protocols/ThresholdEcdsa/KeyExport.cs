using System.Security.Cryptography;
using VaultGrid.Crypto.Groups;
using VaultGrid.Protocols.Sessions;

namespace VaultGrid.Protocols.ThresholdEcdsa;

/// <summary>
/// Brings a dealt key together at the last of t participants (SPEC.md, "Export"): the first round of a signature, under a name of its
/// own, and no other round. The caller verifies that the export is approved, and signs and seals what travels.
/// </summary>
public sealed class KeyExport
{
    /// <summary>The name in session headers. Its version is that of <see cref="ThresholdEcdsaProtocol"/>.</summary>
    public const string Name = "threshold-ecdsa-export";

    private readonly SigningSession _session;

    private KeyExport(SigningSession session) => _session = session;

    /// <summary>The length of what travels between participants, in bytes.</summary>
    public int MessageLength => 2 * _session.Share.Paillier.CiphertextLength;

    /// <summary>One participant's part. It owns nothing.</summary>
    /// <param name="share">This cluster's part of the key.</param>
    /// <param name="header">The session, of protocol <see cref="Name"/>.</param>
    /// <param name="place">This enclave's place among the participants, from 0.</param>
    /// <param name="noise">The stock of noise of the share's P.</param>
    /// <returns>The part; refused for another protocol, or participants that aren't of t different clusters of the key.</returns>
    public static Outcome<KeyExport> Of(ThresholdShare share, SessionHeader header, int place, PaillierNoisePool noise) =>
        SigningSession.Of(share, header, place, noise, Name).Then<KeyExport>(session => new KeyExport(session));

    /// <summary>getAB of every participant but the last. Any holder of P can decrypt the result.</summary>
    /// <param name="before">The message of the participant before; not read by the first.</param>
    /// <param name="random">A cryptographic generator.</param>
    /// <returns>The message for the next participant; <c>session.mismatch</c>.</returns>
    public Outcome<byte[]> Contribute(ReadOnlySpan<byte> before, RandomNumberGenerator random)
    {
        if (_session.IsLast)
            throw new InvalidOperationException("The last participant sends nothing.");
        using var x = _session.KeyFactor();
        using var z = _session.DrawNonce(x, random);
        if (_session.IsFirst)
            return CiphertextPair.First(_session, z, x, random).ToBody();
        return CiphertextPair.Of(_session, before) is { } pair ? pair.Next(_session, z, x, random).ToBody() : Unfit();
    }

    /// <summary>The last participant's x = b·x_t/a, checked against the public key.</summary>
    /// <param name="before">The message of the participant before.</param>
    /// <returns>The private key, which the caller disposes of; <c>session.mismatch</c>.</returns>
    public Outcome<SecretScalar> Recover(ReadOnlySpan<byte> before)
    {
        if (CiphertextPair.Of(_session, before) is not { } pair)
            return Unfit();
        var (decryptedA, decryptedB) = pair.Decrypt(_session);
        using var a = decryptedA.Refusal is null ? decryptedA.Value : null;
        using var b = decryptedB.Refusal is null ? decryptedB.Value : null;
        if (a is null || b is null)
            return Unfit();

        using var own = _session.KeyFactor();
        using var masked = b.Multiply(own);
        using var inverse = a.Invert();
        var key = masked.Multiply(inverse);
        if (key.TimesGenerator().Equals(_session.PublicKey))
            return key;
        key.Dispose();
        return Unfit();
    }

    private Refusal Unfit() =>
        new(RefusalCode.SessionMismatch, $"the ciphertexts from {_session.Header.Participants[_session.Place - 1]} don't fit the key");
}
