using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Effects;

namespace VaultGrid.Sdk.Tests;

/// <summary>The TypeScript package as a user has it, before a real grid. Each test runs a file of <c>consumer</c>.</summary>
public sealed class TypeScriptTests(WalletGrid grid, InstalledPackage package) : IClassFixture<InstalledPackage>
{
    [Fact]
    public async Task The_program_of_its_page_compiles_and_pays()
    {
        var page = await File.ReadAllTextAsync(Path.Combine(InstalledPackage.Source, "README.md"), Cancel);
        var account = await grid.OpenAsync();
        var program = page.Split("```")[1]["ts\n".Length..].Replace("'exchange'", $"'{account.Name}'", StringComparison.Ordinal);
        await File.WriteAllTextAsync(Path.Combine(package.Folder, "first.ts"), program, Cancel);

        var tools = Path.Combine(InstalledPackage.Source, "node_modules");
        string[] options = ["--strict", "--module", "nodenext", "--target", "es2023", "--typeRoots", $"{tools}/@types", "--types", "node"];
        await InstalledPackage.RunAsync(package.Folder, [$"{tools}/.bin/tsc", .. options, "first.ts"]);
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

    [Theory]
    [InlineData(KeyKind.Bip32)]
    [InlineData(KeyKind.Taproot)]
    public async Task It_pays_bitcoin_and_refuses_other_transactions(KeyKind kind) =>
        await NodeAsync("bitcoin.test.js", $"ACCOUNT={(await grid.OpenBitcoinAsync(kind)).Name}");

    [Fact]
    public async Task It_screens_payments()
    {
        using var screener = await ListScreener.AdmitAsync(grid.Local, ListScreener.Name, Cancel);
        var files = Path.Combine(grid.Local.Ceremony.Directory, ListScreener.Name);
        await NodeAsync("screening.test.js", $"ACCOUNT={(await grid.OpenAsync(screener)).Name}", $"SCREENER={files}");
    }

    [Fact]
    public async Task TypeScript_refuses_what_a_lying_relay_says() =>
        await NodeAsync("lies.test.js", $"ACCOUNT={(await grid.OpenAsync()).Name}");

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

    private Task<string> NodeAsync(string file, params string[] settings) =>
        InstalledPackage.RunAsync(
            package.Folder,
            [.. grid.Variables().Select(variable => $"{variable.Key}={variable.Value}"), .. settings, "node", file]
        );
}
