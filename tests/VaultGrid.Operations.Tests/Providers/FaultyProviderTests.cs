using System.Numerics;
using VaultGrid.Chain.Evm;
using VaultGrid.Operations.Tests.Exchange;

namespace VaultGrid.Operations.Tests.Providers;

/// <summary>
/// Deposits to a shared key under pins on PostgreSQL, on a chain of each profile, behind providers that limit, fail, lag, drop and double.
/// With <c>SOAK=1</c> it has 60 rounds and a new seed; otherwise 10 and always the same. VAULTGRID_SEED decides payments and faults.
/// </summary>
[Slow]
public sealed class FaultyProviderTests(ITestOutputHelper output) : IAsyncLifetime
{
    private static readonly KeyId Key = KeyId.Parse("deposits");
    private static readonly string[] Customers = ["alice", "bob", "carol"];

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("vg-providers-");
    private readonly List<IAsyncDisposable> _parts = [];
    private LocalVaultGrid _grid = null!;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private IWallet Wallet => _grid.Client.Wallet;

    public ValueTask InitializeAsync() => default;

    public async ValueTask DisposeAsync()
    {
        foreach (var part in Enumerable.Reverse(_parts))
            await part.DisposeAsync();
        _folder.Delete(recursive: true);
    }

    [Fact]
    public async Task No_address_is_credited_more_than_it_got_and_in_the_end_all_of_it()
    {
        var random = Seeded.New(out var seed, Soak.IsOn ? null : 50);
        output.WriteLine(seed);
        var chains = new List<ProvidedChain>();
        foreach (var profile in EvmProfile.All)
            chains.Add(Own(await ProvidedChain.StartAsync(profile, _folder.FullName, new Random(random.Next()))));
        await BringUpAsync(chains);

        await Task.WhenAll(chains.Select(RunAsync));
    }

    private T Own<T>(T part)
        where T : IAsyncDisposable
    {
        _parts.Add(part);
        return part;
    }

    private async Task BringUpAsync(List<ProvidedChain> chains)
    {
        var database = Own(await DayDatabase.StartAsync(_folder.FullName));
        var options = new LocalGridOptions
        {
            Database = database.Connection,
            OneCallerForMany = true,
            StepTimeout = ExchangeSite.Patience,
            Settings = PatientSilos.Settings,
        };
        options = chains.Aggregate(options, (all, chain) => all.WithChain(chain.Name, chain.Settings));
        _grid = Own(await LocalVaultGrid.BringUpAsync(options, null, TimeProvider.System, Token));
        Assert.True(PathPattern.TryParse("m/44/60/0/0/*", out var paths));
        var policy = _grid.Ceremony.Policy(Key, 2, [SigningAlgorithm.EthereumTransaction], [paths]);
        await _grid.SharedKeys.GenerateAsync(policy, KeyKind.Ecdsa, _grid.SharedKeys.Holders(nodes: 3, faulty: 1), Token);
        await _grid.SynchroniseAsync(ExchangeSite.Cluster, Token);
    }

    private async Task RunAsync(ProvidedChain chain)
    {
        var opening = new AccountOpening
        {
            Name = chain.Name,
            Chain = chain.Name,
            Cluster = ExchangeSite.Cluster,
            KeyId = Key,
            Path = "m/44/60/0/0/0",
        };
        await ExchangeSite.AskAsync(() => Wallet.OpenAccountAsync(opening, Token));
        var verifier = _grid.NewVerifier();
        chain.Misbehave(await ExchangeSite.AskAsync(() => Wallet.GetAddressesAsync(chain.Name, Customers, verifier, Token)));
        for (var round = 0; round < (Soak.IsOn ? 60 : 10); round++)
        {
            await chain.TradeAsync();
            await Task.Delay(TimeSpan.FromSeconds(1), Token);
            Assert.All(await CreditedAsync(chain, state: null), credit =>
                Assert.InRange(credit.Value, 0, chain.Paid.GetValueOrDefault(credit.Key))
            );
        }

        var height = await chain.BehaveAsync();
        await Wait.WhileFaultyAsync(
            $"{chain.Name} is read and settled",
            async () =>
                await ExchangeSite.AskAsync(() => Wallet.GetWatchAsync(chain.Name, Token)) is var watch
                && watch is { Unread: null, Problem: null }
                && watch.FinalBlock >= height
                    ? null
                    : $"{watch}: {string.Join(", ", watch.Unread ?? [])}",
            ExchangeSite.Patience,
            TimeSpan.FromMilliseconds(500)
        );
        var credited = await CreditedAsync(chain, DepositStates.Final);
        var wrong = chain.Paid.Except(credited).Select(paid => $"{paid.Key} got {paid.Value}, not {credited.GetValueOrDefault(paid.Key)}");
        if (wrong.Any() || credited.Count != chain.Paid.Count)
            Assert.Fail($"{chain.Name}: {string.Join('\n', [.. wrong, .. (await DepositsAsync(chain, state: null)).Select(Line)])}");

        static string Line(DepositStatus one) => $"{one.Block} {one.Position} {one.State} {one.Address} {one.Amount} {one.Asset}";
    }

    private Task<List<DepositStatus>> DepositsAsync(ProvidedChain chain, string? state) =>
        ExchangeSite.AskAsync(() =>
            Listing.AllAsync(page => Wallet.ListDepositsAsync(chain.Name, page, Token), new DepositQuery { State = state })
        );

    private async Task<Dictionary<(string Address, string Asset), BigInteger>> CreditedAsync(ProvidedChain chain, string? state) =>
        (await DepositsAsync(chain, state))
            .Where(deposit => deposit.State != DepositStates.Lost)
            .AggregateBy(
                deposit => (deposit.Address, deposit.Contract is null ? "coin" : deposit.Asset),
                BigInteger.Zero,
                (sum, deposit) => sum + ProvidedChain.UnitsOf(deposit)
            )
            .ToDictionary();
}
