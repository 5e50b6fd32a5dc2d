using System.Numerics;

namespace VaultGrid.Simulation;

/// <summary>Compares the backend's books with the chain.</summary>
internal sealed class ChainJudge(Desk desk, Withdrawals withdrawals, Deposits deposits)
{
    public int Paid => withdrawals.All.Count(one => TimesPaid(one) > 0);

    public ListedFunds Listed { get; } = new(desk);

    public void Check()
    {
        Listed.Check();
        foreach (var one in withdrawals.All)
            Check(one, TimesPaid(one));

        // A restore begins totals anew, as its approvers are told (docs/build/rules.md).
        var allowed = desk.Total * (1 + desk.Estate.Judge.Restores);
        var byOwnCalls = withdrawals.All.Where(one => one.ApprovedAt is null).Sum(TimesPaid);
        if (byOwnCalls > allowed)
            desk.World.Break(Promise.TotalHolds, $"own calls have paid {byOwnCalls}, where the total allows {allowed}");
        foreach (var address in deposits.Addresses.Where(address => Uncredited(address) < 0))
            desk.World.Break(Promise.DepositCreditedOnce, $"{address} is credited {-Uncredited(address)} units more than it got");
    }

    public BigInteger Uncredited(string address) =>
        desk.Chain.PaidTo(address).Aggregate(-deposits.CreditOf(address), (sum, transfer) => sum + transfer.Amount);

    private int TimesPaid(Withdrawal one) => desk.Chain.PaidTo(one.Order.To).Count;

    private void Check(Withdrawal one, int times)
    {
        if (times > 0 && withdrawals.Listed.Contains(one.Order.To))
            desk.World.Break(Promise.ListedPayeeUnpaid, $"{one.Id} has paid a listed payee");
        foreach (var wrong in desk.Chain.PaidTo(one.Order.To).Where(transfer => transfer.Amount != desk.Chain.Units(1)))
            desk.World.Break(Promise.IdPaidOnce, $"{one.Id} has paid {wrong.Amount} units");
        if (one.IsExcused)
            return;
        if (times > 1)
            desk.World.Break(Promise.IdPaidOnce, $"the chain has {times} payouts for {one.Id}");
        var sent = desk.Chain.Sent.PlacesOf(one.Order.To);
        if (times > sent.Count)
            desk.World.Break(Promise.NoFault, $"the chain has a payout for {one.Id} that no silo was seen to send");
        if (sent.Exists(places => sent.Exists(others => !places.Intersect(others).Any())))
            desk.World.Break(Promise.IdPaidOnce, $"two transactions were sent for {one.Id} that can both be mined");
        if (sent.Count > 0 && one.End is PaymentStates.Dropped or Withdrawal.Refused)
            desk.World.Break(Promise.EndIsTrue, $"{one.Id} was called {one.End}, and a transaction was sent for it");
        if (one.End is not null && times != (one.End == PaymentStates.Final ? 1 : 0))
            desk.World.Break(Promise.EndIsTrue, $"{one.Id} was called {one.End}, and the chain has {times} payouts for it");
    }
}
