using System.Text;
using VaultGrid.Cli.Files;
using VaultGrid.Client.Secrets;

namespace VaultGrid.Cli.Hsm;

/// <summary>A message to be signed or checked: as text, as hex, or a file.</summary>
internal sealed class MessageInput : OptionGroup
{
    private const int FileLimit = 16 * 1024 * 1024;

    private readonly Option<string?> _text = Inputs.Optional("--message TEXT", "The message, as text (UTF-8)");
    private readonly Option<string?> _hex = Inputs.Optional(
        "--message-hex 0x…",
        "The message, as 0x hex; for a Taproot spend the signature hash of BIP-341"
    );
    private readonly Option<string?> _file = Inputs.Optional("--in FILE", "The file that is the message");

    /// <summary>The message, of any size that is worth hashing here.</summary>
    public byte[] ReadAny(Invocation run) =>
        (run.Get(_text), run.Get(_hex), run.Get(_file)) switch
        {
            ({ } text, null, null) => Encoding.UTF8.GetBytes(text),
            (null, { } hex, null) => WrittenHex.TryRead(hex, out var decoded)
                ? decoded
                : throw CommandEndedException.Usage("--message-hex is 0x and pairs of hex digits"),
            (null, null, { } file) => InputFile.Bytes(file, FileLimit),
            _ => throw CommandEndedException.Usage("give the message once: --message, --message-hex or --in"),
        };

    /// <summary>The message, of a size that fits into a request or call.</summary>
    public byte[] Read(Invocation run)
    {
        var bytes = ReadAny(run);
        return bytes.Length <= SigningSubject.Message.Limit
            ? bytes
            : throw CommandEndedException.Usage(
                $"a message has at most {SigningSubject.Message.Limit} bytes",
                "sign the hash of a larger one"
            );
    }

    /// <summary>The message as a key signs it.</summary>
    public static SigningSubject.Message Subject(VerifiedKey key, byte[] message, string? tweak) =>
        key.Birth.Kind.Algorithm() switch
        {
            null => throw CommandEndedException.Refused(
                new Refusal(RefusalCode.InputUnsupported, $"'{key.Birth.KeyId}' is a symmetric key: it signs nothing")
            ),
            SigningAlgorithm.EcdsaSecp256k1 => throw CommandEndedException.Usage(
                $"'{key.Birth.KeyId}' is an ecdsa key: it signs no raw messages",
                $"sign transactions, PSBTs and digests with 'vaultgrid key sign {key.Birth.KeyId}'"
            ),
            { } algorithm => new SigningSubject.Message(algorithm, Signed(algorithm, message), TweakOption.Read(tweak, algorithm)),
        };

    /// <summary>The bytes that holders sign for a message: its SHA-256 for ECDSA, which doesn't hash by itself.</summary>
    public static byte[] Signed(SigningAlgorithm algorithm, byte[] message) =>
        algorithm == SigningAlgorithm.EcdsaP256 ? Hash256.Sha256(message).ToArray() : message;
}
