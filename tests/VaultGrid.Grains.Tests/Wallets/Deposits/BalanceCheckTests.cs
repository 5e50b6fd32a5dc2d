using VaultGrid.Chain;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>What one deposit address is credited with in block 5, while the watcher's tip is block 9.</summary>
public sealed class BalanceCheckTests : IAsyncLifetime
{
    private static readonly WatchedAddress Alice = new("hot", "eip155:1", "0xown", "alice", "m/0", FirstBlock: 0);
    private static readonly BlockVisit Early = new(new(9, "0x9"), Epoch: 0);
    private static readonly BlockVisit Overdue = Early with { IsOverdue = true, IsRestRead = true };
    private static readonly BlockVisit Named = Early with { Named = [Alice.Address] };

    private readonly HandKeptBooks _books = new();
    private readonly ScriptedNode _node = new();

    public async ValueTask InitializeAsync()
    {
        await _books.InitializeAsync();
        await _books.Store.AddAddressesAsync([Alice]);
    }

    public ValueTask DisposeAsync() => _books.DisposeAsync();

    [Fact]
    public async Task Less_than_was_said_is_credited_by_the_balance_once_the_block_is_overdue()
    {
        (_node.Before, _node.After) = (0, 3);

        Assert.Equal("call 3", await CheckAsync(Early, Call(3)));
        Assert.Equal("unread", await CheckAsync(Early, Call(4)));
        Assert.Equal("unread", await CheckAsync(Early, Value(4), Call(3)));
        Assert.Equal("balance 3, unread, alarm", await CheckAsync(Overdue, Call(4)));

        _node.Block = _node.Block with { LacksReceipts = true };
        Assert.Equal("unread", await CheckAsync(Overdue, Call(4)));
    }

    [Fact]
    public async Task More_than_was_said_is_credited_only_where_a_reconciliation_has_named_the_address()
    {
        (_node.Before, _node.After) = (0, 4);

        Assert.Equal("value 1, unread, alarm", await CheckAsync(Overdue, Value(1)));
        Assert.Equal("value 1, balance 3", await CheckAsync(Named, Value(1)));
        Assert.Equal("balance 4", await CheckAsync(Named));

        await _books.RecordAsync([Value(1)]);
        Assert.Equal("balance 3", await CheckAsync(Named, Value(1)));

        _node.Block = _node.Block with { LacksReceipts = true };
        Assert.Equal("", await CheckAsync(Named, Value(1)));
    }

    [Fact]
    public async Task Balances_stand_in_for_overdue_traces_unless_a_loss_or_a_missing_receipt_could_hide_a_deposit()
    {
        _node.Block = _node.Block with { LacksTraces = true, Unread = new(BlockPart.Traces, [], "the node is busy") };
        (_node.Before, _node.After) = (5, 8);
        Assert.Equal("unread", await CheckAsync(Early));
        Assert.Equal("balance 3", await CheckAsync(Overdue));

        _node.After = 4;
        Assert.Equal("unread", await CheckAsync(Overdue));

        _node.After = 5;
        Assert.Equal("balance 2", await CheckAsync(Overdue, Value(2) with { Kind = MovementKind.Outgoing }));

        _node.Block = _node.Block with { LacksReceipts = true };
        Assert.Equal("unread", await CheckAsync(Overdue));
    }

    [Theory, InlineData(true, "call 3"), InlineData(false, "unread")]
    public async Task A_traced_spend_makes_room_only_at_an_address_with_code(bool hasCode, string expected)
    {
        (_node.Before, _node.After, _node.HasCode) = (0, 1, hasCode);

        Assert.Equal(expected, await CheckAsync(Early, Call(3), Call(2) with { Kind = MovementKind.Outgoing }));
    }

    [Fact]
    public async Task A_balance_that_differs_between_two_readings_credits_nothing()
    {
        (_node.Before, _node.After, _node.AtTip, _node.Wavers) = (0, 9, 9, true);
        Assert.Equal("unread", await CheckAsync(Overdue, Value(3)));

        _node.Before = null;
        Assert.Equal("unread", await CheckAsync(Overdue, Value(3)));
    }

    [Fact]
    public async Task Without_the_blocks_states_a_deposit_must_fit_between_the_books_and_the_tips_balance()
    {
        await _books.RecordAsync([Value(2) with { Block = new(1, "0x1") }]);
        _node.AtTip = 5;

        Assert.Equal("value 3", await CheckAsync(Early, Value(3)));
        Assert.Equal("unread", await CheckAsync(Early, Value(3), Value(1) with { Kind = MovementKind.Internal }));
        Assert.Equal("unread", await CheckAsync(Overdue, Value(4)));
        Assert.Equal("unread", await CheckAsync(Overdue with { IsRestRead = false }, Call(3)));
        Assert.Equal("call 3", await CheckAsync(Overdue, Call(3)));
        Assert.Equal("balance 3, unread, alarm", await CheckAsync(Overdue, Call(4)));
        Assert.Equal("unread, alarm", await CheckAsync(Overdue with { MayLackSpends = true }, Call(4)));
    }

    [Fact]
    public async Task Coin_that_a_later_blocks_balance_has_credited_is_not_credited_again()
    {
        var later = Deposit(3, "balance in block 7") with { Block = new(7, "0x7"), Span = new(0, 8), BalanceAfter = 3 };
        (_node.Before, _node.After, _node.AtTip) = (0, 3, 3);

        await _books.RecordAsync([later with { State = MovementState.Seen }]);
        Assert.Equal("unread", await CheckAsync(Overdue, Call(3)));

        await _books.RecordAsync([later]);
        Assert.Equal("alarm", await CheckAsync(Overdue, Call(3)));
    }

    [Fact]
    public async Task A_booked_surplus_covers_every_deposit_of_its_span()
    {
        await _books.RecordAsync([Deposit(3, "unexplained balance 1") with { Block = new(7, "0x7"), Span = new(5, 7) }]);
        (_node.Before, _node.After, _node.AtTip) = (0, 3, 6);

        Assert.Equal("", await CheckAsync(Overdue, Call(3)));
    }

    private static Movement Value(ulong wei) => Deposit(wei, "value");

    private static Movement Call(ulong wei) => Deposit(wei, "call 1");

    private static Movement Deposit(ulong wei, string position) =>
        SampleDeposits.Of(wei, position) with
        {
            Reference = Alice.Reference,
            Block = new(5, "0x5"),
            State = MovementState.Final,
        };

    // Each credit as its source and amount, then "unread" if the block will be read again, and "alarm" if somebody is told.
    private async Task<string> CheckAsync(BlockVisit visit, params Movement[] said)
    {
        // The check asks the finder only who watches an address.
        var finder = new MovementFinder(_books.Link, _books.Store, accounts: null!, tokens: null!, forgotten: null);
        var check = new BalanceCheck(_books.Link, _node, _books.Store, _books.Addresses, _node.Block, visit);
        var findings = await check.RunAsync([.. said], finder, TestContext.Current.CancellationToken);

        var words = findings.Movements.FindAll(CoinClaims.IsCoinDeposit).ConvertAll(one => $"{one.Position.Split(' ')[0]} {one.Amount}");
        if (findings.Unread is not null)
            words.Add("unread");
        if (findings.Differences.Count > 0)
            words.Add("alarm");
        return string.Join(", ", words);
    }

    /// <summary>Has the address's balances around the block and at the tip. Null is a pruned state.</summary>
    private sealed class ScriptedNode : IBalanceHistory
    {
        private ulong _drift;

        public BlockActivity Block { get; set; } = new(5, "0x5", "0x4", default, []);

        public ulong? Before { get; set; }

        public ulong? After { get; set; }

        public ulong? AtTip { get; set; }

        public bool HasCode { get; set; }

        public bool Wavers { get; set; }

        public int MaxAddresses => 1;

        public bool SponsorsFees => false;

        public Task<Outcome<List<UInt256>>> BalancesAsync(
            IReadOnlyList<string> addresses,
            ChainBlock block,
            CancellationToken cancellationToken
        )
        {
            if (Wavers)
                _drift++;
            var balance = block.Number switch
            {
                4 => Before,
                5 => After,
                _ => AtTip,
            };
            return Task.FromResult<Outcome<List<UInt256>>>(
                balance is { } wei ? new List<UInt256> { wei + _drift } : new Refusal(RefusalCode.ChainRefused, "missing trie node")
            );
        }

        public Task<Outcome<BlockActivity>> UntracedAsync(ulong block, CancellationToken cancellationToken) =>
            Task.FromResult<Outcome<BlockActivity>>(Block);

        public Task<Outcome<bool>> HasCodeAsync(string address, CancellationToken cancellationToken) =>
            Task.FromResult<Outcome<bool>>(HasCode);

        public Task<Outcome<UInt256>> SumAsync(
            IEnumerable<string> addresses,
            AssetUnit asset,
            ulong block,
            CancellationToken cancellationToken
        ) => throw new NotSupportedException("Only reconciliations add balances up.");
    }
}
