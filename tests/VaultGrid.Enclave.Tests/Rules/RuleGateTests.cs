using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Enclave.Tests;

/// <summary>Rules inside one enclave: who hears what, what a signature costs, and what a crash forgets: nothing.</summary>
public sealed class RuleGateTests : IAsyncLifetime
{
    private static readonly TimeSpan Day = TimeSpan.FromDays(1);

    private readonly ManualTime _time = new();
    private readonly TestGrid _grid;
    private readonly TestStore _store;
    private TestNode _node = null!;

    public RuleGateTests()
    {
        _grid = new TestGrid(_time.GetUtcNow().AddDays(-1)) { Now = _time.GetUtcNow() };
        _store = new TestStore(_time);
    }

    private CorePort Port => (CorePort)_node.Port;

    private PolicyAdmin[] Two => Ruled.People(_grid, 2);

    public async ValueTask InitializeAsync()
    {
        _node = _store.Start(_grid);
        await _node.JoinClusterAsync(TestGrid.Membership([1]));
    }

    public ValueTask DisposeAsync()
    {
        _store.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task Whoever_is_refused_hears_that_and_not_why()
    {
        var key = await Ruled.CreateAsync(
            _node,
            Ruled.Policy(
                _grid,
                "permit transfer to clients each 0.0000000000000001 ETH total 0.00000000000000025 ETH in 1d with 1 of desk",
                "forbid ownership"
            )
        );
        var refused = new[]
        {
            Port.Ask(key, Ruled.Pay(1, 1)),
            Port.Ask(key, Ruled.Pay(1, 1, Ruled.Other), Two),
            Port.Ask(key, Ruled.Pay(101, 1), Two),
            Port.Ask(
                key,
                Ruled.Pay(1, 1) with
                {
                    Effects =
                    [
                        new Effect
                        {
                            Kind = EffectKind.Ownership,
                            Chain = "eip155:1",
                            Text = "another owner",
                        },
                    ],
                },
                Two
            ),
            Port.Ask(key, Ruled.Pay(1, 1) with { Parts = [new SigningPart(DerivationPath.Parse("m/44'/60'/0'/1/0").Value, default)] }, Two),
        };
        Assert.Null(Port.Ask(key, Ruled.Pay(100, 1), Two));
        Assert.Null(Port.Ask(key, Ruled.Pay(100, 2), Two));
        Assert.All([.. refused, Port.Ask(key, Ruled.Pay(51, 3), Two)], refusal =>
            Assert.Equal((RefusalCode.PolicyRules, refused[0]!.Detail), (refusal!.Code, refusal.Detail))
        );
        Assert.Null(Port.Ask(key, Ruled.Pay(50, 3), Two));
    }

    [Fact]
    public async Task The_same_bytes_cost_nothing_and_a_replacement_what_it_pays_more()
    {
        var key = await KeyAsync(100);
        Assert.Null(Port.Ask(key, Ruled.Pay(60, 1), Two));
        for (var i = 0; i < 5; i++)
            Assert.Null(Port.Ask(key, Ruled.Pay(60, 1), Two));
        Assert.Null(Port.Ask(key, Ruled.Pay(80, 1), Two));
        Assert.Null(Port.Ask(key, Ruled.Pay(10, 1), Two));
        Assert.NotNull(Port.Ask(key, Ruled.Pay(21, 2), Two));
        Assert.NotNull(Port.Ask(key, Ruled.Pay(101, 1), Two));
        Assert.Null(Port.Ask(key, Ruled.Pay(100, 1), Two));

        // The same nonce of another account is another payment.
        Assert.NotNull(
            Port.Ask(key, Ruled.Pay(1, 1) with { Parts = [new SigningPart(DerivationPath.Parse("m/44'/60'/0'/0/1").Value, default)] }, Two)
        );
    }

    [Fact]
    public async Task A_higher_fee_is_added_to_what_its_payment_has_cost()
    {
        var key = await KeyAsync(100);
        Assert.Null(Port.Ask(key, Ruled.Pay(60, 1) with { Fee = 10 }, Two));
        Assert.Null(Port.Ask(key, Ruled.Pay(60, 1) with { Fee = 20 }, Two));
        Assert.NotNull(Port.Ask(key, Ruled.Pay(21, 2), Two));
        Assert.Null(Port.Ask(key, Ruled.Pay(20, 2), Two));
    }

    [Fact]
    public async Task A_replacement_spends_all_that_the_first_version_did()
    {
        var key = await KeyAsync(100);
        SigningReading Spending(ulong wei, params string[] outputs) => Ruled.Pay(wei, 0) with { Spends = [.. outputs] };
        Assert.Null(Port.Ask(key, Spending(40, "a:0", "b:0"), Two));
        Assert.Null(Port.Ask(key, Spending(40, "c:0", "b:0", "a:0"), Two));
        Assert.Null(Port.Ask(key, Spending(40, "a:0"), Two));
        Assert.NotNull(Port.Ask(key, Spending(21, "b:0"), Two));

        // Nothing keeps a text from being used again, so only the same one is free.
        Assert.Null(Port.Ask(key, Spending(20), Two));
        Assert.Null(Port.Ask(key, Spending(20), Two));
        Assert.NotNull(Port.Ask(key, Ruled.Pay(20, 7) with { Spends = [] }, Two));
    }

    [Fact]
    public async Task Windows_slide_and_a_clock_that_is_set_back_opens_none()
    {
        var key = await KeyAsync(100);
        Assert.Null(Port.Ask(key, Ruled.Pay(100, 1), Two));
        _time.Advance(Day);
        Assert.NotNull(Port.Ask(key, Ruled.Pay(1, 2), Two));
        _time.Advance(TimeSpan.FromSeconds(1));
        Assert.Null(Port.Ask(key, Ruled.Pay(60, 3), Two));
        _time.Jump(-Day);
        Assert.Null(Port.Ask(key, Ruled.Pay(40, 4), Two));
        _time.Advance(2 * Day);
        Assert.NotNull(Port.Ask(key, Ruled.Pay(1, 5), Two));
    }

    [Fact]
    public async Task A_signature_within_a_slice_takes_no_step_and_a_crash_counts_the_slice_as_spent()
    {
        var key = await KeyAsync(800);
        Assert.Null(Port.Ask(key, Ruled.Pay(1, 0), Two));
        var version = Port.State.Version;
        for (var i = 1; i < 100; i++)
            Assert.Null(Port.Ask(key, Ruled.Pay(1, i), Two));
        Assert.Equal(version, Port.State.Version);
        Assert.Null(Port.Ask(key, Ruled.Pay(1, 100), Two));
        Assert.Equal(version + 1, Port.State.Version);

        // 101 were signed and 200 drawn.
        Restart();
        Assert.NotNull(Port.Ask(key, Ruled.Pay(601, 101), Two));
        Assert.Null(Port.Ask(key, Ruled.Pay(600, 102), Two));
        _time.Advance(Day + (Day / LiveTallies.Slices) + TimeSpan.FromSeconds(1));
        Assert.Null(Port.Ask(key, Ruled.Pay(800, 103), Two));
    }

    [Fact]
    public async Task An_orderly_stop_gives_the_slice_back_and_a_large_payment_is_known_again()
    {
        var key = await KeyAsync(800);
        Assert.Null(Port.Ask(key, Ruled.Pay(1, 0), Two));
        Assert.Null(Port.Ask(key, Ruled.Pay(50, 1), Two));

        Port.Module<CountModule>().Stop();
        Restart();

        Assert.Null(Port.Ask(key, Ruled.Pay(50, 1), Two));
        Assert.NotNull(Port.Ask(key, Ruled.Pay(750, 2), Two));
        Assert.Null(Port.Ask(key, Ruled.Pay(749, 2), Two));
    }

    [Fact]
    public async Task What_an_older_release_spent_stays_counted_once()
    {
        var key = await KeyAsync(100);
        var now = Port.Clock.NowInSeconds;

        // The name and the section of 0.4.0.
        var name = Hash256.Of("limit", new WireWriter().Hash(key).Text("permit transfer with 2 of desk | ETH/18 in 1d").Written);
        Port.Change(state => state.With(state.Limits.With([new(name, [new Spent(60, now.AddHours(1))])], now).Value));
        Restart();
        Assert.Null(Port.Ask(key, Ruled.Pay(20, 1), Two));
        Restart();

        Assert.NotNull(Port.Ask(key, Ruled.Pay(21, 2), Two));
        Assert.Null(Port.Ask(key, Ruled.Pay(20, 2), Two));
        _time.Advance(TimeSpan.FromMinutes(61));
        Assert.Null(Port.Ask(key, Ruled.Pay(60, 3), Two));
    }

    [Fact]
    public async Task An_approved_request_waits_for_its_delay_through_restarts_until_the_policy_changes()
    {
        var policy = Ruled.Policy(_grid, "permit transfer with 2 of desk after 2h");
        var key = await Ruled.CreateAsync(_node, policy);
        Assert.Equal(RefusalCode.PolicyRules, Port.Ask(key, Ruled.Pay(1, 1), Two[..1])?.Code);
        Assert.Equal(RefusalCode.PolicyWaiting, Port.Ask(key, Ruled.Pay(1, 1), Two)?.Code);
        _time.Advance(TimeSpan.FromHours(1));
        Restart();
        Assert.Equal(RefusalCode.PolicyWaiting, Port.Ask(key, Ruled.Pay(1, 1), Two)?.Code);
        _time.Advance(TimeSpan.FromHours(1));
        Assert.Null(Port.Ask(key, Ruled.Pay(1, 1), Two));
    }

    [Fact]
    public async Task A_delay_runs_from_the_approvals_that_its_own_permit_asks_for()
    {
        var soon = Model.Json.UtcTime.Format(_time.GetUtcNow().AddMinutes(30));
        var key = await Ruled.CreateAsync(
            _node,
            Ruled.Policy(_grid, $"permit transfer with 1 of desk after 1h until {soon}", "permit transfer with 2 of desk after 1d")
        );
        Assert.Equal(RefusalCode.PolicyWaiting, Port.Ask(key, Ruled.Pay(1, 1), Two[..1])?.Code);
        _time.Advance(TimeSpan.FromHours(23));
        Assert.Equal(RefusalCode.PolicyWaiting, Port.Ask(key, Ruled.Pay(1, 1), Two)?.Code);
        _time.Advance(TimeSpan.FromHours(23));
        Assert.Equal(RefusalCode.PolicyWaiting, Port.Ask(key, Ruled.Pay(1, 1), Two)?.Code);
        _time.Advance(TimeSpan.FromHours(1));
        Assert.Null(Port.Ask(key, Ruled.Pay(1, 1), Two));
    }

    [Fact]
    public async Task Rules_that_name_the_account_itself_know_its_address()
    {
        var key = await Ruled.CreateAsync(_node, Ruled.Policy(_grid, "permit transfer to self with 1 of desk"));
        var account = ExtendedPublicKey
            .FromBytes((await _node.AskAsync(new DeriveAccountCall(key, DerivationPath.Parse("m/44'/60'/0'/0/0").Value))).Span)
            .Value;
        Assert.Null(Port.Ask(key, Ruled.Pay(1, 1, EthereumAddress.Of(account.PublicKey).ToString().ToLowerInvariant()), Two));
        Assert.NotNull(Port.Ask(key, Ruled.Pay(1, 1), Two));
    }

    [Fact, ByChance]
    public async Task A_limit_holds_whatever_comes_at_once_and_however_often_the_enclave_is_killed()
    {
        const ulong Limit = 1000;
        var random = Seeded.New(out var seed);
        var key = await KeyAsync(Limit);
        var signed = new List<(DateTimeOffset At, ulong Amount)>();
        var nonce = 0;
        for (var round = 0; round < 60; round++)
        {
            var amounts = Enumerable.Range(0, random.Next(1, 12)).Select(_ => (ulong)random.Next(1, 200)).ToArray();
            var (first, port, now) = (nonce, Port, _time.GetUtcNow());
            var admitted = new bool[amounts.Length];
            Parallel.For(0, amounts.Length, i => admitted[i] = port.Ask(key, Ruled.Pay(amounts[i], first + i), Two) is null);
            nonce += amounts.Length;
            signed.AddRange(amounts.Where((_, i) => admitted[i]).Select(amount => (now, amount)));
            if (random.Next(4) == 0)
                Restart();
            _time.Advance(TimeSpan.FromMinutes(random.Next(1, 400)));
        }

        Assert.True(Ruled.Holds(signed, Day, Limit), seed);
        Assert.True(signed.Sum(one => (long)one.Amount) > 2000, $"little was signed; {seed}");
    }

    [Fact]
    public async Task Killed_while_a_slice_is_drawn_it_was_drawn_or_not()
    {
        var key = await KeyAsync(100);
        foreach (var step in Enum.GetValues<SaveStep>())
        {
            _store.Probe = at =>
            {
                if (at == step)
                    throw new IOException("the power is gone");
            };
            Restart();
            Assert.Equal(RefusalCode.EnclaveFault, Port.Ask(key, Ruled.Pay(20, 10 + (int)step), Two)?.Code);
            _store.Probe = null;
            Restart();
        }

        // Renamed and Guarded were on disk, nothing was signed.
        Assert.NotNull(Port.Ask(key, Ruled.Pay(61, 2), Two));
        Assert.Null(Port.Ask(key, Ruled.Pay(60, 2), Two));
    }

    [Fact]
    public async Task A_store_that_was_put_back_gives_nothing_back()
    {
        using var store = new TestStore(_time, guarded: true);
        var node = store.Start(_grid);
        await node.JoinClusterAsync(TestGrid.Membership([1]));
        var key = await Ruled.CreateAsync(node, Ruled.Policy(_grid, "permit transfer total 0.0000000000000001 ETH in 1d with 2 of desk"));
        var old = File.ReadAllBytes(store.StoreFile);
        Assert.Null(((CorePort)node.Port).Ask(key, Ruled.Pay(100, 1), Two));
        store.Stop();
        File.WriteAllBytes(store.StoreFile, old);
        node = store.Start(_grid);
        await node.AskAsync(_grid.Approved(_grid.Restore(1, (await node.StatusAsync()).VersionedPart)));
        Assert.Equal(RefusalCode.PolicyRules, ((CorePort)node.Port).Ask(key, Ruled.Pay(1, 2), Two)?.Code);
        _time.Advance(Day + TimeSpan.FromSeconds(1));
        Assert.Null(((CorePort)node.Port).Ask(key, Ruled.Pay(100, 2), Two));
    }

    [Theory, InlineData(1), InlineData(10)]
    public async Task A_payment_within_or_after_a_slice_counts_for_its_whole_period_after_a_crash(int hoursLater)
    {
        var key = await KeyAsync(800);
        Assert.Null(Port.Ask(key, Ruled.Pay(10, 0), Two));
        _time.Advance(TimeSpan.FromHours(hoursLater));
        Assert.Null(Port.Ask(key, Ruled.Pay(10, 1), Two));

        Restart();
        _time.Advance(Day);

        Assert.NotNull(Port.Ask(key, Ruled.Pay(791, 2), Two));
    }

    private Task<Hash256> KeyAsync(ulong wei) =>
        Ruled.CreateAsync(
            _node,
            Ruled.Policy(
                _grid,
                $"permit transfer total {(wei / 1e18m).ToString("0.##################", System.Globalization.CultureInfo.InvariantCulture)} ETH in 1d with 2 of desk"
            )
        );

    // As a kill does: nothing is written on the way out that matters to limits.
    private void Restart()
    {
        _store.Stop();
        _node = _store.Start(_grid);
    }
}
