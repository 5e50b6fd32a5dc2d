using static VaultGrid.Client.PaymentStates;

namespace VaultGrid.Grains.Tests.Wallets;

public sealed partial class ScreeningTests
{
    [Theory, OnLoop]
    [InlineData(KeyCustody.Copied, false)]
    [InlineData(KeyCustody.Dealt, false)]
    [InlineData(KeyCustody.Shared, false)]
    [InlineData(KeyCustody.Copied, true)]
    [InlineData(KeyCustody.Shared, true)]
    public async Task Cleared_payment_is_paid_and_a_refused_one_ends_with_the_reason(KeyCustody custody, bool isBitcoin)
    {
        await using var account = await ScreenedAccount.OpenAsync(screening, custody, isBitcoin);
        var listed = account.Screener.List(account.NewPayee());
        account.StartScreener();

        await account.PayAsync(account.Order("own-listed", listed));
        await account.ApproveAsync(account.Order("approved-listed", listed, "0.2"));
        await account.PayAsync(account.Order("own"));
        await account.ApproveAsync(account.Order("approved"));

        foreach (var way in (string[])["own", "approved"])
        {
            var refused = await account.EndOfAsync($"{way}-listed");
            Assert.Equal((Dropped, null, ListScreener.ReasonFor(listed)), (refused.State, refused.Hash, refused.Screening!.Reason));
            Assert.Equal(Final, (await account.EndOfAsync(way)).State);
        }

        Assert.Equal(4, account.Screener.Asked.Count);
        await VaultSite.UntilAsync("the log has the verdicts", async () =>
        {
            var noted = (await AuditAsync()).Where(entry =>
                entry.Subject.StartsWith($"client/screen {account.Name} ", StringComparison.Ordinal)
            );
            return noted.Any(entry => entry.Action == "wallet.cleared")
                && noted.Any(entry => entry.Action == "wallet.refused" && entry.Subject.EndsWith("is listed", StringComparison.Ordinal));
        });
    }

    [Theory, OnLoop, InlineData(false), InlineData(true)]
    public async Task Payment_that_waits_says_so_and_holds_up_no_other(bool isBitcoin)
    {
        await using var account = await ScreenedAccount.OpenAsync(screening, isBitcoin: isBitcoin);
        var doubtful = account.Screener.Ponder(account.NewPayee());
        account.StartScreener();

        await account.ApproveAsync(account.Order("approved", doubtful));
        await account.Payer.PayAsync(account.Order("own", doubtful), Cancellation);
        await account.PayAsync(account.Order("later"));

        Assert.Equal(Final, (await account.EndOfAsync("later")).State);
        foreach (var waiting in await Task.WhenAll(account.GetAsync("approved"), account.GetAsync("own")))
        {
            Assert.Equal((Unsigned, null, ScreeningStates.Waiting), (waiting.State, waiting.Nonce, waiting.Screening!.State));
            Assert.Contains("waits for screening by 'screen'", waiting.Detail, StringComparison.Ordinal);
        }

        Assert.Equal(["approved", "own"], (await account.ScreeningsAsync(ScreeningStates.Waiting)).Select(one => one.Payment));

        account.Screener.Forget(doubtful);
        await account.PayAsync(account.Order("own", doubtful));
        Assert.Equal((Final, Final), ((await account.EndOfAsync("own")).State, (await account.EndOfAsync("approved")).State));
    }

    [Theory, OnLoop]
    [InlineData(false, false)]
    [InlineData(false, true)]
    [InlineData(true, false)]
    [InlineData(true, true)]
    public async Task Fee_is_raised_while_the_screener_is_away(bool isBitcoin, bool isOwnCall)
    {
        await using var account = await ScreenedAccount.OpenAsync(screening, isBitcoin: isBitcoin);
        account.StartScreener();
        await Site.Chain.AutomineAsync(false, Cancellation);
        try
        {
            await (isOwnCall ? account.PayAsync(account.Order("slow")) : account.ApproveAsync(account.Order("slow")));
            var first = await SentAsync(besides: null);
            await account.Screener.StopAsync();

            var raised = (await Site.Wallet.SpeedUpAsync(account.Name, "slow", new(), Cancellation)).Value;
            if (isOwnCall)
                Assert.Null((await account.Payer.SignAsync(raised, Cancellation)).Refusal);

            var second = await SentAsync(besides: first.Hash);
            Assert.Equal(second.Hash, (await account.EndOfAsync("slow")).Hash);
        }
        finally
        {
            await Site.Chain.AutomineAsync(true, Cancellation);
        }

        Task<PaymentStatus> SentAsync(string? besides) =>
            Wait.ForAsync("it is sent", async () =>
                await account.GetAsync("slow") is { State: Sent } sent && sent.Hash != besides ? sent : null
            );
    }

    [Fact, OnLoop]
    public async Task Batch_pays_all_but_its_refused_payee()
    {
        await using var account = await ScreenedAccount.OpenAsync(screening);
        var payouts = PayoutsOf(account);
        account.Screener.List(payouts[1].To);
        account.StartScreener();

        await SendAsync(account, "batch", payouts);

        var ends = await Task.WhenAll(payouts.Select(payout => account.EndOfAsync(payout.Id)));
        Assert.Equal([Final, Dropped, Final], ends.Select(end => end.State));
        Assert.Equal(ListScreener.ReasonFor(payouts[1].To), ends[1].Screening!.Reason);
        Assert.Equal("0", await account.Swept.BalanceAsync(payouts[1].To));
    }

    [Theory, OnLoop, InlineData(0), InlineData(1)]
    public async Task Bitcoin_batch_ends_for_its_refused_payee_and_frees_the_others(int refused)
    {
        await using var account = await ScreenedAccount.OpenAsync(screening, isBitcoin: true);
        var payouts = PayoutsOf(account);
        var listed = account.Screener.List(payouts[refused].To);
        account.StartScreener();

        await SendAsync(account, "first", payouts);

        var ends = await Task.WhenAll(payouts.Select(payout => account.EndOfAsync(payout.Id)));
        Assert.All(ends, end => Assert.Equal((Dropped, end.To != listed), (end.State, end.IdIsFree is true)));

        payouts.RemoveAt(refused);
        await SendAsync(account, "second", payouts);
        Assert.Equal(Final, (await account.EndOfAsync(payouts[1].Id)).State);
    }

    [Fact, OnLoop]
    public async Task Cleared_order_clears_no_other_that_pays_the_same()
    {
        await using var account = await ScreenedAccount.OpenAsync(screening);
        var order = account.Order("first") with { CallerSigns = true };
        account.StartScreener();
        await Site.Wallet.SendAsync(account.Name, order, Cancellation);
        await VaultSite.UntilAsync("it is cleared", async () => (await account.ScreeningsAsync(ScreeningStates.Cleared)).Count == 1);

        account.Screener.List(order.To);
        await account.ApproveAsync(account.Order("second", order.To));

        Assert.Equal(Dropped, (await account.EndOfAsync("second")).State);
    }

    [Fact, OnLoop]
    public async Task Quorum_with_a_permit_of_its_own_pays_while_the_screener_is_away()
    {
        string[] rules = ["permit transfer with 1 of desk screened by screen", "permit transfer"];
        await using var account = await ScreenedAccount.OpenAsync(screening, rules: rules);
        var payment = (await Site.Wallet.SendAsync(account.Name, account.Order("urgent") with { GivesWay = true }, Cancellation)).Value;

        await account.ApproveAsync(payment.RequestId!.Value, admins: ..1);
        await VaultSite.UntilAsync("it waits", async () => (await account.GetAsync("urgent")).Screening is not null);
        await account.ApproveAsync(payment.RequestId.Value, admins: 1..);

        Assert.Equal(Final, (await account.EndOfAsync("urgent")).State);
        Assert.Null((await account.GetAsync("urgent")).Screening);
        Assert.Empty(await account.ScreeningsAsync(ScreeningStates.Waiting));
    }

    [Fact, OnLoop]
    public async Task Own_call_that_waits_goes_to_the_screener_of_a_new_policy()
    {
        await using var account = await ScreenedAccount.OpenAsync(screening, KeyCustody.Copied);
        var order = account.Order("waits");
        await Site.Wallet.SendAsync(account.Name, order with { CallerSigns = true }, Cancellation);
        using var identity = await screening.AdmitScreenerAsync("second");
        await using var second = new ListScreener(Site.Connect(identity), identity);

        await account.ChangePolicyAsync(policy =>
            policy with
            {
                Permissions = [policy.Permissions[0], KeyGrant.For(identity.Certificate, KeyOperations.Sign)],
                Rules = Site.PolicyOf(KeyCustody.Copied, ["permit transfer fee 0.01 ETH by local screened by second"]).Rules,
            }
        );
        second.Start(account.Status);

        Assert.NotNull((await account.PayAsync(order)).Hash);
    }

    [Fact]
    public async Task Cancelled_payment_leaves_the_screeners_list()
    {
        await using var account = await ScreenedAccount.OpenAsync(screening, KeyCustody.Copied);
        await Site.Wallet.SendAsync(account.Name, account.Order("mistake") with { CallerSigns = true }, Cancellation);
        Assert.Single(await account.ScreeningsAsync(ScreeningStates.Waiting));

        Assert.Equal(Dropped, (await Site.Wallet.CancelAsync(account.Name, "mistake", new(), Cancellation)).Value.State);

        Assert.Empty(await account.ScreeningsAsync(ScreeningStates.Waiting));
    }

    [Fact, OnLoop]
    public async Task Neither_the_payer_nor_administrators_clear_a_payment()
    {
        await using var account = await ScreenedAccount.OpenAsync(screening);
        await account.ApproveAsync(account.Order("waits"));
        var sheet = Assert.Single(await account.ScreeningsAsync(ScreeningStates.Waiting)).Id;
        var own = VerdictOn(sheet, Site.Identity);

        Assert.Equal(RefusalCode.ApprovalStranger, (await account.AddAsync(own)).Refusal?.Code);
        var forged = own with { Certificate = screening.Screener.Certificate.Der };
        Assert.Equal(RefusalCode.ApprovalInvalid, (await account.AddAsync(forged)).Refusal?.Code);
        Assert.NotNull((await account.ReleaseAsync(sheet, admin: 0)).Refusal);
        Assert.Equal(Unsigned, (await account.GetAsync("waits")).State);

        // The verdict outlasts the silo, and so does the payment's wait for it.
        await Site.Grid.RestartSiloAsync();
        account.StartScreener();
        await VaultSite.UntilAsync("the grid is back", async () =>
            (await Site.Wallet.GetPaymentAsync(account.Name, "waits", Cancellation)).Refusal is null
        );
        Assert.Equal(Final, (await account.EndOfAsync("waits")).State);
    }

    private static ScreeningVerdict VerdictOn(Hash256 sheet, TlsIdentity signer, bool clears = true, double hoursAgo = 0)
    {
        var statement = VerdictStatement.For(sheet, clears, TestClock.Now.AddHours(-hoursAgo), "case 17");
        return ScreeningVerdict.Of(statement, "case 17", signer.Certificate.Der, signer.SignStatement(statement.ToBytes(), out _));
    }

    private static List<Payout> PayoutsOf(ScreenedAccount account) =>
        [
            .. Enumerable
                .Range(0, 3)
                .Select(number => new Payout
                {
                    Id = $"p{number}",
                    To = account.NewPayee(),
                    Amount = "0.1",
                }),
        ];

    private async Task SendAsync(ScreenedAccount account, string id, List<Payout> payouts)
    {
        var order = new BatchOrder
        {
            Id = id,
            Payouts = payouts,
            Unlisted = true,
            FillGaps = true,
        };
        await account.ApproveAsync((await Site.Wallet.SendBatchAsync(account.Name, order, Cancellation)).Value.RequestId);
    }

    private async Task<List<AuditEntryStatus>> AuditAsync()
    {
        // The silo fetches the enclaves' entries at its checks, which tests put off.
        await Site.Grid.Grains.GetGrain<IAuditLogGrain>(VaultSite.Cluster.ToString()).PullAsync(Cancellation);
        var entries = new List<AuditEntryStatus>();
        for (var query = new PageQuery { Limit = PageQuery.LimitMax }; ; )
        {
            var page = (await Site.Client.ListAuditAsync(VaultSite.Cluster, query, Cancellation)).Value;
            entries.AddRange(page.Items);
            if (page.Next is null)
                return entries;
            query = query with { After = page.Next };
        }
    }
}
