using VaultGrid.Model.Effects;

namespace VaultGrid.Tunnels;

/// <summary>One of the signatures that a key in shares makes for a subject: the only one, or that of an input of a PSBT.</summary>
public sealed record FrostPart(DerivationPath Path, byte[] Message, TaprootTweak? Tweak)
{
    public static Outcome<FrostPart[]> Of(KeyView key, Signable subject, SigningReading reading)
    {
        if (key.IsSharedEcdsa())
            return Unsigned("with ECDSA");
        if (subject.Algorithm == key.Algorithm)
            return new[] { new FrostPart(subject.Path, subject.Content, subject.Tweak) };
        if (key.Algorithm != SigningAlgorithm.Taproot)
            return Unsigned("messages with ed25519");
        return subject.Account is not null && reading.Parts.All(part => part.Tweak is not null)
            ? reading.Parts.Select(part => new FrostPart(part.Path, part.Digest.ToArray(), part.Tweak)).ToArray()
            : Unsigned("for Bitcoin's taproot accounts, such as m/86/0/0");

        Refusal Unsigned(string what) => new(RefusalCode.PolicyAlgorithm, $"'{key.Name}' is a key in shares: it signs only {what}");
    }
}
