namespace VaultGrid.Benchmarks;

// Whether a payment costs more after many others: five stretches from one account. The first warms up, and the second is the peer.
internal sealed partial class PayoutRows
{
    public const int UsualSoak = 50_000;

    private const int Stretches = 5,
        RoundsInStretch = 5;
    private const double MiB = 1 << 20;

    public static async Task SoakAsync(Report report, Effort effort, int payments, CancellationToken cancellationToken)
    {
        await using var grid = await BringUpAsync(cancellationToken);
        await new PayoutRows(report, effort, grid, cancellationToken).SoakAsync(payments / Stretches);
    }

    private async Task SoakAsync(int inStretch)
    {
        var account = await grid.OpenAsync(hasTotal: true, cancellationToken);
        var payer = await grid.PayerAsync(Local.Client, account, cancellationToken);
        for (var stretch = 1; stretch <= Stretches; stretch++)
        {
            var rounds = new List<(string Name, string Unit, double Value)>();
            for (var round = 0; round < RoundsInStretch; round++)
                rounds.AddRange(await SoakRoundAsync(account, payer, inStretch / RoundsInStretch));
            Progress.Say($"{stretch * inStretch:N0} payments are final");
            foreach (var row in rounds.GroupBy(one => (one.Name, one.Unit), one => one.Value).Where(_ => stretch > 1))
                report.Add(NameOf(row.Key.Name, stretch), row.Key.Unit, Sample.Of(row), stretch == 2 ? null : NameOf(row.Key.Name, 2));
        }

        string NameOf(string row, int stretch) => $"{row}, payments {((stretch - 1) * inStretch) + 1:N0} to {stretch * inStretch:N0}";
    }

    // There is one payee, since anvil keeps a copy of all accounts for each block.
    private async Task<List<(string, string, double)>> SoakRoundAsync(WalletAccountStatus account, OwnCallPayer payer, int count)
    {
        var (payee, used) = (PayingGrid.Order("payee").To, AllTime());
        var rate = await MinedRateAsync(account, () =>
            Callers.RunAsync(Many, count, _ => PayAsync(payer, NextOrder() with { To = payee }))
        );
        await UntilFinalAsync(account);
        grid.Inbox.All.Clear();
        return
        [
            ("rate", "1/s", rate),
            ("processor time of grid and database", "ms", (AllTime() - used).TotalMilliseconds / count),
            ("memory of enclaves", "MiB", Local.Nodes.Sum(node => Usage.Memory(node.Process.Id)) / MiB),
            ("memory of silo", "MiB", Usage.Memory(Local.Silo.Id) / MiB),
            ("memory of relay", "MiB", Usage.Memory(Local.Relay.Id) / MiB),
        ];
    }
}
