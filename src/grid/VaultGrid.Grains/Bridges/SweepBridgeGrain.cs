using Orleans.Concurrency;
using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Bridges;

/// <summary>Lets calls in to the wallet's sweeps, as many as the grid can take. On every silo as often as needed.</summary>
[StatelessWorker, Reentrant]
internal sealed class SweepBridgeGrain(BridgeAdmission admission, IWalletStore wallet, ISweepStore store) : Grain, ISweepBridgeGrain
{
    private const string Door = "wallet";

    public async Task<Answer<WalletPage<SweepReport>>> SweepAsync(string account, OrderSweeps order, CancellationToken cancellationToken) =>
        (WalletNames.Check(account) ?? WalletNames.Check(order.GasAccount)) is { } misnamed
            ? misnamed
            : await admission.RunAsync(Door, () => GrainFactory.GetGrain<ISweepGrain>(account).SweepAsync(order, cancellationToken));

    public Task<Answer<WalletPage<SweepReport>>> ListAsync(string account, string? after, int limit, CancellationToken cancellationToken) =>
        admission.RunAsync<WalletPage<SweepReport>>(Door, async () =>
        {
            if (WalletNames.Check(account) is { } misnamed)
                return misnamed;
            if (!Paging.Below(after).Is(out var below, out var refusal))
                return refusal;
            if (await wallet.FindAccountAsync(account, cancellationToken) is null)
                return WalletRefusals.NoAccount(account);

            var listed = await store.ListAsync(account, below, limit + 1, cancellationToken);
            var (sweeps, next) = Paging.Cut(listed, limit, sweep => Paging.CursorOf(sweep.Number));
            var (payments, reports) = (new SweepPayments(GrainFactory, wallet), ImmutableArray.CreateBuilder<SweepReport>());
            foreach (var sweep in sweeps)
            {
                var (_, topUp, transfer) = await payments.ReportAsync(sweep, cancellationToken);
                reports.Add(new SweepReport(sweep, topUp?.WithoutBytes(), transfer?.WithoutBytes()));
            }

            return new WalletPage<SweepReport>(reports.ToImmutable(), next);
        });
}
