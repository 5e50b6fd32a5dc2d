using System.Text.Json.Nodes;
using VaultGrid.Cli.Files;

namespace VaultGrid.Cli.Hsm;

/// <summary>Checks a signature on this machine alone.</summary>
internal sealed class HsmValsignCommand()
    : LeafCommand(
        "valsign",
        "Check a signature, without a grid",
        "vaultgrid hsm valsign --scheme ed25519 --public-key 0x… --message hello --signature 0x…"
    )
{
    private readonly Option<string?> _scheme = SchemeOption.Option(required: true);
    private readonly Option<string> _publicKey = Inputs.Required("--public-key 0x…", "The public key, as 0x hex");
    private readonly Option<string?> _signature = Inputs.Optional("--signature 0x…", "The signature, as 0x hex");
    private readonly Option<string?> _signatureFile = Inputs.Optional("--signature-file FILE", "The signature, a file of bare bytes");
    private readonly MessageInput _message = new();

    protected override Task<Report> RunAsync(Invocation run)
    {
        var kind = SchemeOption.Read(run.Get(_scheme))!.Value;
        if (kind.Algorithm() is not { } algorithm)
            throw CommandEndedException.Usage("a symmetric key signs nothing");
        if (kind == KeyKind.Ecdsa)
            throw CommandEndedException.Usage("an ecdsa key signs no raw messages", "check its signatures with the chain's own tools");
        if (!WrittenHex.TryRead(run.Get(_publicKey), out var publicKey))
            throw CommandEndedException.Usage("--public-key is 0x and pairs of hex digits");
        var signature = (run.Get(_signature), run.Get(_signatureFile)) switch
        {
            ({ } hex, null) => WrittenHex.TryRead(hex, out var bytes)
                ? bytes
                : throw CommandEndedException.Usage("--signature is 0x and pairs of hex digits"),
            (null, { } file) => InputFile.Bytes(file),
            _ => throw CommandEndedException.Usage("give the signature once: --signature or --signature-file"),
        };
        var valid = MessageSignatures.Verify(algorithm, publicKey, MessageInput.Signed(algorithm, _message.Read(run)), signature);
        return Task.FromResult(
            new Report(new JsonObject { ["valid"] = valid, ["algorithm"] = algorithm.Name() })
            {
                Exit = valid ? ExitCode.Done : ExitCode.Refused,
            }.Line(valid ? "valid: this key signed this message" : "not valid: this key did not sign this message")
        );
    }
}
