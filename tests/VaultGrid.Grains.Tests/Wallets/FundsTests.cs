using System.Globalization;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>What orders reserve of an account, by books that the test keeps itself.</summary>
[OnLoop]
public sealed class FundsTests(WalletSite site) : WalletTests(site)
{
    private const decimal Funded = 10;

    [Fact]
    public async Task Orders_reserve_their_amounts_and_fees_and_are_refused_beyond_the_rest()
    {
        var random = Seeded.New(out var seed, usual: Soak.IsOn ? null : 1);
        TestContext.Current.TestOutputHelper!.WriteLine(seed);
        var account = await Site.OpenAsync();
        await Site.Chain.MintAsync(Site.Usdc, account.Address, 10_000_000, Cancellation);
        var waiting = new List<PaymentStatus>();
        for (var step = 0; step < 12; step++)
        {
            var asset = random.GetItems(["ETH", "USDC"], 1)[0];
            var order = Order($"WD-{step}", asset, random.Next(1, 80) / 100m);
            waiting.Add((await account.TryAsync(order)).Value);
            if (random.Next(4) == 0)
            {
                Assert.Equal(PaymentStates.Dropped, (await account.CancelAsync(waiting[^1].Id)).Value.State);
                waiting.RemoveAt(waiting.Count - 1);
            }

            Assert.All(await account.BalancesAsync(), balance => Assert.Equal(Left(balance.Asset), Number(balance.Available)));
            Assert.Equal(RefusalCode.ChainFunds, (await account.TryAsync(Order("no-fee-left", "ETH", Left("ETH")))).Refusal?.Code);
            Assert.Equal(RefusalCode.ChainFunds, (await account.TryAsync(Order("more", "USDC", Left("USDC") + 0.000001m))).Refusal?.Code);
        }

        var rivals = await Task.WhenAll(
            Enumerable.Range(0, 3).Select(rival => account.TryAsync(Order($"rest-{rival}", "USDC", Left("USDC"))))
        );
        Assert.Single(rivals, answer => answer.Refusal is null);

        PaymentOrder Order(string id, string asset, decimal amount) =>
            account.Order(id, amount.ToString(CultureInfo.InvariantCulture)) with
            {
                Asset = asset,
            };

        decimal Left(string asset)
        {
            var amounts = waiting.Where(payment => payment.Asset == asset).Sum(payment => Number(payment.Amount));
            var fees = waiting.Where(payment => payment.Coin == asset).Sum(payment => Number(payment.Transactions[0].MaxFee));
            return Funded - amounts - fees;
        }
    }

    [Fact]
    public async Task An_id_is_repeated_only_with_the_same_payee_amount_asset_and_data()
    {
        var account = await Site.OpenAsync();
        var order = account.Order("WD-1");
        PaymentOrder[] others =
        [
            order with
            {
                To = account.Status.Address,
            },
            order with
            {
                Amount = "2",
            },
            order with
            {
                Asset = "USDC",
            },
            order with
            {
                Data = new byte[1],
            },
        ];
        var first = (await account.TryAsync(order)).Value;

        foreach (var other in others)
            Assert.Equal(RefusalCode.WalletConflict, (await account.TryAsync(other)).Refusal?.Code);
        Assert.Equal(first.RequestId, (await account.TryAsync(order)).Value.RequestId);
    }

    private static decimal Number(string amount) => decimal.Parse(amount, CultureInfo.InvariantCulture);
}
