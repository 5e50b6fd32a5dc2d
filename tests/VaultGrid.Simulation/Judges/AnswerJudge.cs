namespace VaultGrid.Simulation;

/// <summary>Demands a true cause of every refusal, every wait, and every end but payment.</summary>
internal sealed class AnswerJudge(Desk desk, DeskModel model)
{
    private static readonly Dictionary<Cause, Mark> Marks = new()
    {
        [Cause.Rules] = Mark.RefusedByRules,
        [Cause.ListedPayee] = Mark.RefusedByScreener,
        [Cause.Funds] = Mark.FundsShort,
        [Cause.Fees] = Mark.Underpriced,
        [Cause.Delay] = Mark.Delayed,
        [Cause.EarlierPayment] = Mark.Blocked,
        [Cause.Expiry] = Mark.Expired,
        [Cause.Cancellation] = Mark.Cancelled,
        [Cause.Removal] = Mark.StoppedByRemoval,
    };

    private World World => desk.World;

    public void Judge(Withdrawal one, Refusal refusal, TimeSpan asked)
    {
        // A funding makes several blocks final at once, which the account may see before the watcher does.
        if (
            refusal is { Code: RefusalCode.GridUnavailable, Reason.Kind: ReasonKind.DepositsUnread }
            && desk.Accounts.Any(account => account.Chain == one.Account.Chain && account.WasFundedSince(asked - Troubles.Aftermath))
        )
            return;
        Judge(one, Causes.Of(refusal), asked, Promise.RefusalIsDue, $"{one.Id} is refused with {refusal}");
    }

    public void Judge(Withdrawal one, PaymentStatus payment, TimeSpan asked)
    {
        if (payment.State == PaymentStates.Final)
            return;

        // A stored sentence gets old while machines are in trouble, and an end keeps its sentence for ever.
        var hasEnded = PaymentStates.IsEnd(payment.State);
        var since = hasEnded || model.MayBeTrue(Cause.Machines, one, asked) ? one.Ordered : asked - Troubles.Aftermath;
        var what = $"{one.Id} is {payment.State} ({payment.Reason?.Name}): {payment.Detail}";
        if (!hasEnded && payment.Reason is null)
            World.Break(Promise.WaitNamesItsCause, $"{what}; it has no reason");
        if (
            hasEnded
            && payment.IdIsFree is not true
            && Causes.Of(payment) is Cause.UnderWay or Cause.Delay or Cause.Verdict or Cause.EarlierPayment or Cause.Fees
        )
            World.Break(Promise.RefusalIsDue, $"{what}; that is a cause only for waiting");
        var promise = hasEnded ? Promise.RefusalIsDue : Promise.WaitNamesItsCause;
        Judge(one, Causes.Of(payment), since, promise, what);
    }

    // A database that goes back brings a lifted freeze with it, until the next survey.
    private TimeSpan OldestUnseenLift(TimeSpan since) =>
        desk.Estate.HasForgotten && desk.Estate.Troubles.AnySince(since, Part.Grid)
            ? TimeSpan.Zero
            : desk.Estate.Troubles.RunBefore(since, TimeSpan.FromMinutes(1));

    private void Judge(Withdrawal one, Cause cause, TimeSpan since, Promise promise, string what)
    {
        if (one.End is not null || one.IsExcused)
            return;

        // The rules give no figures where the silo can't learn them.
        if (cause == Cause.Rules && !model.MayBeTrue(cause, one, since))
            cause = Cause.Total;
        one.Told = cause;
        if (cause == Cause.Total && one.Total is { } total)
            total.JudgeShortage(what, since);
        else if (model.MayBeTrue(cause, one, since))
            World.Reach(Marks.GetValueOrDefault(cause), Marks.ContainsKey(cause));
        else if (cause == Cause.Freeze && model.MayBeTrue(cause, one, OldestUnseenLift(since)))
            World.Allow(Allowance.MinuteAfterLift);
        else
            World.Break(promise, $"{what}; by the model, {cause} is no cause");
    }
}
