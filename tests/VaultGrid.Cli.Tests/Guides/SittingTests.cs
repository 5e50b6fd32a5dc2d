using VaultGrid.Ceremony.Keys;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Guides;
using VaultGrid.Cli.Guides.Steps;
using VaultGrid.Cli.Running;
using VaultGrid.Crypto;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Tests.Guides;

/// <summary>What a sitting remembers spares no comparison once the folder has changed.</summary>
public sealed class SittingTests : IAsyncLifetime
{
    private const string Description = """
        { "name": "Acme", "address": "https://localhost:8443", "deployment": "rehearsal", "hosts": { "a": { "nodes": ["1/1"] } },
          "administrators": ["Ann", "Bob", "Cy"], "quorum": 2, "custody": "shared", "rules": ["permit transfer"],
          "chains": { "local": { "chainId": 31337, "nodes": [{ "url": "http://127.0.0.1:8545" }] } },
          "accounts": { "main": { "chain": "local" } } }
        """;

    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("vg-sitting-");
    private readonly List<Invocation> _runs = [];
    private readonly Dictionary<string, string> _heardByOfficer = [];

    private GridDescription Grid => GridFile.Read(PathOf("setup/grid.json"));

    private KeyHolder[] Holders => [.. Grid.AdminKeys, .. Grid.RelayKeys];

    // Up to the officer's fingerprint.
    public async ValueTask InitializeAsync()
    {
        _ = _directory.CreateSubdirectory("setup");
        Write("setup/grid.json", Description);
        Write("pass", "secret");
        foreach (var who in Holders.Select(holder => holder.Who.Name))
        {
            var turn = TurnOf(who, []);
            await OwnKeys.Make(turn, Holders).DoAsync();
            OwnKeys.Remind(turn, Holders);
            Tell(who, (string)turn.Said.Json["fingerprint"]!);
        }

        _ = await VouchAsync();
    }

    public ValueTask DisposeAsync()
    {
        _runs.ForEach(run => run.Dispose());
        _directory.Delete(recursive: true);
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task Folder_cannot_go_back_to_a_description_that_the_officer_has_corrected()
    {
        var admin = TurnOf("admin/1", []);
        var first = FoundingOf(admin).Charter;
        admin.Heard.Grid(first);
        Write("setup/grid.json", Description.Replace("permit transfer", "permit transfer to self", StringComparison.Ordinal));
        admin.Heard.Grid(await VouchAsync());

        Assert.False(admin.Heard.HasMatched(Charter.Name, first.Fingerprint));
        AssertDiffers(Assert.Throws<CommandEndedException>(() => admin.Heard.Grid(first)));
    }

    [Fact]
    public async Task Operator_who_is_connected_takes_no_step_of_a_changed_description()
    {
        var turn = TurnOf("operator", []);
        turn.Heard.Grid(FoundingOf(turn).Charter);
        turn.Run.Connection = new();
        Write("setup/grid.json", Description.Replace("main", "planted", StringComparison.Ordinal));
        var nodes = new NewNodes(turn, Grid.Nodes);
        var joining = new Joining(turn, Grid, FoundingOf(turn), nodes);
        var money = new FirstMoney(turn, Grid, joining, nodes);
        var other = joining.Operator("any other step", () => false, () => Task.CompletedTask);

        AssertDiffers(await Assert.ThrowsAsync<CommandEndedException>(money.Steps().First().DoAsync));
        AssertDiffers(await Assert.ThrowsAsync<CommandEndedException>(other.DoAsync));
    }

    [Fact]
    public async Task Officer_takes_only_the_compared_hosts_signature_on_these_very_devices()
    {
        const string Signature = "setup/host-a.nodes.signature";

        // Whoever is asked for the fingerprint is thus refused.
        Tell("the nodes of host/a", new string('0', 32));
        var device = await ProvisionAsync();
        Assert.True(Compare(_heardByOfficer));
        AssertAsks([]);

        File.Move(PathOf(Signature), PathOf("earlier"));
        AssertAsks(_heardByOfficer);

        device = await ProvisionAsync();
        File.Move(PathOf("earlier"), PathOf(Signature), overwrite: true);
        AssertAsks(_heardByOfficer);

        // Another key signs, and is in the folder as the host's.
        await OwnKeys.Make(TurnOf("host/a", []), Holders).DoAsync();
        device = await ProvisionAsync();
        AssertAsks(_heardByOfficer);

        bool Compare(Dictionary<string, string> heard) => WordFor(TurnOf("officer", heard)).Compare(Grid.Nodes[0], device);

        void AssertAsks(Dictionary<string, string> heard) => AssertDiffers(Assert.Throws<CommandEndedException>(() => Compare(heard)));
    }

    private static void AssertDiffers(CommandEndedException ended) =>
        Assert.Contains("that you were told doesn't match the folder", ended.Message, StringComparison.Ordinal);

    private async Task<Charter> VouchAsync()
    {
        var officer = TurnOf("officer", _heardByOfficer);
        await FoundingOf(officer).OfNewGrid().DoAsync();
        var charter = FoundingOf(officer).Charter;
        Tell(Charter.Name, charter.Fingerprint);
        return charter;
    }

    // The node gets a new device key, and its host speaks for that.
    private async Task<Hash256> ProvisionAsync()
    {
        using var key = SigningKey.Generate(SigningKeyKind.P256);
        var statement = DeviceRequest.Statement(Grid.Nodes[0], key.Public, new byte[32]);
        var request = DeviceRequest.Assemble(statement, key.Public, key.SignStatement(statement));
        Write("setup/node-1-1.csr", CertificateFile.DeviceRequestToPem(request));
        Write($"host/a/a/{HostsWord.LogFile}", $"node 1/1 has the device key {key.Public.Hash}");
        var files = Step.Of(Participant.Host("a"), "its files", () => true, () => Task.CompletedTask);
        await WordFor(TurnOf("host/a", [])).After(files).DoAsync();
        return key.Public.Hash;
    }

    private HostsWord WordFor(Turn turn) => new(turn, Grid, FoundingOf(turn), new NewNodes(turn, Grid.Nodes));

    private Founding FoundingOf(Turn turn) => new(turn, Grid, Holders, Charter.OfNewGrid(turn, Grid));

    private Turn TurnOf(string who, Dictionary<string, string> heard)
    {
        var options = new GuideOptions();
        var command = new System.CommandLine.Command("init") { options.Folder };
        foreach (var option in options.All)
            command.Add(option);
        var root = CommandLine.Root();
        root.Add(command);

        string[] files = ["--home", PathOf(who), "--told", PathOf("told"), "--passphrase-file", PathOf("pass")];
        var parsed = root.Parse(["init", PathOf("setup"), "--as", who, "--stay", "--yes", "--unsafe-fast-passphrase", .. files]);
        Assert.Empty(parsed.Errors);
        _runs.Add(new Invocation(parsed, TestContext.Current.CancellationToken) { TypedPassphrases = new TypedPassphrases() });
        return new Turn(_runs[^1], options, heard);
    }

    private void Tell(string of, string fingerprint) => File.AppendAllText(PathOf("told"), $"fingerprint of {of}: {fingerprint}\n");

    private void Write(string name, string text) => File.WriteAllText(PathOf(name), text);

    private string PathOf(string name) => Path.Combine(_directory.FullName, name);
}
