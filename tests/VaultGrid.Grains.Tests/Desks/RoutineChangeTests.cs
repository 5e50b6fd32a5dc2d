using VaultGrid.Simulation;

namespace VaultGrid.Grains.Tests.Desks;

/// <summary>Changes that keep requests, and what a desk expects of the payments that wait meanwhile.</summary>
[OnLoop, Long]
public sealed class RoutineChangeTests : SimulatedDeskTests
{
    // Beyond the payees of a life's withdrawals.
    private const int FirstPayee = 100;

    [Fact]
    public async Task Approved_payment_to_a_payee_whose_removal_was_overtaken_ends_and_holds_no_other_up()
    {
        await OpenAsync("evm+treasury");
        var (site, changes, admins) = (Desk.Estate.Home, Scene.Key.Changes, Desk.Estate.Admins);
        var (stolen, other) = (Chain.Ledger.StrangerAddress(FirstPayee), Chain.Ledger.StrangerAddress(FirstPayee + 1));
        await Scene.Key.ChangeRoutinelyAsync(site, policy => RoutineChanges.AddPayees(policy, [new(stolen), new(other)]));
        await Desk.World.SleepAsync(60);
        var doomed = await OrderAsync("stolen", stolen);
        var (basis, holders) = await Scene.Key.DescribeAsync(site);
        var removal = await changes.FileAsync(basis, RoutineChanges.RemovePayee(basis, stolen, null), holders);

        await OvertakenRemoval.ApproveAsync(Scene, removal, admin: 0);
        await PolicyChanges.ChangePriceAsync(Scene, site);
        await Desk.World.SleepAsync(2);
        await OvertakenRemoval.ApproveAsync(Scene, removal, admin: 1);
        await admins.ApproveAsync(site, doomed.RequestId!.Value);
        await Desk.World.SleepAsync(10);
        await admins.ApproveAsync(site, (await OrderAsync("other", other)).RequestId!.Value);
        await Desk.World.SleepAsync(60);

        Assert.Equal(PaymentStates.Dropped, await StateAsync("stolen"));
        Assert.Equal(PaymentStates.Final, await StateAsync("other"));

        Task<PaymentStatus> OrderAsync(string id, string payee) =>
            Wallet
                .SendAsync(
                    "treasury",
                    new()
                    {
                        Id = id,
                        To = payee,
                        Amount = "1",
                    },
                    VaultSite.Cancellation
                )
                .OrSetback();

        async Task<string> StateAsync(string id) =>
            (await Wallet.GetPaymentAsync("treasury", id, VaultSite.Cancellation).OrSetback()).State;
    }

    [Fact]
    public async Task Payment_outlives_new_payees_and_prices_and_one_to_a_removed_payee_ends()
    {
        await OpenAsync("evm+treasury");
        var (site, grid, world) = (Desk.Estate.Home, Desk.Estate.Home.Grid, Desk.World);
        await ((SharedKey)Scene.Key).TestBackupAsync();
        await AddPayeeAsync(1);
        await PolicyChanges.ChangePriceAsync(Scene, site);
        await AddPayeeAsync(3);
        await world.SleepAsync(60);
        var kept = await OrderAsync("payee-1");
        await OrderAsync("payee-3");
        await PolicyChanges.ChangePriceAsync(Scene, site, PolicyChanges.Often);
        await Scene.Key.ChangeRoutinelyAsync(site, policy => RoutineChanges.RemovePayee(policy, "payee-3", null));
        await world.SleepAsync(60);
        Assert.True(
            await StatusAsync("payee-3") is { State: PaymentStates.Dropped, IdIsFree: true },
            "a removed payee's payment still waits"
        );

        // A backend that has restarted compares its order again, and an approver reads it by the names of its own policy.
        var request = (await OrderAsync("payee-1")).Request!.Request;
        Assert.True(request.Id == kept.Request!.Request.Id, "the payment has another request");
        var context = await ReadingContext.AskAsync(grid, request, VaultSite.Cancellation);
        Assert.True(context.PolicyOf(request)?.Number < context.JudgeOf(request)?.Number, "approvers lack the request's own policy");
        var document = (await grid.GetRequestAsync(request.Id, VaultSite.Cancellation).OrSetback()).Document?.ToArray();
        var worth = RequestBrief.Of(request, document, context, []).Facts.Where(fact => fact.Label == "worth now");
        var price = context.JudgeOf(request)!.Rules!.Prices[0].Worth;
        Assert.True(worth.Any(fact => fact.Value.Contains($": {price} of", StringComparison.Ordinal)), "approvers see only the old price");

        // Fees rise only once it is sent: before, the wallet would raise its first offer.
        Chain.Sent += (_, _) => Chain.Ledger.IsCongested = true;
        await Desk.Estate.Admins.ApproveAsync(Desk.Estate.Home, request.Id);
        await world.SleepAsync(15);
        await PolicyChanges.ChangePriceAsync(Scene, site);
        var faster = await grid.Wallet.SpeedUpAsync("treasury", "payee-1", new(), VaultSite.Cancellation).OrSetback();
        Assert.True(faster.Transactions is [_, .., { Hash: not null }], $"the speed-up is not signed: {faster.Detail}");
        Chain.Ledger.IsCongested = false;
        await world.SleepAsync(60);
        Assert.True((await StatusAsync("payee-1")).State == PaymentStates.Final, "the payment is not final");

        var phones = Desk.Estate.Admins.Papers.Admins.Select(admin => new TestPhone(admin).Passkey);
        await Scene.Key.ChangeRoutinelyAsync(site, policy => policy.WithOwnPasskeys(phones).Following(policy, keepsRequests: true));
        await DemandBackupAsync(BackupStates.Tested);
        await Scene.Key.ChangeRoutinelyAsync(site, policy => policy.WithOwnPasskeys([]).Following(policy, keepsRequests: false));
        await DemandBackupAsync(BackupStates.Outdated);

        Task AddPayeeAsync(int number) =>
            Scene.Key.ChangeRoutinelyAsync(site, policy =>
                RoutineChanges.AddPayee(policy, Chain.Ledger.StrangerAddress(FirstPayee + number), $"payee-{number}", null)
            );

        async Task DemandBackupAsync(string state)
        {
            await world.SleepAsync(60);
            var safety = (await grid.ListKeySafetyAsync(new(), VaultSite.Cancellation).OrSetback()).Items.Single();
            Assert.True(safety.Backup == state, $"the backup is {safety.Backup}, not {state}");
        }

        Task<PaymentStatus> StatusAsync(string id) => grid.Wallet.GetPaymentAsync("treasury", id, VaultSite.Cancellation).OrSetback();

        Task<VerifiedOrder<PaymentStatus>> OrderAsync(string payee) =>
            new OrderVerifier(grid, verifier: null)
                .SendAsync(
                    "treasury",
                    new()
                    {
                        Id = payee,
                        To = payee,
                        Amount = "1",
                    },
                    VaultSite.Cancellation
                )
                .OrSetback();
    }
}
