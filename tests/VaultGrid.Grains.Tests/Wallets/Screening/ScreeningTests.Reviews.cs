using static VaultGrid.Client.ReviewDecision;

namespace VaultGrid.Grains.Tests.Wallets;

// No screener runs in these.
public sealed partial class ScreeningTests
{
    [Fact]
    public async Task Reviewer_decides_each_payment_once_while_its_caller_is_away()
    {
        await using var account = await ScreenedAccount.OpenAsync(screening, isReviewed: true);
        var carol = ReviewerOf(account, screening.Reviewer);
        var own = account.Order("own") with { CallerSigns = true, FillGaps = true };
        Assert.Null((await Site.Wallet.SendAsync(account.Name, own, Cancellation)).Refusal);
        await account.ApproveAsync(account.Order("refused") with { Purpose = "=1+1" });
        var waiting = await FindAsync("own");
        Assert.Equal("no verdict of screen", waiting.Why);
        Assert.Equal(RefusalCode.ApprovalMalformed, (await carol.DecideAsync(waiting, Clear, "", Cancellation)).Refusal?.Code);
        var swapped = waiting with { Sheet = (await FindAsync("refused")).Sheet };
        Assert.Equal(RefusalCode.GridUnverified, (await carol.DecideAsync(swapped, Clear, "known", Cancellation)).Refusal?.Code);

        await DecideAsync(carol, await FindAsync("refused"), Refuse, "@file \"17\";-2");
        await DecideAsync(carol, waiting, Clear);

        Assert.Empty(await account.ScreeningsAsync(ScreeningStates.Waiting));
        Assert.Equal(RefusalCode.StateConflict, (await carol.DecideAsync(waiting, Refuse, "late", Cancellation)).Refusal?.Code);
        Assert.NotNull((await account.PayAsync(own)).Hash);
        Assert.Equal(PaymentStates.Dropped, (await account.EndOfAsync("refused")).State);
        await using var csv = new StringWriter();
        var export = new CaseExport(account.Status.Clusters[0], account.Status.Key!.Value);
        Assert.Equal(3, (await export.WriteAsync(Site.Wallet, csv, Cancellation)).Value);
        Assert.Equal(0, (await (export with { Before = DateTimeOffset.UnixEpoch }).WriteAsync(Site.Wallet, csv, Cancellation)).Value);
        Assert.Contains(",\"'=1+1\",", csv.ToString(), StringComparison.Ordinal);
        Assert.Contains(",\"client/carol\",\"'@file \"\"17\"\";'-2\",", csv.ToString(), StringComparison.Ordinal);

        async Task<ScreeningStatus> FindAsync(string id) => (await carol.FindAsync($"{account.Name}/{id}", Cancellation)).Value;
    }

    [Fact]
    public async Task Reviewers_freeze_is_lifted_by_no_verdict_from_before_it()
    {
        await using var account = await ScreenedAccount.OpenAsync(screening, holdsDeposits: true, isReviewed: true);
        var carol = ReviewerOf(account, screening.Reviewer);
        await DepositAsync(account, await account.Swept.AddressOfAsync("alice"));
        await UntilDepositsAsync(account, DepositStates.Held);
        var deposit = Assert.Single(await account.Swept.DepositsAsync()).Id;
        var cleared = await DecideAsync(carol, (await carol.FindAsync(deposit, Cancellation)).Value, Clear);
        var byScreener = await ReviewerOf(account, screening.Screener).DecideAsync(cleared, Freeze, "an alert", Cancellation);
        Assert.Equal(RefusalCode.ApprovalStranger, byScreener.Refusal?.Code);

        var frozen = await DecideAsync(carol, cleared, Freeze);
        Assert.Equal(frozen.Freeze, (await DecideAsync(carol, frozen, Freeze, "repeated")).Freeze);
        Assert.Equal(RefusalCode.StateConflict, (await account.AddAsync(cleared.Verdicts[0])).Refusal?.Code);
        Assert.Equal(
            RefusalCode.ApprovalInvalid,
            (await account.AddAsync(cleared.Verdicts[0] with { Freeze = frozen.Freeze })).Refusal?.Code
        );
        Assert.NotNull((await ReviewerOf(account, screening.Screener).DecideAsync(frozen, Clear, "fine", Cancellation)).Refusal);

        var thawed = await DecideAsync(carol, frozen, Clear);
        Assert.Equal(ScreeningStates.Cleared, (await account.AddAsync(frozen.Verdicts[0])).Value.State);
        frozen = await DecideAsync(carol, thawed, Freeze);
        Assert.Equal(RefusalCode.StateConflict, (await account.AddAsync(thawed.Verdicts[^1])).Refusal?.Code);
        Assert.Equal(["cleared", "froze", "cleared", "froze"], frozen.History().Select(verdict => verdict.Deed()));

        Assert.Equal(ScreeningStates.Frozen, (await account.ReleaseAsync(frozen.Id, admin: 0, frozen.Freeze)).Value.State);
        Assert.Equal(ScreeningStates.Released, (await account.ReleaseAsync(frozen.Id, admin: 1, frozen.Freeze)).Value.State);
        account.StartScreener();
        await account.Swept.SweepUntilAsync(SweepStates.Final);
        await VaultSite.UntilAsync("the log has the freeze", async () =>
            (await AuditAsync()).Any(entry =>
                entry.Action == "wallet.frozen" && entry.Subject == $"client/carol {account.Name} {deposit} file 17"
            )
        );
    }

    private static async Task<ScreeningStatus> DecideAsync(
        Reviewer reviewer,
        ScreeningStatus status,
        ReviewDecision decision,
        string reason = "file 17"
    ) => (await reviewer.DecideAsync(status, decision, reason, Cancellation)).Value;

    private Reviewer ReviewerOf(ScreenedAccount account, TlsIdentity identity) =>
        new(Site.Client, identity, account.Status.Clusters[0], account.Status.Key!.Value) { Time = TestClock.Current };
}
