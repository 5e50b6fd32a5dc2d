using System.Globalization;

namespace VaultGrid.Simulation;

/// <summary>The backend's speed-ups and cancellations.</summary>
internal sealed class Replacements(Desk desk, DeskModel model, Signatures signatures)
{
    private static readonly string HigherCeiling = DeskRules.MaxFee.ToString(CultureInfo.InvariantCulture);

    private IWallet Wallet => desk.Grid.Wallet;

    private World World => desk.World;

    public async Task SpeedUpAsync(Withdrawal one)
    {
        var (level, asked) = (one.Account.Chain.FeeLevel, World.Now);
        var answer = await Wallet.SpeedUpAsync(one.Account.Name, one.Id, new(), default);
        if (answer.Is(out var payment, out var refusal))
            refusal = await signatures.AuthoriseAsync(one, payment);

        World.Trace.Tell($"{one.Id} is sped up: {refusal?.ToString() ?? "ok"}");
        if (refusal is null)
            one.SpedUpTo = level;
        Cause[] limits = [Cause.Rules, Cause.Total, Cause.Funds];
        var isLimited = refusal is not null && limits.Contains(Causes.Of(refusal));
        one.SpeedUpRefusal = isLimited && limits.Any(limit => model.MayBeTrue(limit, one, asked)) ? Causes.Of(refusal!) : null;
        if (refusal?.Code == RefusalCode.ChainFee && model.MayPayForAncestors(one))
        {
            World.Allow(Allowance.ChainOfPayments);
            one.SpeedUpRefusal = Cause.Fees;
        }
    }

    public async Task CancelAsync(Withdrawal one)
    {
        World.Trace.Tell($"{one.Id} is to be cancelled");
        one.MayBeCancelled = true;
        one.CancellationsUnderWay++;
        try
        {
            await CancelOrFreeAccountAsync(one);
        }
        finally
        {
            one.CancellationsUnderWay--;
        }
    }

    private async Task CancelOrFreeAccountAsync(Withdrawal one)
    {
        // A ceiling above the payment's takes a new own call.
        var ceiling = one.IsOwnCall && World.Dice.For($"{one.Id} ceiling").OneIn(2) ? HigherCeiling : null;
        var payment = await Wallet.CancelAsync(one.Account.Name, one.Id, new() { FeeCeiling = ceiling }, default).OrSetback();
        var refusal = await signatures.AuthoriseAsync(one, payment);
        if (refusal?.Code != RefusalCode.PolicyRules)
            return;

        World.Reach(Mark.RefusedCancellation);
        JudgeLeftover(one, await Wallet.GetPaymentAsync(one.Account.Name, one.Id, default).OrSetback());

        // The other ways to be rid of a payment that waits.
        if (World.Dice.For($"{one.Id} refused").OneIn(2))
        {
            await SpeedUpAsync(one);
            return;
        }

        payment = await Wallet.CancelAsync(one.Account.Name, one.Id, new() { ByQuorum = true }, default).OrSetback();
        World.Reach(Mark.CancelledByQuorum, payment.RequestId is not null);
        _ = await signatures.AuthoriseAsync(one, payment);
    }

    // The call that takes a refused cancellation back may be lost, or another cancellation may be under way.
    private void JudgeLeftover(Withdrawal one, PaymentStatus payment)
    {
        if (payment is not { RequestId: null, Transactions: [.., { Cancels: true, Hash: null }] } || one.CancellationsUnderWay > 1)
            return;
        if (!model.MayBeTrue(Cause.Machines, one, World.Now))
            World.Break(Promise.RefusalLeavesNothing, $"the refused cancellation of {one.Id} is still stored");
    }
}
