using VaultGrid.Agent.Tests.Ethereum;
using VaultGrid.Model.Rules;

namespace VaultGrid.Agent.Tests.Wallets;

/// <summary>A shared key at (3,1). Its rules let the desk pay anybody a little, so only the agent stands in a lying relay's way.</summary>
public sealed class WalletKey(AgentGrid grid) : IAsyncLifetime
{
    public const string Name = "wallet";

    /// <summary>The account to which deposits may be swept.</summary>
    public const string SweptPath = "m/44/60/0/0/0";

    private int _accounts;

    /// <summary>The payee <c>acme</c> of the address book.</summary>
    public string Acme { get; } = TestAccount.NewAddress().ToString();

    /// <summary>Another payee of the book, whom nobody means to pay.</summary>
    public string Thief { get; } = TestAccount.NewAddress().ToString();

    public async ValueTask InitializeAsync()
    {
        string[] rules =
        [
            $"permit transfer to {SweptPath} fee 0.5 ETH by desk",
            "permit transfer each 1 ETH fee 0.5 ETH by desk",
            "permit transfer to self on bitcoin:regtest fee 0.01 BTC by desk",
            "permit transfer each 1 BTC fee 0.01 BTC by desk",
            "permit transfer",
        ];
        PolicyToken[] coins = [new("eip155:31337", "coin", "ETH", 18), new("bitcoin:regtest", "coin", "BTC", 8)];
        NamedAddress[] book = [new("book", Acme), new("acme", Acme), new("book", Thief)];
        var policy = grid.Permitting(Name, [SigningAlgorithm.EthereumTransaction, SigningAlgorithm.BitcoinTransaction], "m/*/*/*/*/*") with
        {
            Rules = PolicyRules.Create(rules.Select(rule => PolicyRule.Understand(rule).Value), coins, book, []).Value,
        };
        _ = await grid.ShareAsync(policy, KeyKind.Ecdsa);
    }

    public Task<WalletAccountStatus> OpenAsync(string chain = LocalVaultGrid.ChainName, string? path = null)
    {
        var opening = new AccountOpening
        {
            Name = $"{Name}-{++_accounts}",
            Chain = chain,
            Cluster = new ClusterId(1),
            KeyId = KeyId.Parse(Name),
            Path = path ?? $"m/44/60/{_accounts}/0/0",
        };
        return grid.Client.Wallet.OpenAccountAsync(opening, Cancel).Must();
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;
}
