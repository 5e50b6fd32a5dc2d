using VaultGrid.Crypto.Groups;

namespace VaultGrid.Protocols.Frost;

/// <summary>A suite's signature by whoever has the whole secret. Libraries of Ed25519 want a seed, which a shared key never had.</summary>
public static class SoleSigner
{
    /// <summary>R ‖ z with z = r + c·x: prime_order_sign of RFC 9591. Not for BIP-340, which <see cref="SchnorrKeyPair"/> signs.</summary>
    public static byte[] Sign(FrostSuite suite, SecretScalar secret, ReadOnlySpan<byte> message)
    {
        ArgumentNullException.ThrowIfNull(suite);
        ArgumentNullException.ThrowIfNull(secret);
        suite.Group.Require(secret.Group);
        if (suite.EvenY)
            throw new ArgumentException("This suite negates keys and nonces of odd y.", nameof(suite));

        // The nonce depends on the message too: a machine that was just started from an image may repeat its random bytes.
        using var nonce = HedgedScalars.Draw("sole-nonce", secret, suite.H4(message), SystemRandom.Generator);
        var commitment = nonce.TimesGenerator();
        using var product = secret.Multiply(suite.Challenge(commitment, secret.TimesGenerator(), message));
        using var response = nonce.Add(product);
        return suite.EncodeSignature(commitment, response.Reveal());
    }
}
