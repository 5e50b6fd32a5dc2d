using Orleans.Core;
using VaultGrid.Grains.Wallets;
using VaultGrid.Testing.Chains;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>The gate of an EVM address whose watcher is behind, on another fork, or in the middle of a rescan.</summary>
public sealed class OutflowGateTests : IAsyncLifetime
{
    private const ulong Ether = 1_000_000_000_000_000_000;
    private static readonly AssetUnit Token = new("USDC", 6, MemoryEvm.TokenAddress);

    private readonly HandKeptBooks _books = new();
    private readonly OutflowGrain _gate;
    private WatchedAddress _own;

    public OutflowGateTests()
    {
        _gate = new(new Kept<OutflowState>(new MemoryRecord(), grain: null!), _books.Store, _books.Links);
        _own = new("hot", _books.Link.Id, Chain.StrangerAddress(1), Reference: null, "m/0", FirstBlock: 0);
    }

    private MemoryEvm Chain => _books.Chain;

    public ValueTask InitializeAsync() => _books.InitializeAsync();

    public ValueTask DisposeAsync() => _books.DisposeAsync();

    [Fact]
    public async Task Nothing_is_signed_while_the_watcher_is_on_another_fork()
    {
        await _books.RecordAsync([Receive(10)]);
        Chain.Mine();
        await _books.RecordAsync([]);

        Chain.Reorganise(1);
        Assert.Equal(RefusalCode.ScreeningWaits, await AskAsync(Taking(10)));

        await _books.RecordAsync([]);
        Assert.Null(await AskAsync(Taking(10)));
    }

    [Fact]
    public async Task Coin_in_an_unread_block_is_not_signed_away_even_under_a_waiver()
    {
        await _books.RecordAsync([Receive(10)]);
        Receive(5);
        await _books.RecordAsync([], watch => watch with { Unread = [new(2, 2, UnreadCause.Blocks, "the node is busy")] });

        Assert.Equal(RefusalCode.ScreeningWaits, await AskAsync(Taking(11) with { IsWaived = true }));
        Assert.Null(await AskAsync(Taking(10)));
    }

    [Fact]
    public async Task What_a_rescan_finds_counts_only_once_the_rescan_has_ended()
    {
        _own = _own with { FirstBlock = 2 };
        await _books.RecordAsync([Receive(10), Receive(5)], watch => watch with { Rescans = [new(_own.Account, 1, 2)] });
        Assert.Equal(RefusalCode.ScreeningWaits, await AskAsync(Taking(6)));
        Assert.Null(await AskAsync(Taking(5)));

        await _books.RecordAsync([]);
        Assert.Null(await AskAsync(Taking(15)));
    }

    [Fact]
    public async Task Only_the_accounts_own_unspent_deposits_of_an_asset_explain_its_balance()
    {
        await _books.RecordAsync([
            Receive(10),
            Receive(1) with
            {
                Kind = MovementKind.Outgoing,
            },
            Receive(2) with
            {
                State = MovementState.Lost,
            },
            Receive(3) with
            {
                Account = "twin",
            },
            Receive(4) with
            {
                Asset = Token,
            },
            Receive(5) with
            {
                IsHeld = true,
            },
        ]);

        Assert.Null(await AskAsync(Taking(9)));
        Assert.Equal(RefusalCode.ScreeningHeld, await AskAsync(Taking(10)));
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task Unexplained_funds_are_measured_anew_while_the_watcher_may_miss_deposits(bool lacksTraces)
    {
        await _books.RecordAsync([Receive(10)]);
        Assert.Null(await AskAsync(Taking(10)));

        Receive(5);
        var untraced = new UnreadBlocks(2, 2, UnreadCause.Traces, "tracing is forbidden") { IsOverdue = true };
        var withheld = new TokenHold(_own.Account, Token, "its decimals differ");
        await _books.RecordAsync([], watch => lacksTraces ? watch with { Unread = [untraced] } : watch with { Holds = [withheld] });

        Assert.Equal(RefusalCode.ScreeningHeld, await AskAsync(Taking(11)));
    }

    [Fact]
    public async Task Explained_coin_frees_no_unexplained_token()
    {
        _own = _own with { OpeningCoin = 0 };
        Chain.PayToken(_own.Address, 5);
        await _books.RecordAsync([Receive(10)]);

        Assert.Null(await AskAsync(Taking(10)));
        Assert.Equal(RefusalCode.ScreeningHeld, await AskAsync(new(_own, Nonce: 0, [new(null, 1), new(Token.Contract, 1)])));
    }

    [Fact]
    public async Task A_held_deposit_leaves_only_by_its_own_return()
    {
        var held = Receive(5) with { State = MovementState.Seen };
        await _books.RecordAsync([held, Receive(10)]);

        Assert.Equal(RefusalCode.ScreeningHeld, await AskAsync(Taking(11) with { IsWaived = true }));
        Assert.Equal(RefusalCode.ScreeningHeld, await AskAsync(Taking(11) with { Returns = held with { Asset = Token } }));
        Assert.Null(await AskAsync(Taking(15) with { Returns = held }));
    }

    [Fact]
    public async Task A_signature_that_a_restored_database_has_forgotten_is_awaited_and_then_counted()
    {
        // Only the chain's payers can spend. This one uses nonce 0 to keep just under 5 ETH.
        _own = _own with { Address = Chain.PayerAddress(1), OpeningCoin = 0 };
        Chain.Pay(Chain.StrangerAddress(2), Chain.BalanceOf(_own.Address) - (5 * Ether), payer: 1);
        await _books.RecordAsync([Receive(9 * Ether) with { State = MovementState.Seen }]);

        Chain.Pay(Chain.StrangerAddress(2), 3 * Ether, payer: 1);
        Assert.Equal(RefusalCode.ScreeningWaits, await AskAsync(Taking(3 * Ether) with { Nonce = 2 }));
        Assert.Null(await AskAsync(Taking(1) with { Nonce = 1 }));

        Chain.Mine();
        await _books.RecordAsync([]);
        Assert.Equal(RefusalCode.ScreeningHeld, await AskAsync(Taking(3 * Ether) with { Nonce = 2 }));
        Assert.Null(await AskAsync(Taking(Ether) with { Nonce = 2 }));
    }

    // Pays the address in a new block, and answers the deposit that isn't recorded yet.
    private Movement Receive(ulong wei)
    {
        Chain.Pay(_own.Address, wei);
        Chain.Mine();
        return SampleDeposits.Of(wei) with { Address = _own.Address, State = MovementState.Final, Block = new(Chain.Height, "0x") };
    }

    private Outflow Taking(ulong wei) => new(_own, Nonce: 0, [new(Contract: null, wei)]);

    private async Task<RefusalCode?> AskAsync(Outflow outflow) =>
        (await _gate.ReserveAsync(outflow, TestContext.Current.CancellationToken)).ToOutcome().Refusal?.Code;

    private sealed class MemoryRecord : IStorage<OutflowState>
    {
        public OutflowState State { get; set; } = new();

        public string Etag => "";

        public bool RecordExists => true;

        public Task ClearStateAsync() => Task.CompletedTask;

        public Task WriteStateAsync() => Task.CompletedTask;

        public Task ReadStateAsync() => Task.CompletedTask;
    }
}
