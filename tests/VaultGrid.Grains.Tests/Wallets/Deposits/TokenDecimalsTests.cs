using VaultGrid.Chain;
using VaultGrid.Model.Rules;
using static VaultGrid.Client.DepositStates;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>A token's deposits are held until its declared decimals are those of its contract (docs/build/deposits.md).</summary>
public sealed class TokenDecimalsTests(WalletSite site) : DepositTests(site)
{
    private const string DecimalsCall = "0x313ce567";

    [Fact]
    public async Task An_account_is_not_watched_until_its_tokens_have_their_contracts_decimals()
    {
        var (account, _, correctAsync) = await OpenUnwatchedAsync("refused", declared: 2);
        Assert.Equal(RefusalCode.ChainMismatch, (await Site.Wallet.GetAddressAsync(account.Name, "alice", null, Cancellation)).Code());
        Assert.Equal(RefusalCode.ChainMismatch, (await Site.Wallet.WatchAsync(account.Name, new WatchOrder(), Cancellation)).Code());

        await correctAsync();

        Assert.Null((await Site.Wallet.GetAddressAsync(account.Name, "alice", null, Cancellation)).Refusal);
    }

    [Fact]
    public async Task Deposits_with_wrong_decimals_are_held_and_count_once_when_the_rules_are_corrected()
    {
        var (account, token, correctAsync) = await OpenAsync("misdeclared", declared: 2);
        var (alice, other) = (Evm(await AddressAsync(account, "alice")), await Site.OpenAsync());
        await Site.Chain.MintAsync(token, alice, 1_000_000, Cancellation);
        await Site.Chain.MintAsync(token, alice, 2_500_000, Cancellation);
        await Site.Chain.MintAsync(Site.Usdc, alice, 7_000_000, Cancellation);
        await Site.Chain.MintAsync(Site.Usdc, Evm(await AddressAsync(other, "bob")), 8_000_000, Cancellation);

        Assert.Equal([("7", "USDC")], (await SettleAsync(account)).Select(deposit => (deposit.Amount, deposit.Asset)));
        Assert.Equal(["alarm.raised decimals", "deposit.seen 7", "deposit.final 7"], await FeedAsync(account));
        Assert.Contains("has 6 decimals", (await WatchOfAsync(account)).Problem, StringComparison.Ordinal);
        Assert.Equal((Final, null), (Assert.Single(await DepositsAsync(other)).State, (await WatchOfAsync(other)).Problem));
        Assert.Single(await RescanAsync(account, (await WatchOfAsync(account)).FirstBlock!.Value));

        await correctAsync();

        var deposits = await UntilAsync(account, Final, Final, Final);
        Assert.Equal(["1", "2.5", "7"], deposits.Select(deposit => deposit.Amount));
        Assert.Equal(deposits, await RescanAsync(account, deposits[0].Block));
        Assert.Equal(
            ["deposit.seen 1", "deposit.seen 2.5", "alarm.cleared decimals", "deposit.final 1", "deposit.final 2.5"],
            (await FeedAsync(account)).Skip(3)
        );
        Assert.Null((await WatchOfAsync(account)).Problem);
    }

    [Fact]
    public async Task A_deposit_is_held_while_the_nodes_give_no_decimals_and_counts_when_they_do()
    {
        var (account, token, _) = await OpenAsync("unread", declared: 6);
        OnDecimals(call => call.FailAsync(-32603, "internal error"));
        await Site.Chain.MintAsync(token, Evm(await AddressAsync(account, "alice")), 1_000_000, Cancellation);
        Assert.Empty(await SettleAsync(account));

        Site.Node.Reset();

        await UntilAsync(account, Final);
        Assert.Equal(["alarm.raised decimals", "deposit.seen 1", "alarm.cleared decimals", "deposit.final 1"], await FeedAsync(account));
    }

    [Fact]
    public async Task A_nodes_error_holds_nothing_once_the_decimals_were_right()
    {
        var (account, token, _) = await OpenAsync("hiccup", declared: 6);
        var alice = Evm(await AddressAsync(account, "alice"));
        await Site.Chain.MintAsync(token, alice, 1_000_000, Cancellation);
        await SettleAsync(account);

        OnDecimals(call => call.FailAsync(-32000, "execution timeout"));
        await Site.Chain.MintAsync(token, alice, 2_000_000, Cancellation);
        await SettleAsync(account);

        Assert.Equal(["deposit.seen 1", "deposit.final 1", "deposit.seen 2", "deposit.final 2"], await FeedAsync(account));
    }

    [Fact]
    public async Task A_held_deposit_whose_block_is_lost_is_never_announced()
    {
        var (account, token, correctAsync) = await OpenAsync("reorganised", declared: 2);
        var alice = Evm(await AddressAsync(account, "alice"));
        var before = (await Site.Chain.CallAsync("evm_snapshot")).GetString();
        var block = (long)(await Site.Chain.MintAsync(token, alice, 1_000_000, Cancellation)).BlockNumber;
        await UntilWatchAsync(account, "its block is read", watch => watch.Block >= block);
        await Site.Chain.CallAsync("evm_revert", before!);
        await Site.Chain.MintAsync(token, alice, 3_000_000, Cancellation);
        await SettleAsync(account);

        await correctAsync();

        await UntilAsync(account, Final);
        Assert.Equal(["alarm.raised decimals", "deposit.seen 3", "alarm.cleared decimals", "deposit.final 3"], await FeedAsync(account));
    }

    // As one that was seen before decimals were compared.
    [Fact]
    public async Task A_deposit_that_was_seen_with_wrong_decimals_does_not_become_final_with_them()
    {
        var (account, token, correctAsync) = await OpenAsync("seen-before", declared: 2);
        OnDecimals(call => call.AnswerAsync($"0x{2:x64}"));
        await Site.Chain.MintAsync(token, Evm(await AddressAsync(account, "alice")), 1_000_000, Cancellation);
        var seen = (await UntilAsync(account, Seen))[0];
        Site.Node.Reset();

        Assert.Empty(await SettleAsync(account));
        await correctAsync();

        var final = (await UntilAsync(account, Final))[0];
        Assert.Equal((seen.Id, "1"), (final.Id, final.Amount));
    }

    [Fact]
    public async Task A_token_that_does_not_tell_its_decimals_has_the_declared_ones()
    {
        var (account, token, _) = await OpenAsync("silent", declared: 2);
        OnDecimals(call => call.FailAsync(3, "execution reverted"));
        await Site.Chain.MintAsync(token, Evm(await AddressAsync(account, "alice")), 250, Cancellation);

        Assert.Equal("2.5", Assert.Single(await SettleAsync(account)).Amount);
    }

    private static async Task<IEnumerable<string>> FeedAsync(TestAccount account) =>
        (await account.EventsAsync()).Select(news => $"{news.Type} {news.Data.Deposit?.Amount ?? news.Data.Alarm?.Kind}");

    private void OnDecimals(Func<ProxiedCall, Task> answer) =>
        Site.Node.On("eth_call", call =>
            call.Parameters[0]!.ToJsonString().Contains(DecimalsCall, StringComparison.Ordinal) ? answer(call) : call.PassAsync()
        );

    // Watched from a moment at which the decimals can't be read.
    private async Task<(TestAccount Account, Asset Token, Func<Task> CorrectAsync)> OpenAsync(string name, int declared)
    {
        var opened = await OpenUnwatchedAsync(name, declared);
        OnDecimals(call => call.FailAsync(-32603, "internal error"));
        Assert.Null((await Site.Wallet.WatchAsync(opened.Account.Name, new WatchOrder(), Cancellation)).Refusal);
        Site.Node.Reset();
        return opened;
    }

    // The contract has 6 decimals.
    private async Task<(TestAccount Account, Asset Token, Func<Task> CorrectAsync)> OpenUnwatchedAsync(string name, int declared)
    {
        var token = await Site.Chain.DeployTokenAsync("EURX", 6, Cancellation);
        var policy = Site.Policy(name, rules: RulesWith(declared));
        var (key, next) = (await Site.MakeKeyAsync(policy), Site.Policy(name, rules: RulesWith(token.Decimals), after: policy));
        var account = await Site.OpenAsync(opening => opening with { KeyId = policy.KeyId });
        return (account, token, () => Site.Site.DoAsync(Site.Site.Admins.ChangePolicy(key, policy, next), next.ToUtf8()));

        PolicyRules RulesWith(int decimals) =>
            PolicyRules
                .Create(
                    [PolicyRule.Understand("permit transfer").Value],
                    [new("eip155:31337", token.ContractAddress!, "EURX", decimals)],
                    [],
                    []
                )
                .Value;
    }
}
