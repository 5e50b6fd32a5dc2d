using System.Globalization;
using VaultGrid.Client;
using VaultGrid.Crypto;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.LocalGrid;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests;

/// <summary>The web console in Chromium: this sets up a grid, and tests/browser uses it as people do.</summary>
public sealed class ConsoleTests(ITestOutputHelper output) : IDisposable
{
    private readonly DirectoryInfo _chainFiles = Directory.CreateTempSubdirectory("vaultgrid-chain-");

    public void Dispose() => _chainFiles.Delete(recursive: true);

    [Fact]
    public async Task People_look_at_the_grid_and_approve_in_a_browser()
    {
        using var patience = new CancellationTokenSource(TimeSpan.FromMinutes(8));
        await using var chain = await LocalChain.StartAsync(
            _chainFiles.FullName,
            new LocalChainOptions { BlockTime = TimeSpan.FromSeconds(1) },
            patience.Token
        );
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
        }.WithChain("local", chain.Settings());
        await using var grid = await LocalVaultGrid.BringUpAsync(options, KeyId.Parse("treasury"), TimeProvider.System, patience.Token);
        var opening = new AccountOpening
        {
            Name = "payouts",
            Chain = "local",
            Cluster = new ClusterId(1),
            KeyId = KeyId.Parse("treasury"),
        };
        var account = (await grid.Client.Wallet.OpenAccountAsync(opening, patience.Token)).Value;
        await chain.FundAsync(EthereumAddress.Parse(account.Address).Value, 10_000_000_000_000_000_000, patience.Token);
        using var names = await ConsoleDevice.PrepareAsync(grid, chain, patience.Token);
        await WorkTogetherAndFailAsync(grid, patience.Token);

        string[] arguments =
        [
            "--test-reporter=spec",
            "console.mjs",
            grid.Ceremony.Directory,
            grid.Address.Port.ToString(CultureInfo.InvariantCulture),
            grid.ConsoleAddress!.ToString(),
        ];
        var result = await Command.RunAsync("node", arguments, Repository.PathOf("tests", "browser")).WaitAsync(patience.Token);
        output.WriteLine(result.Output);
        Assert.True(result.ExitCode == 0, result.Error);

        var paid = await chain.CallAsync("eth_getBalance", "0x52908400098527886E0F7030069857D2E4169EE7", "finalized");
        Assert.Equal($"0x{1_500_000_000_000_000_000:x}", paid.GetString());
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
