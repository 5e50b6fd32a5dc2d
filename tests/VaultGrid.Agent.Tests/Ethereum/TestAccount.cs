using System.Security.Cryptography;
using System.Text.Json.Nodes;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Agent.Tests.Ethereum;

/// <summary>A funded account of a new key, and a payee whom nobody else pays.</summary>
internal sealed record TestAccount(AgentGrid Grid, KeyReference Key, EthereumAddress Address, EthereumAddress Payee)
{
    public const ulong Ether = EtherAmount.WeiPerEther;

    private static readonly SigningAlgorithm[] Algorithms =
    [
        SigningAlgorithm.EthereumTransaction,
        SigningAlgorithm.EthereumMessage,
        SigningAlgorithm.EthereumTypedData,
    ];

    public LocalChain Chain => Grid.Local.Chain!;

    /// <summary>The name of its account in the wallet, if it has one.</summary>
    public string? Wallet { get; private init; }

    public static EthereumAddress NewAddress() => new(RandomNumberGenerator.GetBytes(EthereumAddress.Size));

    /// <summary>A copied key whose rules let the desk pay up to 1 ETH to the payee and sign messages, and the quorum pay it more.</summary>
    public static Task<TestAccount> RuledAsync(AgentGrid grid, bool inWallet = false) =>
        WithRulesAsync(grid, inWallet, payee =>
            [$"permit transfer to {payee} each 1 ETH fee 0.5 ETH by desk", $"permit transfer to {payee}", "permit message, call by desk"]
        );

    public static async Task<TestAccount> WithRulesAsync(AgentGrid grid, bool inWallet, Func<EthereumAddress, string[]> rules)
    {
        var payee = NewAddress();
        var key = await grid.CopyAsync(grid.Permitting(NewName(), Algorithms, "m/44'/60'/0'/0/*", rules(payee)));
        var account = await FundAsync(grid, key, "m/44'/60'/0'/0/0", payee);
        return inWallet ? await account.OpenInWalletAsync() : account;
    }

    /// <summary>A shared ECDSA key under rules that let the quorum have anything signed, and nobody else.</summary>
    public static async Task<TestAccount> SharedAsync(AgentGrid grid, bool inWallet)
    {
        var policy = grid.Permitting(NewName(), Algorithms, "m/44/60/0/0/*", "permit any fee 1 ETH") with { Permissions = [] };
        _ = await grid.ShareAsync(policy, KeyKind.Ecdsa);
        var account = await FundAsync(grid, new KeyReference.Named(policy.KeyId, new ClusterId(1)), "m/44/60/0/0/0", NewAddress());
        return inWallet ? await account.OpenInWalletAsync() : account;
    }

    /// <summary>A key that signs anything for the desk.</summary>
    public static async Task<TestAccount> OfCustodyAsync(AgentGrid grid, KeyCustody custody)
    {
        var policy = grid.Permitting(NewName(), Algorithms, "m/44/60/0/0/*", "permit any fee 1 ETH by desk");
        var key = await (
            custody switch
            {
                KeyCustody.Copied => grid.CopyAsync(policy),
                KeyCustody.Dealt => grid.DealAsync(policy),
                KeyCustody.Shared => grid.ShareAsync(policy, KeyKind.Ecdsa),
                _ => grid.DomainAsync(MasterKeyKind.EcdsaSecp256k1),
            }
        );
        return await FundAsync(grid, key, custody == KeyCustody.Domain ? "m" : "m/44/60/0/0/0", NewAddress());
    }

    /// <summary>The parameter of a payment to the payee, with further members.</summary>
    public JsonObject Payment(ulong wei, params (string Name, JsonNode? Value)[] others)
    {
        var json = new JsonObject
        {
            ["from"] = Address.ToString(),
            ["to"] = Payee.ToString(),
            ["value"] = $"0x{wei:x}",
        };
        foreach (var (name, value) in others)
            json[name] = value;
        return json;
    }

    public Task<UInt256> PaidAsync() => Chain.Client.BalanceAsync(Payee, cancellationToken: Cancel).Must();

    public Task<ulong> NonceAsync() => Chain.Client.NonceAsync(Address, cancellationToken: Cancel).Must();

    /// <summary>Waits until a transaction has succeeded in a block, and gives it as the node has it.</summary>
    public async Task<JsonNode> MinedAsync(string hash)
    {
        Receipt? receipt = null;
        await Wait.UntilAsync($"{hash} is mined", async () =>
            (receipt = (await Chain.Client.ReceiptAsync(Hash256.Parse(hash), Cancel).Must()).Receipt) is not null
        );
        Assert.True(receipt!.Succeeded);
        var transaction = JsonNode.Parse((await Chain.CallAsync("eth_getTransactionByHash", hash)).GetRawText())!;
        Assert.Equal(Address.ToString(), (string?)transaction["from"], ignoreCase: true);
        return transaction;
    }

    public async Task<TestAccount> OpenInWalletAsync()
    {
        var key = (KeyReference.Named)Key;
        var opening = new AccountOpening
        {
            Name = key.Name.ToString(),
            Chain = LocalVaultGrid.ChainName,
            Cluster = key.Cluster,
            KeyId = key.Name,
            Path = (await Grid.Core.Keys.FindAsync(key.ToString(), Cancel).Must()).Path.ToString(),
        };
        return this with { Wallet = (await Grid.Client.Wallet.OpenAccountAsync(opening, Cancel).Must()).Name };
    }

    private static string NewName() => "eth-" + RandomNumberGenerator.GetHexString(8, lowercase: true);

    private static async Task<TestAccount> FundAsync(AgentGrid grid, KeyReference reference, string path, EthereumAddress payee)
    {
        var key = await grid.Core.Keys.FindAsync(reference.ToString(), Cancel).Must();
        var derived = await key.Handle.GetPublicKeyAsync(DerivationPath.Parse(path).Value, Cancel).Must();
        var address = EthereumAddress.Of(PublicKey.Parse(derived.Bytes.Span).Value);
        await grid.Local.Chain!.FundAsync(address, 15 * Ether, Cancel);
        return new TestAccount(grid, reference, address, payee);
    }
}
