namespace VaultGrid.Simulation;

/// <summary>The backend's speed-ups and cancellations.</summary>
internal sealed class Replacements(Desk desk, DeskModel model, Signatures signatures)
{
    private IWallet Wallet => desk.Grid.Wallet;

    private World World => desk.World;

    public async Task SpeedUpAsync(Withdrawal one)
    {
        var (level, asked) = (one.Account.Chain.FeeLevel, World.Now);
        var answer = await Wallet.SpeedUpAsync(one.Account.Name, one.Id, new(), default);
        if (answer.Is(out var payment, out var refusal))
        {
            refusal = await signatures.AuthoriseAsync(one, payment);
            JudgeLeftover(one, payment, refusal);
        }

        World.Trace.Tell($"{one.Id} is sped up: {refusal?.ToString() ?? "ok"}");
        if (refusal is null)
            one.SpedUpTo = level;
        Cause[] limits = [Cause.Rules, Cause.Total, Cause.Funds];
        var isLimited = refusal is not null && limits.Contains(Causes.Of(refusal));
        one.SpeedUpRefusal = isLimited && limits.Any(limit => model.MayBeTrue(limit, one, asked)) ? Causes.Of(refusal!) : null;
    }

    public async Task CancelAsync(Withdrawal one)
    {
        World.Trace.Tell($"{one.Id} is to be cancelled");
        one.MayBeCancelled = true;
        var payment = await Wallet.CancelAsync(one.Account.Name, one.Id, new(), default).OrSetback();
        var refusal = await signatures.AuthoriseAsync(one, payment);
        if (refusal?.Code != RefusalCode.PolicyRules)
            return;

        // The other way to be rid of a payment that waits.
        World.Reach(Mark.RefusedCancellation);
        await SpeedUpAsync(one);
    }

    private void JudgeLeftover(Withdrawal one, PaymentStatus spedUp, Refusal? refusal)
    {
        if (refusal?.Code != RefusalCode.PolicyRules || spedUp.Transactions[^1] is not { Cancels: true, Hash: null })
            return;
        one.HasBrokenPromise = true;
        World.Break(Promise.RefusalLeavesNothing, $"the speed-up of {one.Id} is the cancellation that was refused");
    }
}
