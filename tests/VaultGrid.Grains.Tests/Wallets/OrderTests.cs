using VaultGrid.Model.Rules;
using static VaultGrid.Client.PaymentStates;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Orders that are repeated, and orders that meet a key's rules.</summary>
[OnLoop]
public sealed class OrderTests(WalletSite site) : WalletTests(site)
{
    [Fact]
    public async Task An_order_that_is_repeated_in_another_spelling_is_the_same_payment()
    {
        var account = await Site.OpenAsync();
        var order = account.Order("invoice", "0.5");
        var first = (await account.TryAsync(order)).Value;

        PaymentOrder[] same = [order with { Amount = "0.50" }, order with { To = order.To.ToLowerInvariant(), Asset = "eth" }];
        foreach (var again in same)
            Assert.Equal(first.RequestId, (await account.TryAsync(again)).Value.RequestId);

        PaymentOrder[] others =
        [
            order with
            {
                Amount = "0.51",
            },
            order with
            {
                Asset = "USDC",
            },
            order with
            {
                Data = new byte[4],
            },
            order with
            {
                To = account.Status.Address,
            },
        ];
        foreach (var other in others)
            Assert.Equal(RefusalCode.WalletConflict, (await account.TryAsync(other)).Refusal?.Code);
    }

    [Fact]
    public async Task An_order_whose_permit_has_ended_is_refused()
    {
        var policy = Site.Policy("ended", rules: Rules("permit transfer until 2020-01-01T00:00:00Z"));
        await Site.MakeKeyAsync(policy);
        var account = await Site.OpenAsync(opening => opening with { KeyId = policy.KeyId });

        var refusal = (await account.TryAsync(account.Order("late"))).Refusal;
        Assert.Equal(RefusalCode.PolicyRules, refusal?.Code);
        Assert.Contains("has ended", refusal!.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_approved_payment_says_that_its_permit_has_ended()
    {
        // The client's permit lets the order in, as the other one would have before its end.
        var rules = Rules("permit transfer until 2020-01-01T00:00:00Z", "permit transfer fee 1 ETH by payouts");
        var policy = Site.Policy("lapsed", rules: rules) with
        {
            Permissions = [new("vaultgrid://client/payouts", default, KeyOperations.Sign)],
        };
        await Site.MakeKeyAsync(policy);
        var account = await Site.OpenAsync(opening => opening with { KeyId = policy.KeyId });

        await account.ApproveAsync(await account.SendAsync("late"));

        Assert.Equal(Unsigned, (await account.UntilItSaysAsync("late", "its permit has ended, so no approval helps")).State);
    }

    [Fact]
    public async Task A_gap_that_the_rules_kept_open_is_filled_once_a_new_policy_permits_it()
    {
        const string Payee = "0x8617E340B3D01FA5F11F306F4090FD50E238070D";
        var policy = Site.Policy("narrow", rules: Rules($"permit transfer to {Payee}"));
        var key = await Site.MakeKeyAsync(policy);
        var account = await Site.OpenAsync(opening => opening with { KeyId = policy.KeyId });
        Assert.Null((await account.TryAsync(account.Order("first") with { To = Payee, Unlisted = true })).Refusal);
        await account.PayAsync(account.Order("second") with { To = Payee, Unlisted = true }, Signed);
        Assert.Equal(Dropped, (await account.CancelAsync("first")).Value.State);
        await account.UntilItSaysAsync("second", "no transfer of nothing could be ordered");

        var next = Site.Policy("narrow", rules: Rules("permit transfer"), after: policy);
        await Site.Site.DoAsync(Site.Site.Admins.ChangePolicy(key, policy, next), next.ToUtf8());
        await account.UntilItSaysAsync("second", "gap-0-3");
    }

    private static PolicyRules Rules(params string[] rules) =>
        PolicyRules.Create(rules.Select(rule => PolicyRule.Understand(rule).Value), [new("eip155:31337", "coin", "ETH", 18)], [], []).Value;
}
