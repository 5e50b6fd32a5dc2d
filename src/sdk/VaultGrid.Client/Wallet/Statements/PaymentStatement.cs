using System.Globalization;
using VaultGrid.Model.Json;
using static VaultGrid.Client.CsvCells;

namespace VaultGrid.Client;

/// <summary>
/// An account's payments, deposits and balances as CSV (RFC 4180) for bookkeeping. For each asset, the opening balance plus <c>received</c>
/// minus <c>paid</c> and <c>fee</c> is the closing balance. Lines are booked when the wallet records them, so a period that is over never
/// changes.
/// </summary>
public static class PaymentStatement
{
    private static readonly (string Name, Func<StatementLine, string?> Cell)[] Columns =
    [
        ("ordered", line => Time(line.Ordered)),
        ("ended", line => Time(line.Booked)),
        ("account", line => Text(line.Account)),
        ("id", line => Text(line.Id)),
        ("state", line => Text(line.State)),
        ("to", line => Word(line.To)),
        ("payee", line => Text(line.Payee)),
        ("asset", line => Text(line.Asset)),
        ("amount", line => Number(line.Amount)),
        ("paid", line => Number(line.Paid)),
        ("fee", line => Number(line.Fee)),
        ("fee_asset", line => Text(line.Coin)),
        ("chain", line => Text(line.Chain)),
        ("block", line => line.Block?.ToString(CultureInfo.InvariantCulture)),
        ("hash", line => Word(line.Hash)),
        ("caller", line => Text(line.Caller)),
        ("purpose", line => Text(line.Purpose)),
        ("contract", line => Word(line.Contract)),
        ("received", line => Number(line.Received)),
        ("approved_by", line => Text(line.ApprovedBy)),
        ("policy_price", line => Number(line.Price?.Each)),
        ("worth_at_policy_price", line => Number(line.Price?.WorthOf(line))),
        ("currency", line => Text(line.Price?.Currency)),
    ];

    /// <summary>Writes the statement, page by page.</summary>
    /// <param name="wallet">The wallet.</param>
    /// <param name="account">The account.</param>
    /// <param name="output">Where it goes.</param>
    /// <param name="since">Only what was booked at this moment or later.</param>
    /// <param name="before">Only what was booked before this moment. Until it has passed, payments under way are listed too.</param>
    /// <param name="cancellationToken">Gives up.</param>
    /// <returns>How many payments it has.</returns>
    public static async Task<Outcome<long>> WriteStatementAsync(
        this IWallet wallet,
        string account,
        TextWriter output,
        DateTimeOffset? since,
        DateTimeOffset? before,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(wallet);
        ArgumentNullException.ThrowIfNull(output);
        var period = new StatementPeriod(since, before, TimeProvider.System.GetUtcNow());
        if (
            !(await AccountHistory.OpenAsync(wallet, account, cancellationToken).ConfigureAwait(false)).Is(out var history, out var refusal)
        )
            return refusal;
        var balances = new StatementBalances(history.Reconciliations, period);
        var count = 0L;

        await WriteAsync(Columns.Select(column => column.Name)).ConfigureAwait(false);
        await foreach (var read in history.ReadAsync().ConfigureAwait(false))
        {
            if (!read.Is(out var entry, out refusal))
                return refusal;
            entry.Lines.ForEach(balances.Add);
            var shown = entry.Lines.FindAll(line => period.Contains(line.Booked));
            await WriteLinesAsync(shown).ConfigureAwait(false);
            count += entry.IsPayment && shown.Count > 0 ? 1 : 0;
        }

        await WriteLinesAsync(balances.Close()).ConfigureAwait(false);
        return count;

        async Task WriteLinesAsync(IEnumerable<StatementLine> lines)
        {
            foreach (var line in lines.Select(history.Prices.AddTo))
                await WriteAsync(Columns.Select(column => column.Cell(line))).ConfigureAwait(false);
        }

        Task WriteAsync(IEnumerable<string?> cells) => output.WriteAsync($"{string.Join(',', cells)}\r\n".AsMemory(), cancellationToken);
    }

    private static string? Time(DateTimeOffset? time) => time is { } known ? UtcTime.Format(known) : null;
}
