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

    private async Task<Payment?> FindAsync(Sweep sweep, string account, string id, CancellationToken cancellationToken) =>
        await store.FindPaymentAsync(account, id, cancellationToken) is { FreesId: false } found && found.Sweep == sweep.Id ? found : null;
}
