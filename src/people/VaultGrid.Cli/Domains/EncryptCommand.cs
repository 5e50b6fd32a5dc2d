using System.Text.Json.Nodes;
using VaultGrid.Cli.Files;

namespace VaultGrid.Cli.Domains;

/// <summary>Encrypts a file here under a key that is drawn here; an HSM wraps that key for the Domain.</summary>
internal sealed class EncryptCommand()
    : LeafCommand(
        "encrypt",
        "Encrypt a file of any size for a Domain",
        "vaultgrid encrypt --domain d.json report.pdf report.pdf.vault\ntar c folder | vaultgrid encrypt --domain 7d9b1c4e-… - - > folder.tar.vault"
    )
{
    private readonly Option<string> _domain = Inputs.Required("--domain ID|FILE", DomainInput.Description);
    private readonly Argument<string> _input = Inputs.Argument("IN", "The file ('-': standard input)");
    private readonly Argument<string> _output = Inputs.Argument("OUT", "Where the encrypted file goes ('-': standard output)");

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var (inPath, outPath) = (run.Get(_input), run.Get(_output));
        _ = OutputFiles.Check(outPath);
        await using var input = InputFile.Open(inPath);
        var domain = await DomainInput.ReadAsync(run, run.Get(_domain));
        var current = domain.Keys.Current;
        if (current.Kind != MasterKeyKind.Aes256)
            throw CommandEndedException.Refused(
                new Refusal(RefusalCode.DomainUse, "files are encrypted for Domains of kind aes-256; this one has a key pair")
            );

        using var fileKey = SecretBytes.Random(FileKeyWrap.KeyLength);
        var header = await run.Domains.WrapAsync(domain, FileHeader.NewStreamPart(), fileKey, run.Cancellation).OrEnd();
        using var progress = new ProgressLine("encrypting", input.CanSeek ? input.Length : null, run.Screen.ShowsProgress);
        await using var output = OutputData.Open(outPath);
        await FileEncryption.EncryptAsync(fileKey, header, input, output.Stream, progress, run.Cancellation);
        await output.CommitAsync(run.Cancellation);
        progress.Dispose();
        return FileReport.Of(
            run,
            outPath,
            new JsonObject
            {
                ["domain"] = domain.Keys.Id.ToString(),
                ["masterVersion"] = header.MasterVersion,
                ["bytes"] = progress.Done,
            },
            $"encrypted {progress.Done} bytes for Domain {domain.Keys.Id}"
        );
    }
}
