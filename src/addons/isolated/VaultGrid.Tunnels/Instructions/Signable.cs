using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Tunnels;

/// <summary>What an account of a user's key is to sign: the subjects of every other key, with their bytes.</summary>
/// <param name="Algorithm">How.</param>
/// <param name="Path">The account.</param>
/// <param name="Content">Unsigned transaction, typed data, PSBT, message or digest.</param>
/// <param name="Account">For Bitcoin's documents the account's extended public key, by which change is known.</param>
/// <param name="Tweak">For <see cref="SigningAlgorithm.Taproot"/>.</param>
public sealed record Signable(
    SigningAlgorithm Algorithm,
    DerivationPath Path,
    byte[] Content,
    ExtendedPublicKey? Account = null,
    TaprootTweak? Tweak = null
) : IWired<Signable>
{
    /// <summary>The most signatures that one takes.</summary>
    public const int PartLimit = 256;

    /// <summary>True where nobody can read what its signature does.</summary>
    public bool IsRaw => Algorithm != SigningAlgorithm.EthereumTransaction && !SigningSubject.Document.IsFor(Algorithm);

    private SigningSubject Subject =>
        Algorithm == SigningAlgorithm.EcdsaSecp256k1 ? new SigningSubject.Digest(new Hash256(Content))
        : IsRaw ? new SigningSubject.Message(Algorithm, Content, Tweak)
        : new SigningSubject.Document(Algorithm, Hash256.Sha256(Content), Account);

    public static Signable Of(EthereumTransaction transaction, DerivationPath path) =>
        new(SigningAlgorithm.EthereumTransaction, path, transaction.EncodeUnsigned());

    public static Signable Read(ref WireReader reader)
    {
        var read = new Signable(reader.Algorithm(), reader.Path(), reader.Bytes(Envelope.ContentLimit).ToArray());
        if (reader.Flag())
            read = read with { Account = reader.Valid(ExtendedPublicKey.FromBytes(reader.Bytes(78))) };
        if (!reader.Flag())
            return read;
        return TaprootTweak.TryParse(reader.Text(66), out var tweak) ? read with { Tweak = tweak } : reader.Unknown<Signable>("a tweak");
    }

    public void Write(WireWriter writer)
    {
        writer.Text(Algorithm.Name()).Path(Path).Bytes(Content).Flag(Account is not null);
        if (Account is not null)
            writer.Bytes(Account.ToBytes());
        writer.Flag(Tweak is not null);
        if (Tweak is { } tweak)
            writer.Text(tweak.ToString());
    }

    /// <summary>What its signature lets happen: device and node ask the same decoders.</summary>
    public Outcome<SigningReading> Explain(TokenBook? tokens = null)
    {
        if (
            SigningSubject.Document.HasAccount(Algorithm) != Account is not null
            || Algorithm == SigningAlgorithm.Taproot != Tweak is not null
        )
            return new Refusal(
                RefusalCode.RequestMalformed,
                "Bitcoin's documents come with their account, taproot's messages with a tweak, and nothing else with either"
            );
        if (Algorithm is SigningAlgorithm.EcdsaSecp256k1 or SigningAlgorithm.Taproot && Content.Length != Hash256.Length)
            return new Refusal(RefusalCode.RequestMalformed, $"a digest has {Hash256.Length} bytes, not {Content.Length}");
        return SigningReader
            .Read(Subject, Path, Content, tokens ?? TokenBook.BuiltIn)
            .Then<SigningReading>(reading =>
                reading.Parts.Length <= PartLimit
                    ? reading
                    : new Refusal(RefusalCode.InputTooLarge, $"an isolated node signs at most {PartLimit} inputs at a time")
            );
    }

    /// <summary>Subject and path in a request that is addressed to nobody, for code that shows or assembles what requests sign.</summary>
    public SignRequest AsRequest() =>
        new()
        {
            Subject = Subject,
            Path = Path,
            Id = default,
            Cluster = default,
            Key = default,
            Policy = default,
            Revocations = 0,
            Expires = default,
            Purpose = "",
        };
}
