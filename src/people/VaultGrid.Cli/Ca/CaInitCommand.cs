using System.Text.Json.Nodes;
using VaultGrid.Ceremony.Authorities;
using VaultGrid.Ceremony.Keys;
using VaultGrid.Cli.Files;

namespace VaultGrid.Cli.Ca;

internal sealed class CaInitCommand()
    : LeafCommand(
        "init",
        "Make the Root, Admin, Operator, Relay, Device and Cluster CAs, each with a first revocation list",
        "vaultgrid ca init ca --clusters 3 --passphrase-file ca.pass"
    )
{
    private readonly Argument<string> _directory = CaDirectory.Argument();
    private readonly Option<int> _clusters = Inputs.Optional("--clusters", "How many clusters get a CA, numbered from 1", 1);
    private readonly Option<string> _organization = Inputs.Optional("--organization", "Name in the certificates", "VaultGrid");
    private readonly Option<string> _kind = CaDirectory.KeyKind();
    private readonly Option<string[]> _keys = TokenKeyOptions.Several();
    private readonly Option<bool> _fast = CaDirectory.UnsafeFast();
    private readonly Option<bool> _unqualified = Inputs.Flag(
        "--unqualified-uris",
        "Write URIs in the form that version 0.1.0 reads, until 'ca upgrade'"
    );
    private readonly ListLifetimeOptions _lifetimes = new();

    protected override Task<Report> RunAsync(Invocation run)
    {
        var count = run.Get(_clusters);
        if (count is < 1 or > 1000)
            throw CommandEndedException.Usage("--clusters lies between 1 and 1000");
        var directory = OutputFiles.Check(run.Get(_directory));
        var clusters = Enumerable.Range(1, count).Select(number => new ClusterId((uint)number)).ToList();
        var names = TokenKeyOptions.Names(clusters);
        var options = _lifetimes.Read(run) with
        {
            Organization = run.Get(_organization) is { Length: > 0 } organization
                ? organization
                : throw CommandEndedException.Usage("--organization is empty"),
            KeyKind = CaDirectory.ParseKind(run.Get(_kind)),
            TokenKeys = TokenKeyOptions.Read(run.Get(_keys), names),
            AskForPin = run.TypedPins.Ask,
            QualifiesUris = !run.Get(_unqualified),
            Protection = run.Get(_fast) ? KeyProtection.UnsafeFast : KeyProtection.Standard,
        };
        using var passphrase =
            options.TokenKeys.Count == names.Count
                ? SecretBytes.Take([])
                : PassphraseSource.ReadNew(CaDirectory.PassphraseFile(run), "the CA");
        using var authorities = GridAuthorities.Create(directory, clusters, options, passphrase, run.Time).OrEnd();

        var report = new Report(
            new JsonObject
            {
                ["directory"] = directory,
                ["root"] = Hex.Encode(authorities.Root.Thumbprint.Span),
                ["authorities"] = new JsonArray([.. authorities.Authorities.Select(ca => (JsonNode)ca.Identity.Uri)]),
            }
        );
        return Task.FromResult(
            report
                .Line($"made {authorities.Authorities.Count} CAs in {directory}")
                .Field("root, SHA-256", Hex.Encode(authorities.Root.Thumbprint.Span))
                .Line("compare this fingerprint on every machine that is to trust the grid")
        );
    }
}
