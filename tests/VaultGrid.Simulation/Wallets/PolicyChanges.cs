using VaultGrid.Model.Rules;

namespace VaultGrid.Simulation;

/// <summary>The changes of a policy that keep requests.</summary>
internal static class PolicyChanges
{
    /// <summary>More changes than a key's evidence keeps.</summary>
    public const int Often = 24;

    /// <summary>A key without a wallet has no prices, and only gets the next number.</summary>
    public static async Task ChangePriceAsync(Scene scene, Site site, int times = 1)
    {
        for (var done = 0; done < times; done++)
            await scene.Key.ChangeRoutinelyAsync(site, policy => NextPrice(scene, policy));
    }

    public static Outcome<KeyPolicy> NextPrice(Scene scene, KeyPolicy policy, uint markup = 0) =>
        scene.Business?.Desk.Chains[0].Coin.Symbol is { } coin
            ? RoutineChanges.SetPrices(policy, [PolicyPrice.Understand($"{coin} {3000 + policy.Number + markup} USD 2027-01-01").Value])
            : policy.Following(policy, keepsRequests: true);

    /// <summary>Two people execute their changes of the same policy at the same moment.</summary>
    public static Task RaceAsync(Scene scene, Site site) => Task.WhenAll(ChangePriceAsync(scene, site), scene.Key.ChangePolicyAsync(site));

    /// <summary>Removes a payee whose payment is signed, and on an EVM chain waits behind another.</summary>
    public static async Task RemovePaidPayeeAsync(Scene scene)
    {
        var (business, desk) = (scene.Business!, scene.Business!.Desk);
        var (policy, _) = await scene.Key.DescribeAsync(desk.Estate.Home);
        if (!policy.HasPayee(desk.Chains[0].Ledger.StrangerAddress(Payees.Changing)))
            await ChangePayeeAsync(scene.Key, desk);

        business.Withdrawals.Follow(business.Orders.Slow(desk.Hot, TimeSpan.FromSeconds(20)));
        await scene.World.SleepAsync(1);
        business.Withdrawals.Follow(business.Orders.SmallFor(Payees.Changing, desk.Hot));
        await scene.World.SleepAsync(5);
        await ChangePayeeAsync(scene.Key, desk);
    }

    public static async Task ChangePayeeAsync(KeptKey key, Desk desk)
    {
        var address = desk.Chains[0].Ledger.StrangerAddress(Payees.Changing);
        var (number, adds) = (0UL, false);
        await key.ChangeRoutinelyAsync(desk.Estate.Home, policy =>
        {
            var removal = RoutineChanges.RemovePayee(policy, address, null);
            (number, adds) = (policy.Number + 1, removal.Refusal is not null);
            desk.Payees.OnChanging(number);
            return adds ? RoutineChanges.AddPayee(policy, address, null, null) : removal;
        });
        desk.Payees.OnChanged(number, adds);
    }
}
