using System.Text.Json.Nodes;

namespace VaultGrid.Cli.Domains;

/// <summary>Puts a file's key under the newest master key: 100 bytes of its header change, whatever size the file has.</summary>
internal sealed class DomainRewrapFileCommand()
    : LeafCommand(
        "rewrap-file",
        "Put a file's key under the Domain's newest master key; the chunks stay as they are",
        "vaultgrid domain rewrap-file report.pdf.vault"
    )
{
    private readonly Argument<string> _file = Inputs.Argument("FILE", "An encrypted file; the header is changed in place");
    private readonly Option<string?> _domain = Inputs.Optional(
        "--domain ID|FILE",
        DomainInput.Description + " (else the grid's, by the file's header)"
    );

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var path = run.Get(_file);
        if (!File.Exists(path))
            throw CommandEndedException.Usage($"there is no file {path}");
        await using var file = new FileStream(
            path,
            new FileStreamOptions
            {
                Mode = FileMode.Open,
                Access = FileAccess.ReadWrite,
                Share = FileShare.None,
            }
        );
        var header = (await FileHeader.ReadAsync(file, run.Cancellation)).OrEnd(path);
        var domain = await DomainInput.ReadAsync(run, run.Get(_domain) ?? new DomainId(header.Domain).ToString());
        var newest = (await run.Domains.CatchUpAsync(domain, run.Cancellation).OrEnd()).Keys.Current.Version;
        var json = new JsonObject
        {
            ["file"] = path,
            ["domain"] = domain.Keys.Id.ToString(),
            ["from"] = header.MasterVersion,
            ["to"] = newest,
        };
        if (header.MasterVersion == newest)
            return new Report(json).Line($"{path} is under master key {header.MasterVersion}, the newest, already");

        var next = await run.Domains.RewrapAsync(domain, header, run.Cancellation).OrEnd();
        json["to"] = next.MasterVersion;

        // One write within the first block of the file, then to the disk.
        file.Position = 0;
        await file.WriteAsync(next.Bytes, CancellationToken.None);
        file.Flush(flushToDisk: true);
        return new Report(json).Line($"{path}: master key {header.MasterVersion} → {next.MasterVersion}");
    }
}
