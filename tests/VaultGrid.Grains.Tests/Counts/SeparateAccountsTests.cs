using VaultGrid.Client.Grains;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.LocalGrid;

namespace VaultGrid.Grains.Tests.Counts;

/// <summary>More accounts take more load only as far as their payments don't meet. This names the places where they do.</summary>
public sealed class SeparateAccountsTests
{
    private const string First = "hot-1";
    private const string OfOtherKey = "hot-2";
    private const string OfSameKey = "sibling";

    // The ways to the enclaves, and what payments only read.
    private static readonly string[] GrainsOfAll =
    [
        "EnclaveGrain",
        "AuthoritiesGrain",
        "ClusterGrain",
        "CustomersGrain",
        "FreezesGrain",
        "GridGrain",
        "RightsGrain",
    ];

    // A webhook's place in the feed, and what timers write. No payment waits for these.
    private static readonly string[] RowsOfAll =
    [
        "webhook",
        "audit_chain",
        "audit_log",
        "orleansmembership",
        "orleansstorage grid-heard",
        "orleansstorage node",
        "wallet_journal",
    ];

    private static CancellationToken Cancellation => VaultSite.Cancellation;

    [Fact]
    public async Task Accounts_on_three_silos_share_no_grain_and_no_row_but_those_of_their_key_and_cluster()
    {
        var database = await SharedPostgres.CreateDatabaseAsync();
        await using var silos = new ThreeSilos(database) { Accounts = [First, OfOtherKey, OfSameKey] };
        var settings = new Dictionary<string, string>(PatientSilos.Settings) { ["VaultGrid:Grains:SharedKeys:Pool"] = "1" };
        await using var grid = await PayingGrid.BringUpAsync(new LocalGridOptions { Inside = silos, Settings = settings }, Cancellation);
        var payers = new Dictionary<string, OwnCallPayer>();
        foreach (var account in await OpenAsync(grid))
            payers[account.Name] = await grid.PayerAsync(
                GrainVaultGrid.For(silos.GrainsAt(account.Name), grid.Local.Identity.Certificate.Identity.Uri),
                account,
                Cancellation
            );
        await WrittenRows.WatchAsync(database);
        await Task.WhenAll(silos.Accounts.Select(account => PayAsync(account, "first")));

        // What both of an account's payments have touched is on their way. A timer or an expired cache seldom falls into both.
        var (grains, rows) = (new Dictionary<string, List<(string Kind, GrainAddress Address)>>(), new Dictionary<string, List<string>>());
        foreach (var account in silos.Accounts)
        {
            var (one, other) = (await PayAsync(account, "second"), await PayAsync(account, "third"));
            (grains[account], rows[account]) = ([.. one.Grains.Intersect(other.Grains)], [.. one.Rows.Intersect(other.Rows)]);
            Assert.Contains($"wallet_account {account}", rows[account]);
        }

        var homes = grains.Values.Select(all => all.Single(grain => grain.Kind == "WalletAccountGrain").Address.SiloAddress);
        Assert.Equal(3, homes.Distinct().Count());
        Assert.Empty(SharedGrains(OfOtherKey));
        Assert.Empty(SharedRows(OfOtherKey));
        Assert.Equal(["SharedKeyGrain", "TotalsAdmissionGrain"], SharedGrains(OfSameKey).Order());
        Assert.StartsWith("key_usage ", Assert.Single(SharedRows(OfSameKey)), StringComparison.Ordinal);

        // The table of counts is SQLite's, and wouldn't show that PostgreSQL takes a statement for each row again.
        Assert.Equal([1L], (await WrittenRows.StatementsOfCommitsAsync(database, "wallet_payment")).Distinct());

        IEnumerable<string> SharedGrains(string account) =>
            grains[First].Intersect(grains[account]).Select(grain => grain.Kind).Except(GrainsOfAll);

        IEnumerable<string> SharedRows(string account) =>
            rows[First]
                .Intersect(rows[account])
                .Where(row => !RowsOfAll.Any(start => row.StartsWith($"{start} ", StringComparison.Ordinal)));

        async Task<(List<(string, GrainAddress)> Grains, List<string> Rows)> PayAsync(string account, string id)
        {
            silos.Calls.Clear();
            RequestContext.Set(ThreeSilos.Payer, account);
            Assert.Null((await payers[account].PayAsync(PayingGrid.Order(id), Cancellation)).Refusal);
            await Wait.UntilAsync(
                $"{id} of {account} is final",
                async () =>
                {
                    await grid.Chain.MineAsync(1, Cancellation);
                    return (await grid.Local.Client.Wallet.GetPaymentAsync(account, id, Cancellation)).Value.State == PaymentStates.Final;
                },
                pause: TimeSpan.FromMilliseconds(300)
            );
            return (
                [.. silos.Calls.Where(call => call.Account == account).Select(call => (call.Kind, call.Grain))],
                await WrittenRows.TakeAsync(database)
            );
        }
    }

    private static async Task<WalletAccountStatus[]> OpenAsync(PayingGrid grid)
    {
        WalletAccountStatus[] accounts =
        [
            await grid.OpenAsync(hasTotal: true, Cancellation),
            await grid.OpenAsync(hasTotal: true, Cancellation),
        ];
        var opening = new AccountOpening
        {
            Name = OfSameKey,
            Chain = LocalVaultGrid.ChainName,
            Cluster = VaultSite.Cluster,
            KeyId = KeyId.Parse(First),
            Path = "m/44/60/0/0/1",
        };
        var sibling = (await grid.Local.Client.Wallet.OpenAccountAsync(opening, Cancellation)).Value;
        await grid.Chain.FundAsync(EthereumAddress.Parse(sibling.Address).Value, EtherAmount.WeiPerEther, Cancellation);
        return [.. accounts, sibling];
    }
}
