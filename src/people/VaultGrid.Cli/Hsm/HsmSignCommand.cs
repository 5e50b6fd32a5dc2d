using VaultGrid.Cli.Files;
using VaultGrid.Cli.Requests;

namespace VaultGrid.Cli.Hsm;

/// <summary>The spelling of <c>key sign</c> for a shared key in earlier versions, with its own output.</summary>
internal sealed class HsmSignCommand()
    : LeafCommand(
        "sign",
        "Have a message signed, where the key's policy permits your certificate",
        "vaultgrid hsm sign vault --scheme taproot --message-hex 0x00… --tweak key"
    )
{
    private readonly SharedKeyInput _key = new();
    private readonly MessageInput _message = new();
    private readonly Option<DerivationPath?> _path = Inputs.Path("Path of the account that signs [default: m, the key itself]");
    private readonly Option<string?> _tweak = TweakOption.Option();
    private readonly Option<string?> _out = Inputs.Optional("--out FILE", "Where the signature goes, as bare bytes");

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var message = _message.Read(run);
        if (run.Get(_out) is { } path)
            _ = OutputFiles.Check(path);
        var (key, caller) = await _key.VerifyAsync(run);
        var subject = MessageInput.Subject(key, message, run.Get(_tweak));
        var asked = new SignParameters(subject, run.Get(_path) ?? DerivationPath.Master);
        var signed = key.VerifyAnswer(asked, await caller.SignAsync(key, asked, run.Cancellation).OrEnd()).OrEnd();
        if (run.Get(_out) is { } file)
            new OutputFiles().Add(file, signed.Signed.Parts[0].Signature.Span).Write();
        return SignatureText.Report(run, signed);
    }
}
