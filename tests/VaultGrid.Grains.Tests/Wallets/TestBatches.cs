using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Orders and follows batches on the <see cref="WalletSite"/>.</summary>
internal static class TestBatches
{
    public static BatchOrder Order(string id, params Payout[] payouts) => new() { Id = id, Payouts = payouts };

    public static Payout Payout(this TestAccount account, string id, string amount = "1") =>
        new()
        {
            Id = id,
            To = account.Payee,
            Amount = amount,
        };

    public static Task<Outcome<BatchStatus>> SendAsync(this WalletSite site, TestAccount account, BatchOrder order) =>
        site.Wallet.SendBatchAsync(account.Name, order, VaultSite.Cancellation);

    /// <summary>Waits until every payout has a state.</summary>
    public static async Task<BatchStatus> UntilAsync(this WalletSite site, BatchStatus batch, string state)
    {
        // The SDK's wait pauses in real time, in which the loop's clock would race ahead.
        if (LoopLease.World is not null)
        {
            await VaultSite.UntilAsync($"all payouts are {state}", async () =>
            {
                batch = (await site.Wallet.GetBatchAsync(batch.Account, batch.Id, VaultSite.Cancellation)).Value;
                return batch.Payouts.All(payout => payout.State == state);
            });
        }

        using var timeout = new CancellationTokenSource(TestAccount.Patience);
        batch = (await site.Wallet.WaitAsync(batch, state, progress: null, timeout.Token)).Value;
        Assert.All(batch.Payouts, payout => Assert.Equal(state, payout.State));
        return batch;
    }

    /// <summary>What approvers read, in the terminal and in the console.</summary>
    public static async Task<ImmutableArray<SummaryLine>> SummaryAsync(this WalletSite site, BatchStatus batch)
    {
        var filed = (await site.Site.Grid.GetRequestAsync(batch.RequestId, VaultSite.Cancellation)).Value;
        var request = RequestDocument.Parse(filed.Request!.Value.Span).Value.Request;
        return RequestSummary.Of(request, filed.Document!.Value.ToArray(), KnownNames.Usual).Value;
    }
}
