using static VaultGrid.Client.PaymentStates;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>A ledger outlives its holders, and their release.</summary>
[OnLoop]
public sealed class ReplacedNodesTests : IAsyncLifetime
{
    private readonly WalletSite _wallet = new();

    private static CancellationToken Cancellation => VaultSite.Cancellation;

    private VaultSite Site => _wallet.Site;

    public ValueTask InitializeAsync() => _wallet.InitializeAsync();

    public ValueTask DisposeAsync() => _wallet.DisposeAsync();

    [Fact]
    public async Task Notes_of_older_enclaves_outlive_their_upgrade_the_replacement_of_each_node_and_the_database()
    {
        _wallet.Way.LacksLedgers = _ => true;
        var account = await _wallet.OpenAsync();
        var stored = await account.PayAsync(account.Order("stored"), Final);
        var backup = await Site.BackUpDatabaseAsync();
        _wallet.Way.LacksLedgers = node => node.Index == 1;
        var logged = await account.PayAsync(account.Order("logged"), Final);
        var address = (await _wallet.Wallet.GetAddressAsync(account.Name, "alice", null, Cancellation)).Value.Address;
        await Site.RestoreDatabaseAsync(backup);
        Assert.Equal(logged.Hash, (await account.SendAsync("logged")).Hash);
        Assert.Empty((await LedgerAsync()).Holders);

        _wallet.Way.LacksLedgers = null;
        await UntilHandedOverAsync();
        foreach (var node in (await LedgerAsync()).Holders)
        {
            await Site.ReplaceDeviceAsync(node);
            await UntilHandedOverAsync();
        }

        await Site.EmptyDatabaseAsync();

        await UntilHandedOverAsync();
        Assert.Equal((stored.Hash, logged.Hash), ((await account.GetAsync("stored")).Hash, (await account.GetAsync("logged")).Hash));
        Assert.Equal(
            address,
            Assert.Single((await _wallet.Wallet.ListAddressesAsync(account.Name, new(), Cancellation)).Value.Items).Address
        );
        await account.UntilAsync("logged", Final);
        Assert.Equal("2", await account.ReceivedAsync());
    }

    [Fact]
    public async Task Without_its_majority_one_account_waits_until_lacks_are_accepted_and_holders_that_return_bring_their_notes()
    {
        var account = await _wallet.OpenAsync();
        var other = await _wallet.OpenAsync(opening => opening with { Cluster = new ClusterId(2), KeyId = null, OwnKey = account.Payee });
        var backup = await Site.BackUpDatabaseAsync();
        var (older, away) = (Site.Enclave("1/1"), Site.Enclave("1/2"));
        await older.KillAsync();
        var disk = older.Copy();
        await older.StartAsync();
        await account.SendAsync("refunded");
        await VaultSite.UntilAsync("it is dropped", async () => (await account.CancelAsync("refunded")).Refusal is null);

        await Task.WhenAll(older.KillAsync(), away.KillAsync());
        older.PutBack(disk);
        await Site.RestoreDatabaseAsync(backup);
        await older.StartAsync();

        await VaultSite.UntilAsync("only the other node is lacking", async () =>
            (await RepairAsync(acceptsLacks: false)) is { IsHeld: true, Lacks: [var lack] }
            && lack.Contains("nodes 1/2:", StringComparison.Ordinal)
        );
        Assert.Equal(RefusalCode.GridUnavailable, await AskAsync());
        Assert.Equal(Unsigned, (await other.SendAsync("elsewhere")).State);
        Assert.False((await RepairAsync(acceptsLacks: true)).IsHeld);
        Assert.Equal(RefusalCode.ResourceUnknown, await AskAsync());

        await away.StartAsync();
        await UntilHandedOverAsync();
        Assert.Equal(Dropped, (await account.GetAsync("refunded")).State);

        async Task<RefusalCode?> AskAsync() => (await _wallet.Wallet.GetPaymentAsync(account.Name, "refunded", Cancellation)).Refusal?.Code;
    }

    private async Task<LedgerReport> LedgerAsync() =>
        (await Site.Grains.GetGrain<IWalletLedgersGrain>(IGridGrain.Key).GetAsync(fresh: true, Cancellation)).Accounts.FirstOrDefault()
        ?? new("none");

    private Task UntilHandedOverAsync() =>
        VaultSite.UntilAsync("the ledger is handed over", async () =>
            await LedgerAsync() is { IsHandedOver: true, Waits: null, Holders: [_, _], Lagging: [] }
        );

    private async Task<WalletRepairStatus> RepairAsync(bool acceptsLacks) =>
        (await _wallet.Wallet.RepairAsync(new WalletRepairOrder { AcceptLacks = acceptsLacks }, Cancellation)).Value;
}
