using System.Security.Cryptography;
using System.Text.Json.Nodes;
using VaultGrid.Crypto;
using VaultGrid.LocalGrid;

namespace VaultGrid.Chain.Tests;

/// <summary>
/// Gives each test an account with one ether, a payee without any, and as many nodes before its class's chain as it asks for.
/// </summary>
public abstract class EvmTest(AnvilFixture anvil) : IClassFixture<AnvilFixture>, IAsyncLifetime
{
    protected const ulong Ether = EtherAmount.WeiPerEther;

    protected static readonly TimeSpan Patience = TimeSpan.FromSeconds(90);
    protected static readonly Asset Eth = new("ETH", 18);

    private readonly PrivateKey _key = PrivateKey.Generate();
    private readonly List<EvmChain> _clients = [];

    protected LocalChain Local => anvil.Chain;

    protected string Folder => anvil.Folder;

    protected EvmChain Client => Local.Client;

    protected List<NodeProxy> Nodes { get; } = [];

    protected EthereumAddress Payer => EthereumAddress.Of(_key.PublicKey);

    protected EthereumAddress Payee { get; } = new(RandomNumberGenerator.GetBytes(EthereumAddress.Size));

    public async ValueTask InitializeAsync()
    {
        await Local.AutomineAsync(true);
        await Local.FundAsync(Payer, Ether);
    }

    public async ValueTask DisposeAsync()
    {
        _key.Dispose();
        _clients.ForEach(client => client.Dispose());
        foreach (var node in Nodes)
            await node.DisposeAsync();
        GC.SuppressFinalize(this);
    }

    protected static Func<JsonNode?, JsonNode?> With(string member, JsonNode? value) =>
        json =>
        {
            json![member] = value?.DeepClone();
            return json;
        };

    protected async Task<EvmChain> ThroughAsync(int nodes, Action<ChainSettings>? change = null, TimeProvider? time = null)
    {
        while (Nodes.Count < nodes)
            Nodes.Add(await NodeProxy.StartAsync(Local.Url));
        var settings = Local.Settings();
        (settings.Nodes, settings.Retries) = ([.. Nodes.Take(nodes).Select(node => new NodeSettings { Url = node.Url })], 0);
        change?.Invoke(settings);
        _clients.Add(new EvmChain(settings, time));
        return _clients[^1];
    }

    protected SignedEthereumTransaction Sign(EthereumTransaction transaction) =>
        EthereumTransaction.DecodeSigned(transaction.EncodeSigned(_key.Sign(transaction.SigningHash.ToArray()))).Value;

    protected async Task<SignedEthereumTransaction> PaymentAsync(ulong wei = 1000, ulong nonce = 0) =>
        Sign((await Client.PrepareAsync(EvmCall.Transfer(Payer, Payee, Eth, wei), nonce).Value()).Transaction);

    protected async Task<Receipt> MinedAsync(SignedEthereumTransaction signed, EvmChain? client = null)
    {
        var answer = await (client ??= Client).SendAsync(signed);
        Assert.True(answer.IsAccepted, answer.ToString());
        return (await client.WaitAsync(signed.Hash, TransactionStage.Included, Patience).Value()).Receipt!;
    }

    protected async Task<Asset> TokenAsync(ulong ofPayer)
    {
        var token = await Local.DeployTokenAsync("USDC", 6);
        await Local.MintAsync(token, Payer, ofPayer);
        return token;
    }
}
