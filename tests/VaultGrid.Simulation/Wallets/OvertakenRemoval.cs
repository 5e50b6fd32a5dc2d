using VaultGrid.Model.Rules;

namespace VaultGrid.Simulation;

/// <summary>A price takes effect between the two approvals of a payee's removal. The backend then orders a payment to that payee.</summary>
internal static class OvertakenRemoval
{
    public static async Task RunAsync(Scene scene)
    {
        var business = scene.Business!;
        var (desk, changes, home) = (business.Desk, scene.Key.Changes, scene.Estate.Home);
        var address = desk.Chains[0].Ledger.StrangerAddress(Payees.Changing);
        if (!(await scene.Key.DescribeAsync(home)).Policy.HasPayee(address))
            await PolicyChanges.ChangePayeeAsync(scene.Key, desk);

        var (basis, holders) = await scene.Key.DescribeAsync(home);
        var removal = await changes.FileAsync(basis, RoutineChanges.RemovePayee(basis, address, null), holders);
        await ApproveAsync(scene, removal, admin: 0);
        await PolicyChanges.ChangePriceAsync(scene, home);
        await scene.World.SleepAsync(2);

        var (listing, _) = await scene.Key.DescribeAsync(home);
        desk.Payees.OnChanging(listing.Number + 1);
        desk.Payees.HadRemovalAtOnce = true;
        await ApproveAsync(scene, removal, admin: 1);
        var payment = business.Orders.SmallFor(Payees.Changing, desk.Hot);
        business.Withdrawals.Follow(payment);
        await scene.World.SleepAsync(20);

        // The payee may have come back meanwhile, or all who knew of the removal may be lost.
        if (!(await scene.Key.DescribeAsync(home)).Policy.Equals(listing) || scene.Estate.HasForgotten || scene.Estate.Judge.Restores > 0)
            return;
        scene.World.Reach(Mark.RemovalOvertaken);
        if (payment.TimesPaid > 0)
            scene.World.Break(
                Promise.RemovalActs,
                $"{payment.Id} was ordered after the quorum had approved its payee's removal, and is paid"
            );
        await changes.ApproveAsync(removal);
    }

    public static async Task ApproveAsync(Scene scene, RequestId removal, int admin)
    {
        var filed = await scene.Key.Changes.NewestAsync(removal).OrSetback();
        var estate = scene.Estate;
        estate.Judge.Order.Executing(KeyPolicy.Parse(filed.Document!.Value.Span).Value);
        var yes = TestGrid.ApproveBytes(filed.Hash, estate.Admins.Papers.Admins[admin]);
        await estate.Home.Grid.ApproveAsync(filed.RequestId, new RequestApproval(yes.Certificate, yes.Signature), default).OrSetback();
    }
}
