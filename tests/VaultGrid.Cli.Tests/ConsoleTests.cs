using System.Globalization;
using System.Text.Json.Nodes;
using VaultGrid.Cli.Tests.Scripts;
using VaultGrid.Crypto;
using VaultGrid.LocalGrid;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests;

/// <summary>The web console in Chromium: this sets up a grid, and tests/browser uses it as people do.</summary>
public sealed class ConsoleTests(ITestOutputHelper output)
{
    [Fact]
    public async Task People_look_at_the_grid_and_approve_in_a_browser()
    {
        // Only against a hang: beside other jobs on two cores, the browser takes eight minutes.
        using var patience = new CancellationTokenSource(TimeSpan.FromMinutes(20));
        var settings = new Dictionary<string, string>
        {
            ["VaultGrid:Grains:Sessions:Presign"] = "0",
            ["VaultGrid:Grains:SharedKeys:Pool"] = "0",
            ["VaultGrid:Grains:SharedKeys:CeremonyPatience"] = "00:00:02",
        };
        var options = new LocalGridOptions
        {
            Inside = new SiloInside(),
            Nodes = 1,
            SmallClusters = 3,
            ConsolePort = 0,
            Settings = settings,
            HasNames = true,
            Chain = new LocalChainOptions { BlockTime = TimeSpan.FromSeconds(1) },
        };
        await using var grid = await LocalVaultGrid.BringUpAsync(options, KeyId.Parse("treasury"), TimeProvider.System, patience.Token);
        var chain = grid.Chain!;
        await grid.OpenFundedAccountAsync(new ClusterId(1), KeyId.Parse("treasury"), patience.Token);
        using var names = await ConsoleDevice.PrepareAsync(grid, chain, patience.Token);
        await WorkTogetherAndFailAsync(grid, patience.Token);

        await using var liar = new LyingRelay(grid);
        liar.Change("GET /requests/*", status => LieAsTold(status, Path.Combine(grid.Ceremony.Directory, "lie.json")));
        await liar.StartAsync();

        using var warm = WarmProgram.Start([]);
        string[] arguments =
        [
            $"WARM={warm.Pipes}",
            $"WARM_FUNCTION={WarmProgram.Function}",
            "node",
            "--test-reporter=spec",
            "console.mjs",
            grid.Ceremony.Directory,
            grid.Address.Port.ToString(CultureInfo.InvariantCulture),
            grid.ConsoleAddress!.ToString(),
            chain.Url.ToString(),
            liar.Address.GetLeftPart(UriPartial.Authority),
        ];
        var result = await Command.RunAsync("env", arguments, Repository.PathOf("tests", "browser")).WaitAsync(patience.Token);
        output.WriteLine(result.Output);
        Assert.True(result.ExitCode == 0, result.Error);

        // This payee got one payment, though it was ordered several times, and none of those that were rejected or cancelled.
        var paid = await chain.CallAsync("eth_getBalance", "0x52908400098527886E0F7030069857D2E4169EE7", "latest");
        Assert.Equal($"0x{1_500_000_000_000_000_000:x}", paid.GetString());
    }

    // The browser's script writes the file (grid.mjs).
    private static void LieAsTold(JsonNode status, string file)
    {
        foreach (var (member, value) in File.Exists(file) ? JsonNode.Parse(File.ReadAllText(file))!.AsObject() : [])
            status[member] = value?.DeepClone();
    }

    // A ceremony and two sessions that go well, then a ceremony that misses a node.
    private static async Task WorkTogetherAndFailAsync(LocalVaultGrid grid, CancellationToken cancellationToken)
    {
        var policy = grid.DefaultPolicy(KeyId.Parse("joint")) with
        {
            Algorithms = [SigningAlgorithm.EcdsaSecp256k1],
            Paths = grid.SharedKeys.Policy(KeyId.Parse("joint"), KeyKind.Ed25519).Paths,
        };
        var joint = await grid.DealKeyAsync(policy, threshold: 2, [.. grid.Clusters.Take(2)], cancellationToken);
        await grid.Requests.DoAsync(
            grid.Requests.Sign(joint, DerivationPath.Master, new SigningSubject.Digest(joint.Key), "a test of the key"),
            null,
            approvals: 2,
            cancellationToken
        );

        var shared = await grid.SharedKeys.GenerateAsync(
            KeyId.Parse("reserve"),
            KeyKind.Ed25519,
            grid.SharedKeys.Holders(4, 1),
            cancellationToken
        );
        var request = grid.SharedKeys.SignRequest(
            shared,
            new SigningSubject.Message(SigningAlgorithm.Ed25519, "reserves"u8.ToArray(), null),
            DerivationPath.Master,
            "proof of reserves"
        );
        await grid.Requests.DoAsync(request, null, approvals: 2, cancellationToken);
        await grid.Nodes[^1].Process.KillAsync();
        await grid.SharedKeys.RefreshAsync(shared, cancellationToken);
    }
}
