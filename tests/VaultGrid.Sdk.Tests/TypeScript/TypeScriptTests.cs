using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Effects;

namespace VaultGrid.Sdk.Tests;

/// <summary>The TypeScript package as a user has it, before a real grid. Each test runs a file of <c>consumer</c>.</summary>
public sealed class TypeScriptTests(WalletGrid grid, InstalledPackage package) : IClassFixture<InstalledPackage>
{
    private static readonly string SolanaAndTron = Repository.PathOf("docs/more/solana-and-tron.md");

    [Fact]
    public async Task The_program_of_its_page_compiles_and_pays()
    {
        await CompileAsync(Path.Combine(InstalledPackage.Source, "README.md"), "first.ts", "exchange", (await grid.OpenAsync()).Name);
        var running = NodeAsync("first.js");
        var said = await Wait.ForAsync("its end", async () =>
        {
            await grid.Local.Chain!.MineAsync(1, Cancel);
            return running.IsCompleted ? await running : null;
        });
        Assert.Contains("WD-1001 is final", said, StringComparison.Ordinal);
    }

    [Fact]
    public async Task It_pays_on_anvil_and_follows_deposits() =>
        await NodeAsync("wallet.test.js", $"ACCOUNT={(await grid.OpenAsync()).Name}", $"CHAIN={grid.Local.Chain!.Url}");

    [Fact]
    public async Task It_works_with_pins_that_have_seen_a_freeze()
    {
        var account = await grid.OpenAsync();
        var freeze = await grid.FreezeAsync(account);
        var pins = GridPins.Open(grid.Local.Ceremony.PinsFile).Value.Current.WithFreezes(FreezeSet.Of([freeze]));
        await File.WriteAllBytesAsync(Path.Combine(package.Folder, "frozen.json"), GridPins.ToUtf8(pins), Cancel);
        await NodeAsync("freeze.test.js", $"ACCOUNT={account.Name}", $"{GridPins.Variable}=frozen.json");
    }

    [Theory]
    [InlineData(KeyKind.Bip32)]
    [InlineData(KeyKind.Taproot)]
    public async Task It_pays_bitcoin_and_refuses_other_transactions(KeyKind kind) =>
        await NodeAsync("bitcoin.test.js", $"ACCOUNT={(await grid.OpenBitcoinAsync(kind)).Name}");

    [Fact]
    public async Task The_signer_for_the_kit_pays_a_token_in_litesvm()
    {
        const string Usdc = "solana:any/EPjFWdd5AufqSSqeM2qN1xzybapC8G4wEGGkZwyTDt1v USDC 6";
        using var screener = await ListScreener.AdmitAsync(grid.Local, "signer-screen", Cancel);
        var key = await grid.CreateAsync(
            SolanaFamily.Instance,
            KeyKind.Ed25519,
            screener,
            Usdc,
            "permit transfer of USDC each 1000 USDC fee 0.01 SOL by local screened by signer-screen",
            "permit transfer of SOL total 3 SOL in 1d fee 0.01 SOL by local"
        );
        await CompileAsync(SolanaAndTron, "solana-page.ts", "1/sol", $"1/{key}", "--skipLibCheck");
        await NodeAsync("solana.test.js", $"KEY=1/{key}", $"SCREENER={Path.Combine(grid.Local.Ceremony.Directory, "signer-screen")}");
    }

    [Theory]
    [InlineData(KeyKind.Ecdsa, "m/44/195/0/0/0")]
    [InlineData(KeyKind.Bip32, "m/44'/195'/0'/0/0")]
    public async Task The_signer_for_tronweb_pays_a_token(KeyKind kind, string path)
    {
        const string Usdt = "tron:any/TR7NHqjeKQxGTCi8q8ZY4pL8otSzgjLj6t USDT 6";
        const string Client = "TSnj8A1Gydm251NcMxy1UBJ4hsaZ7RZWYt";
        var key = await grid.CreateAsync(
            TronFamily.Instance,
            kind,
            null,
            Usdt,
            "permit transfer except losses each 1000 USDT fee 40 TRX by local",
            "permit staking calling FreezeBalanceV2Contract each 7000 TRX fee 3 TRX by local",
            $"permit lending to {Client} each 7000 TRX total 10000 TRX in 1d fee 3 TRX by local",
            $"permit proxy to {Client} fee 40 TRX by local"
        );
        if (kind.IsShared())
            await CompileAsync(SolanaAndTron, "tron-page.ts", "1/trx", $"1/{key}", "--skipLibCheck");
        await NodeAsync("tron.test.js", $"KEY=1/{key}", $"ACCOUNT={path}");
    }

    [Fact]
    public async Task It_screens_payments()
    {
        using var screener = await ListScreener.AdmitAsync(grid.Local, ListScreener.Name, Cancel);
        var files = Path.Combine(grid.Local.Ceremony.Directory, ListScreener.Name);
        using var reviewer = await ListScreener.AdmitAsync(grid.Local, "carol", Cancel);
        var account = await grid.OpenAsync(screener, reviewer);
        await NodeAsync(
            "screening.test.js",
            $"ACCOUNT={account.Name}",
            $"KEY=1/{account.KeyId}",
            $"REVIEWER={Path.Combine(grid.Local.Ceremony.Directory, "carol")}",
            $"SCREENER={files}"
        );
        await NodeAsync("sweeps.test.js", $"SCREENER={files}");
    }

    [Fact]
    public async Task TypeScript_refuses_what_a_lying_relay_says() =>
        await NodeAsync("lies.test.js", $"ACCOUNT={(await grid.OpenAsync()).Name}");

    [Fact]
    public async Task TypeScript_takes_a_new_policy_of_a_shared_key_from_no_single_holder()
    {
        var key = await grid.CreateSharedAsync("permit transfer");
        await grid.Local.ChangeSharedPolicyAsync(key, policy => policy with { Refresh = TimeSpan.FromDays(30) }, Cancel);
        await NodeAsync("holders.test.js", $"KEY=1/{key}");
    }

    [Fact]
    public async Task TypeScript_refuses_a_request_that_differs_from_its_order()
    {
        var (ether, bitcoin) = (await grid.OpenAsync(), await grid.OpenBitcoinAsync(KeyKind.Bip32));
        await NodeAsync("orders.test.js", $"ACCOUNT={ether.Name}", $"BITCOIN={bitcoin.Name}", $"CHAIN={grid.Local.Chain!.Url}");
    }

    [Fact]
    public async Task It_checks_webhooks_and_certificates_and_has_the_tables_of_the_grid()
    {
        var (revoked, key) = grid.Local.Ceremony.Certify(CertificateIdentity.Client("lost").Value);
        key.Dispose();
        var before = await File.ReadAllTextAsync(grid.Local.Ceremony.AuthoritiesFile, Cancel);
        _ = grid.Local.Ceremony.Revoke(revoked.Identity).Value;
        var facts = new JsonObject
        {
            ["revoked"] = Convert.ToBase64String(revoked.Der.Span),
            ["authoritiesBefore"] = before,
            ["pinsMembers"] = MembersOf(PinsJson.Default.PinSet),
            ["clusterMembers"] = MembersOf(PinsJson.Default.ClusterPins),
            ["tokens"] = JsonSerializer.SerializeToNode(TokenBook.BuiltIn.All.Select(token => token.ToString())),
            ["codes"] = JsonSerializer.SerializeToNode(
                Enum.GetValues<RefusalCode>().ToDictionary(code => code.Name(), code => code.IsRetriable())
            ),
        };
        await File.WriteAllTextAsync(Path.Combine(package.Folder, "facts.json"), facts.ToJsonString(), Cancel);
        await NodeAsync("offline.test.js");
    }

    [Fact]
    public void It_has_the_version_of_the_other_packages()
    {
        var manifest = JsonNode.Parse(File.ReadAllText(Path.Combine(InstalledPackage.Source, "package.json")))!;
        Assert.Equal(typeof(IWallet).Assembly.GetName().Version!.ToString(3), (string?)manifest["version"]);
    }

    private static JsonNode? MembersOf(JsonTypeInfo type) =>
        JsonSerializer.SerializeToNode(type.Properties.Where(member => member.Get is not null).Select(member => member.Name));

    // The first program of a page that has the name, with a name of this test's in its place.
    private async Task CompileAsync(string page, string file, string name, string own, params string[] more)
    {
        var programs = (await File.ReadAllTextAsync(page, Cancel)).Split("```ts\n").Skip(1).Select(rest => rest.Split("```")[0]);
        var program = programs.First(text => text.Contains($"'{name}'", StringComparison.Ordinal));
        await File.WriteAllTextAsync(
            Path.Combine(package.Folder, file),
            program.Replace($"'{name}'", $"'{own}'", StringComparison.Ordinal),
            Cancel
        );
        var tools = Path.Combine(InstalledPackage.Source, "node_modules");
        string[] options = ["--strict", "--module", "nodenext", "--target", "es2025", "--typeRoots", $"{tools}/@types", "--types", "node"];
        await InstalledPackage.RunAsync(package.Folder, [$"{tools}/.bin/tsc", .. options, .. more, file]);
    }

    private Task<string> NodeAsync(string file, params string[] settings) =>
        InstalledPackage.RunAsync(
            package.Folder,
            [.. grid.Variables().Select(variable => $"{variable.Key}={variable.Value}"), .. settings, "node", file]
        );
}
