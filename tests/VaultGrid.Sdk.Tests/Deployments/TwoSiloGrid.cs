using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Sdk.Tests;

/// <summary>A user's deployment: two silos on PostgreSQL, a shared ECDSA key under rules, and no known test chain.</summary>
public sealed class TwoSiloGrid : ProcessGrid, IAsyncLifetime
{
    public const string Account = "hot";

    private const ulong ChainId = 424242;

    public async ValueTask InitializeAsync()
    {
        var options = new LocalGridOptions
        {
            Silos = 2,
            Chain = new() { ChainId = ChainId, BlockTime = TimeSpan.FromSeconds(1) },
            StepTimeout = TimeSpan.FromMinutes(3),
        };
        Local = await LocalVaultGrid.BringUpAsync(options, KeyId.Parse("treasury"), TimeProvider.System, Cancel);
        var name = KeyId.Parse(Account);
        string[] rules = ["permit transfer", $"permit transfer each 5 ETH fee 1 ETH by {ClientName}"];
        var policy = Policy(name, SigningAlgorithm.EthereumTransaction, "m/44/60/0/0/*", rules, [$"eip155:{ChainId}/coin ETH 18"]);
        await Local.SharedKeys.GenerateAsync(policy, KeyKind.Ecdsa, Local.SharedKeys.Holders(3, 1), Cancel);
        await Local.OpenFundedAccountAsync(Cluster, name, Cancel);
    }

    public Task<UInt256> BalanceAsync(string address) =>
        Local.Chain!.Client.BalanceAsync(EthereumAddress.Parse(address).Value, cancellationToken: Cancel).Must();

    public ValueTask DisposeAsync() => Local?.DisposeAsync() ?? default;
}

[CollectionDefinition]
public sealed class OnTwoSilos : ICollectionFixture<TwoSiloGrid>;
