using VaultGrid.Cli.Guides;
using VaultGrid.Cli.Guides.Hosts;
using VaultGrid.Cli.Running;

namespace VaultGrid.Cli.Tests.Guides;

public sealed class WalletMembersTests : IDisposable
{
    private const string Sound = """
        { 'name': 'Acme', 'address': 'https://vault.example', 'deployment': 'systemd', 'hosts': { 'a': { 'nodes': ['1/1', '1/2', '1/3'] } },
          'administrators': ['Ann', 'Bob', 'Cy'], 'quorum': 2,
          'clients': { 'payouts': 'requester on cluster 1' }, 'people': { 'dana': 'desk on cluster 1' },
          'custody': 'shared', 'rules': ['permit transfer to m/44/60/0/0/0 by payouts', 'permit transfer'],
          'chains': { 'base-sepolia': { 'chainId': 84532, 'nodes': [{ 'url': 'https://node.example/rpc' }] },
                      'bitcoin': { 'Network': 'Mainnet', 'Nodes': [{ 'Url': 'http://core.example:8332' }], 'Timeout': '00:00:30' } },
          'accounts': { 'main': { 'chain': 'base-sepolia' }, 'gas': { 'chain': 'base-sepolia', 'path': 'm/44/60/1/0/0' },
                        'coins': { 'chain': 'bitcoin', 'path': 'm/84/0/0' } },
          'trial': { 'account': 'main', 'sweeper': 'payouts', 'to': '0x8617E340B3D01FA5F11F306F4090FD50E238070D', 'amount': '0.001' } }
        """;

    private readonly string _path = Path.GetTempFileName();

    public void Dispose() => File.Delete(_path);

    [Theory, InlineData("systemd"), InlineData("rehearsal"), InlineData("kubernetes")]
    public void Silos_of_every_deployment_get_the_chains(string deployment)
    {
        var grid = Read("systemd", deployment);
        var settings = new HostSettings(grid, grid.Hosts[0], "a");

        var silo = deployment == "kubernetes" ? settings.Values["silo"]!["settings"] : settings.Silo["VaultGrid"];

        Assert.Equal(84532, (int)silo!["Chains"]!["base-sepolia"]!["chainId"]!);
    }

    [Theory, InlineData("Mainnet", false), InlineData("Regtest", true)]
    public void Key_signs_on_a_test_network_of_Bitcoin_only_if_one_is_described(string network, bool signs) =>
        Assert.Equal(signs, Read("Mainnet", network).Wallet.Paths.Contains("m/84/1/*/*/*"));

    [Theory]
    [InlineData("node.example", "me:hunter2@node.example", "has a Url with a password or key")]
    [InlineData("/rpc", "/rpc?key=hunter2", "has a Url with a password or key")]
    [InlineData("/rpc", "/v3/hunter2hunter2hunter2", "has a Url with a password or key")]
    [InlineData("'chainId'", "'chain'", "'chains.base-sepolia.chain' is unknown")]
    [InlineData("84532", "84532, 'ChainId': 1", "repeated")]
    [InlineData("84532", "84532, 'tokens': null", "'chains.base-sepolia.tokens'")]
    [InlineData("84532", "84532, 'quorum': 2", "Quorum is 1 to 1")]
    [InlineData("'Network': 'Mainnet'", "'ChainId': 84532", "one chain twice")]
    [InlineData("'gas'", "'--gas'", "'accounts' takes names")]
    [InlineData("'chain': 'bitcoin'", "'chain': 'btc'", "'accounts.coins.chain' names one")]
    [InlineData(", 'path': 'm/44/60/1/0/0'", "", "two with one address")]
    [InlineData("m/44/60/1/0/0", "m/44/61/1/0/0", "outside the key's paths")]
    [InlineData("'account': 'main'", "'account': 'hot'", "'trial.account'")]
    [InlineData("'account': 'main'", "'account': 'coins'", "'trial.to'")]
    [InlineData("0.001", "0.0", "'trial.amount'")]
    [InlineData("to m/44/60/0/0/0", "to 0x52908400098527886E0F7030069857D2E4169EE7", "no permit by which 'payouts' sweeps")]
    [InlineData(", 'permit transfer']", "]", "no permit for the trial's payment")]
    [InlineData("'dana'", "'payouts'", "one of the 'clients'")]
    [InlineData("'custody': 'shared', 'rules':", "//", "'custody' is shared where")]
    public void Mistake_is_named(string right, string wrong, string message)
    {
        var ended = Assert.Throws<CommandEndedException>(() => Read(right, wrong));

        Assert.Contains(message, ended.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("hunter2", ended.Message, StringComparison.Ordinal);
    }

    private GridDescription Read(string written, string instead)
    {
        File.WriteAllText(_path, Sound.Replace(written, instead, StringComparison.Ordinal).Replace('\'', '"'));
        return GridFile.Read(_path);
    }
}
