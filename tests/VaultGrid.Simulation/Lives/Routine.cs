using VaultGrid.Model.Rules;

namespace VaultGrid.Simulation;

/// <summary>Changes that keep requests, and what a desk expects of the payments that wait meanwhile.</summary>
internal static class Routine
{
    /// <summary>More changes than a key's evidence keeps.</summary>
    public const int Often = 24;

    // Beyond the payees of a life's withdrawals.
    private const int FirstPayee = 100;

    public static async Task ChangeAsync(Scene scene, Site site, int times)
    {
        for (var done = 0; done < times; done++)
            await scene.Key.ChangeRoutinelyAsync(site, policy => Next(policy, scene.Business?.Desk.Chain));
    }

    public static async Task PayThroughAsync(Scene scene, Site site)
    {
        if (await TryAsync(scene, scene.Business!.Desk, site).WhyNot() is { } why)
            scene.Business.Desk.World.Break(Promise.RoutineEndsNothing, why);
    }

    private static Outcome<KeyPolicy> Next(KeyPolicy policy, SimulatedChain? chain)
    {
        if (chain is null)
            return policy.Following(policy, keepsRequests: true);
        return policy.Number % 2 == 0
            ? RoutineChanges.SetPrices(policy, [PolicyPrice.Understand($"{chain.Coin} {3000 + policy.Number} USD 2027-01-01").Value])
            : RoutineChanges.AddPayee(
                policy,
                chain.Ledger.StrangerAddress(FirstPayee + (int)policy.Number),
                $"payee-{policy.Number}",
                null
            );
    }

    private static async Task TryAsync(Scene scene, Desk desk, Site site)
    {
        var (grid, world) = (desk.Estate.Home.Grid, desk.World);
        await ((SharedKey)scene.Key).TestBackupAsync();
        await ChangeAsync(scene, site, times: 3);
        await world.SleepAsync(60);
        var kept = await OrderAsync("payee-1");
        await OrderAsync("payee-3");
        await ChangeAsync(scene, site, Often);
        await scene.Key.ChangeRoutinelyAsync(site, policy => RoutineChanges.RemovePayee(policy, "payee-3", null));
        await world.SleepAsync(60);
        Demand(await StatusAsync("payee-3") is { State: PaymentStates.Dropped, IdIsFree: true }, "a removed payee's payment still waits");

        // A backend that has restarted compares its order again, and an approver reads it by the names of its own policy.
        var request = (await OrderAsync("payee-1")).Request!.Request;
        Demand(request.Id == kept.Request!.Request.Id, "the payment has another request");
        var context = await ReadingContext.AskAsync(grid, request, default);
        Demand(context.PolicyOf(request)?.Number < context.JudgeOf(request)?.Number, "approvers lack the request's own policy");
        var document = (await grid.GetRequestAsync(request.Id, default).OrSetback()).Document?.ToArray();
        var worth = RequestBrief.Of(request, document, context, []).Facts.Where(fact => fact.Label == "worth now");
        var price = context.JudgeOf(request)!.Rules!.Prices[0].Worth;
        Demand(worth.Any(fact => fact.Value.Contains($": {price} of", StringComparison.Ordinal)), "approvers see only the old price");

        desk.Chain.Ledger.IsCongested = true;
        await desk.Estate.Admins.ApproveAsync(desk.Estate.Home, request.Id);
        await world.SleepAsync(15);
        await ChangeAsync(scene, site, times: 1);
        var faster = await grid.Wallet.SpeedUpAsync(Desk.Treasury, "payee-1", new(), default).OrSetback();
        Demand(faster.Transactions is [_, .., { Hash: not null }], $"the speed-up is not signed: {faster.Detail}");
        desk.Chain.Ledger.IsCongested = false;
        await world.SleepAsync(60);
        Demand((await StatusAsync("payee-1")).State == PaymentStates.Final, "the payment is not final");

        var phones = desk.Estate.Admins.Papers.Admins.Select(admin => new TestPhone(admin).Passkey);
        await scene.Key.ChangeRoutinelyAsync(site, policy => policy.WithOwnPasskeys(phones).Following(policy, keepsRequests: true));
        await DemandBackupAsync(BackupStates.Tested);
        await scene.Key.ChangeRoutinelyAsync(site, policy => policy.WithOwnPasskeys([]).Following(policy, keepsRequests: false));
        await DemandBackupAsync(BackupStates.Outdated);

        async Task DemandBackupAsync(string state)
        {
            await world.SleepAsync(60);
            var safety = (await grid.ListKeySafetyAsync(new(), default).OrSetback()).Items.Single();
            Demand(safety.Backup == state, $"the backup is {safety.Backup}, not {state}");
        }

        Task<PaymentStatus> StatusAsync(string id) => grid.Wallet.GetPaymentAsync(Desk.Treasury, id, default).OrSetback();

        Task<VerifiedOrder<PaymentStatus>> OrderAsync(string payee) =>
            new OrderVerifier(grid, verifier: null)
                .SendAsync(
                    Desk.Treasury,
                    new()
                    {
                        Id = payee,
                        To = payee,
                        Amount = "1",
                    },
                    default
                )
                .OrSetback();
    }

    private static void Demand(bool holds, string otherwise)
    {
        if (!holds)
            throw new SetbackException(otherwise);
    }
}
