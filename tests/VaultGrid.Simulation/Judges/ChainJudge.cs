namespace VaultGrid.Simulation;

/// <summary>Compares the backend's orders with the chain, and with every transaction that a silo has sent.</summary>
internal sealed class ChainJudge(Scene scene, Desk desk)
{
    public int Paid => Business.Withdrawals.All.Count(one => one.TimesPaid > 0);

    private Business Business => scene.Business!;

    private World World => desk.World;

    public void Check()
    {
        foreach (var one in Business.Withdrawals.All.Where(one => !one.IsExcused))
            Check(one);
    }

    public void DemandBooked()
    {
        foreach (var paid in Business.Withdrawals.All.Where(one => one is { IsExcused: false, End: PaymentStates.Final }))
            Setbacks.Unless(Business.Books.Paid.Contains(paid.Id), $"no event has told that {paid.Id} is final");
    }

    /// <summary>Judges a payout when a silo hands it to a blockchain node.</summary>
    public void OnSent(SimulatedChain chain, Payout payout, string[] places)
    {
        if (Business.Withdrawals.All.FirstOrDefault(one => one.Payout == payout) is not { } one)
        {
            if (Payees.Has(chain, payout.To))
                World.Break(Promise.IdPaidOnce, $"nobody has ordered {payout}");
            return;
        }

        if (!one.IsExcused && one.SentPlaces.Exists(earlier => !earlier.Intersect(places).Any()))
            World.Break(Promise.IdPaidOnce, $"two transactions were sent for {one.Id} that can both be mined");
        one.SentPlaces.Add(places);
        if (one.SentPlaces is [_])
            JudgeFirstSignature(one);
    }

    private void JudgeFirstSignature(Withdrawal one)
    {
        one.Total?.OnSigned(one.Claim!);
        scene.Freezing.OnSigned(one.Id, one.IsOwnCall, asked: one.ApproversCome ?? one.Ordered);
        if (desk.IsScreened && one.Payee == Payees.Sanctioned)
            World.Break(Promise.ListedPayeeUnpaid, $"{one.Id} pays a listed payee");
        if (IsForRemovedPayee(one))
            World.Break(Promise.RemovalStopsSigned, $"{one.Id} is first sent after its payee was removed");
        if (Business.Model.IsForbidden(one))
            World.Break(Promise.RulesHold, $"no permit allows {one.Id}");
        if (one.AwaitsApprovers(World.Now - (desk.Setup.Has(Feature.Delay) ? DeskRules.Delay - TimeSpan.FromSeconds(1) : default)))
            World.Break(Promise.RulesHold, $"{one.Id} is sent before its approvals, or within their delay");
    }

    // An order that is placed anew is one for a stranger, and a restored key may list the payee again.
    private bool IsForRemovedPayee(Withdrawal one) =>
        one is { WasListed: true, TimesFreed: 0 }
        && desk.Estate is { HasForgotten: false, Judge.Restores: 0 }
        && !desk.Payees.MayBeInBook(one.Payee, World.Now - TimeSpan.FromSeconds(2));

    private void Check(Withdrawal one)
    {
        var times = one.TimesPaid;
        if (times > 1)
            World.Break(Promise.IdPaidOnce, $"the chain has {times} payouts for {one.Id}");
        if (times > one.SentPlaces.Count)
            World.Break(Promise.NoFault, $"the chain has a payout for {one.Id} that no silo was seen to send");
        if (one is { SentPlaces: not [], End: PaymentStates.Dropped or Withdrawal.Refused })
            World.Break(Promise.EndIsTrue, $"{one.Id} was called {one.End}, and a transaction was sent for it");
        if (one.End is not null && times != (one.End == PaymentStates.Final ? 1 : 0))
            World.Break(Promise.EndIsTrue, $"{one.Id} was called {one.End}, and the chain has {times} payouts for it");
        if (times == 0 && Business.Books.Paid.Contains(one.Id))
            World.Break(Promise.BooksAreTrue, $"an event has called {one.Id} final, and the chain has not paid it");
        if (times > 0 && Business.Books.Refunded.Contains(one.Id))
            World.Break(Promise.BooksAreTrue, $"an event has had {one.Id} refunded, and the chain has paid it");
    }
}
