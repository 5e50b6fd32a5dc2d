using System.Text.Json.Nodes;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Keys;
using VaultGrid.Client;

namespace VaultGrid.Cli.Domains;

/// <summary>The spelling of <c>key sign</c> for a Domain in earlier versions, with its own output.</summary>
internal sealed class DomainSignCommand : LeafCommand
{
    private const int MessageLimit = 16 * 1024 * 1024;

    private readonly Argument<string> _domain = Inputs.Argument("DOMAIN", DomainInput.Description);
    private readonly Argument<string> _message = Inputs.Argument("FILE", "What is signed ('-': standard input)");
    private readonly Option<string?> _out = Inputs.Optional("--out FILE", "Where the signature goes, in binary");

    public DomainSignCommand(string example)
        : base("sign", "Sign a file with a key-pair Domain: ed25519 the file, all others its SHA-256", example) => Hidden = true;

    protected override async Task<Report> RunAsync(Invocation run)
    {
        if (run.Get(_out) is { } path)
            _ = OutputFiles.Check(path);
        var message = InputFile.Bytes(run.Get(_message), MessageLimit);
        var domain = await DomainInput.ReadAsync(run, run.Get(_domain));
        var kind = domain.Keys.Current.Kind;
        if (kind == MasterKeyKind.Ed25519 && message.Length > DomainParameters.MessageLimit)
            throw CommandEndedException.Refused(
                new Refusal(RefusalCode.InputTooLarge, $"ed25519 signs the message itself: at most {DomainParameters.MessageLimit} bytes")
            );
        var answer = await run.Domains.SignAsync(domain, 0, DomainInput.Digest(kind, message), run.Cancellation).OrEnd();
        var master = domain.Keys.Master(answer.Master).OrEnd();
        var signature = SignatureVerifier.Verify(master, message, answer.Result ?? default).OrEnd().Signed.Parts[0].ToBytes();
        if (run.Get(_out) is { } target)
            new OutputFiles().Add(target, signature).Write();
        var json = new JsonObject
        {
            ["domain"] = domain.Keys.Id.ToString(),
            ["kind"] = MasterKeyKinds.Name(kind),
            ["version"] = answer.Master,
            ["node"] = answer.Node.ToString(),
            ["signature"] = Hex.Encode(signature),
        };
        return new Report(json)
            .Field("signature", Hex.Encode(signature))
            .Field("key", $"{MasterKeyKinds.Name(kind)} version {answer.Master}")
            .Field("signed by", $"node {answer.Node}");
    }
}
