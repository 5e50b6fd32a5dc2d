namespace VaultGrid.Grains.Wallets;

/// <summary>Finds and orders the payments of sweeps.</summary>
internal sealed class SweepPayments(IGrainFactory grains, IWalletStore store)
{
    /// <summary>A sweep with its payments. One that has given its id back is left out, and so is ordered again.</summary>
    public async Task<SweepReport> ReportAsync(Sweep sweep, CancellationToken cancellationToken) =>
        new(
            sweep,
            sweep.GasAccount is { } gas ? await FindAsync(sweep, gas, sweep.TopUpId(), cancellationToken) : null,
            await FindAsync(sweep, sweep.Payer, sweep.Id, cancellationToken)
        );

    /// <summary>When one of a sweep's payments last gave its id back; null where none has.</summary>
    public async Task<DateTimeOffset?> LastFreedAsync(Sweep sweep, CancellationToken cancellationToken)
    {
        Payment?[] both =
        [
            sweep.GasAccount is { } gas ? await store.FindPaymentAsync(gas, sweep.TopUpId(), cancellationToken) : null,
            await store.FindPaymentAsync(sweep.Payer, sweep.Id, cancellationToken),
        ];
        return both.Where(payment => payment is { FreesId: true }).Max(payment => payment?.Changed);
    }

    /// <summary>Null where the payment is stored.</summary>
    public async Task<Refusal?> OrderAsync(string account, OrderPayment order, CancellationToken cancellationToken) =>
        (await grains.GetGrain<IWalletAccountGrain>(account).OrderAsync(order, cancellationToken)).ToOutcome().Refusal;

    /// <summary>Gives back the ids of a sweep's payments that nobody has signed, and answers what is left of it.</summary>
    public async Task<SweepReport> FreeUnsignedAsync(SweepReport report, string caller, CancellationToken cancellationToken)
    {
        foreach (var payment in new[] { report.TopUp, report.Transfer }.OfType<Payment>().Where(one => one.LastSigned() is null))
        {
            var freeing = new ReplacePayment(
                payment.Id,
                Cancels: true,
                caller,
                FeeCeiling: null,
                Replaces: null,
                GivesUp: false,
                FreesId: true
            );
            await grains.Account(payment.Account).ReplaceAsync(freeing, cancellationToken);
        }

        return await ReportAsync(report.Sweep, cancellationToken);
    }

    private async Task<Payment?> FindAsync(Sweep sweep, string account, string id, CancellationToken cancellationToken) =>
        await store.FindPaymentAsync(account, id, cancellationToken) is { FreesId: false } found && found.Sweep == sweep.Id ? found : null;
}
