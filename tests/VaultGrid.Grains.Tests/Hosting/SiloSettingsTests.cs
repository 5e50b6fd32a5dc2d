using Microsoft.Extensions.Configuration;
using VaultGrid.Relay;
using VaultGrid.Silo.Hosting;
using VaultGrid.Silo.Wallets;

namespace VaultGrid.Grains.Tests.Hosting;

/// <summary>Configuration files with mistakes: the silo doesn't start, names the setting, and quotes no secret.</summary>
public sealed class SiloSettingsTests : IDisposable
{
    private const string Secret = "k3y0123456789";
    private const string Url = $"\"http://127.0.0.1:1/v3/{Secret}\"";
    private const string Storage = """ "Storage": { "Kind": "sqlite", "Directory": "/never/made" }""";
    private const string Polygon = """ "ChainId": 137, "Nodes": [{ "Url": "http://127.0.0.1:1" }]""";
    private const string NativeUsdc = "0x3c499c542cEF5E3811e1192ce70d8cC03d5c3359";
    private const string BridgedUsdc = "0x2791Bca1f2de4661ED88A30C99A7a9449Aa84174";
    private const string Bridged = $$"""{ "Address": "{{BridgedUsdc}}", "Decimals": 6 }""";

    private readonly string _file = Path.GetTempFileName();

    public void Dispose() => File.Delete(_file);

    [Theory]
    [InlineData($"\"Nodes\": [{Url}]", "VaultGrid:Chains:a:Nodes:0 is an object with Url, ")]
    [InlineData($"\"Nodes\": {Url}", "VaultGrid:Chains:a:Nodes is a list, each an object with Url")]
    [InlineData($"\"Nodes\": {{ {Url}: 1 }}", "VaultGrid:Chains:a:Nodes:http:… is no setting")]
    [InlineData($"\"Nodes\": [{{ \"Url\": \"http://user:{Secret}@[\" }}]", "the value at 'VaultGrid:Chains:a:Nodes:0:Url' is not a URL")]
    [InlineData($"\"Nodes\": [{{ \"Headers\": {{ \"Authorization\": \"{Secret}\" }} }}]", "Nodes:0:Headers is no setting")]
    [InlineData($"\"Quorum\": {Url}", "the value at 'VaultGrid:Chains:a:Quorum' is not a whole number")]
    [InlineData($"\"Network\": {Url}", "is not one of Mainnet, Testnet, Regtest")]
    [InlineData($"\"Coin\": tru, \"Nodes\": [{Url}]", "(line 1, character ")]
    public void Mistake_in_a_chain_is_named_without_the_key_of_its_node(string settings, string sentence) =>
        AssertNamed(sentence, Chain($"\"ChainId\": 1, {settings}"));

    [Theory]
    [InlineData($"\"Storage\": \"Host=db;Password={Secret}\"", "VaultGrid:Storage:Kind must be chosen")]
    [InlineData($"\"Storage\": {{ \"Kind\": \"Host=db;Password={Secret}\" }}", "sqlite or postgres is expected")]
    [InlineData($"\"Storage\": {{ \"Kind\": \"postgres\", \"Connection\": \"postgres://u:{Secret}@db/v?sslmode=always\" }}", "is a URL")]
    [InlineData($"\"Storage\": {{ \"Kind\": \"postgres\", \"Connection\": \"Password=a;{Secret}=b\" }}", "a keyword or value")]
    [InlineData($"{Storage}, \"Telemetry\": {{ \"Otlp\": {Url} }}", "VaultGrid:Telemetry:Otlp is an object with Endpoint")]
    [InlineData(
        $"{Storage}, \"Relay\": {{ \"Membership\": \"Password={Secret}\" }}",
        "VaultGrid:Relay:Membership is an object with Connection"
    )]
    [InlineData($"{Storage}, \"Grains\": {{ \"CheckEvery\": {Url} }}", "is not a duration")]
    public void Mistake_in_another_section_is_named_without_its_secret(string settings, string sentence) => AssertNamed(sentence, settings);

    [Theory]
    [InlineData(
        $"\"Tokens\": {{ \"USDC\": {Bridged} }}",
        $"VaultGrid:Chains:a: USDC is the symbol of the built-in token {NativeUsdc} on chain 137"
    )]
    [InlineData($"\"Tokens\": {{ \"usdc \": {Bridged} }}", $"give {BridgedUsdc} another symbol, such as usdc.e")]
    [InlineData($"\"Tokens\": {{ \"pol\": {Bridged} }}", "the token pol has the symbol of the chain's coin")]
    [InlineData($"\"Tokens\": {{ \"X\": {Bridged}, \"x\": {Bridged} }}", "VaultGrid:Chains:a:Tokens:x:Address stands twice")]
    [InlineData($"\"Tokens\": {{ \"X\": {Bridged}, \"x\\u00A0\": {Bridged} }}", "has the symbol of another token")]
    [InlineData($"\"Tokens\": {{ \"US\\u200BDC\": {Bridged} }}", "character 3 is U+200B")]
    [InlineData($"\"Tokens\": {{ \"USDC\": {{ \"Address\": \"{NativeUsdc}\", \"Decimals\": 18 }} }}", "has 6 Decimals, not 18")]
    [InlineData("\"Coin\": \"usdc\"", "give the Coin another symbol")]
    public void Symbol_that_would_mean_two_assets_stops_the_start(string settings, string sentence) =>
        AssertNamed(sentence, Chain($"{Polygon}, {settings}"));

    [Fact]
    public void Token_under_a_symbol_of_its_own_is_read_however_its_address_was_pasted()
    {
        var pasted = $$"""{ "Address": " {{BridgedUsdc.ToUpperInvariant()}}\u200B", "Decimals": 6 }""";
        Write(Chain($"{Polygon}, \"Tokens\": {{ \"USDC.e\": {pasted} }}"));
        using var configuration = new ConfigurationManager();
        Assert.Null(ServerProgram.AddFile(configuration, _file));
        Assert.Equal(BridgedUsdc, WalletComposition.ChainsOf(configuration)["a"].AssetOf("usdc.E").Value.Contract.ToString());
    }

    [Fact]
    public void File_over_the_size_limit_is_refused() => AssertNamed("at most 1048576 bytes", Storage + new string(' ', 1 << 20));

    private static string Chain(string settings) => $"{Storage}, \"Chains\": {{ \"a\": {{ {settings} }} }}";

    private void Write(string settings) => File.WriteAllText(_file, $"{{ \"VaultGrid\": {{ {settings} }} }}");

    private void AssertNamed(string sentence, string settings)
    {
        Write(settings);
        var fault = Record.Exception(() => SiloHost.Build(_file, new Dictionary<string, string?>()));
        Assert.True(fault is SiloStartException or RelayStartException, $"{fault}");
        Assert.Contains(sentence, fault.Message, StringComparison.Ordinal);
        Assert.DoesNotContain(Secret, fault.ToString(), StringComparison.OrdinalIgnoreCase);
    }
}
