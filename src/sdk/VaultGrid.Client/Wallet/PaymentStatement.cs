using System.Globalization;
using System.Runtime.CompilerServices;
using VaultGrid.Model.Json;

namespace VaultGrid.Client;

/// <summary>
/// An account's payments as CSV (RFC 4180) for bookkeeping, newest first. The columns <c>paid</c>, <c>fee</c> and <c>received</c> hold only
/// what is final, so they can be summed. Lines are booked when the wallet records them, so a period that is over never changes.
/// </summary>
public static class PaymentStatement
{
    private static readonly (string Name, Func<StatementRow, string?> Cell)[] Columns =
    [
        ("ordered", row => UtcTime.Format(row.Payment.Ordered)),
        ("ended", row => row.Booked is { } booked ? UtcTime.Format(booked) : null),
        ("account", row => Text(row.Payment.Account)),
        ("id", row => Text(row.Payment.Id)),
        ("state", row => Text(row.State)),
        ("to", row => Word(row.Move?.Party ?? row.Payment.To)),
        ("payee", row => row.Move is null ? Text(row.Payment.Payee) : null),
        ("asset", row => Text(row.Move?.Asset ?? row.Payment.Asset)),
        ("amount", row => Word(row.Move?.Amount ?? row.Payment.Amount)),
        ("paid", row => Sum(row, row.Paid)),
        ("fee", row => Sum(row, row.Fee)),
        ("fee_asset", row => Text(row.Payment.Coin)),
        ("chain", row => Text(row.Payment.Chain)),
        ("block", row => row.Payment.Block?.Number.ToString(CultureInfo.InvariantCulture)),
        ("hash", row => Word(row.Payment.Hash)),
        ("caller", row => Text(row.Payment.Caller)),
        ("purpose", row => Text(row.Payment.Purpose)),
        ("contract", row => Word(row.Move?.Contract ?? row.Payment.Contract)),
        ("received", row => Sum(row, row.Received)),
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
        var (count, query) = (0L, new PageQuery { Limit = PageQuery.LimitMax });
        var isOver = before <= TimeProvider.System.GetUtcNow();
        while (true)
        {
            if (
                !(await wallet.ListPaymentsAsync(account, query, cancellationToken).ConfigureAwait(false)).Is(out var page, out var refusal)
            )
                return refusal;
            if (query.After is null)
                await LineAsync(Columns.Select(column => column.Name));
            foreach (var payment in page.Items)
            {
                var rows = StatementRow.Of(payment).Where(IsInPeriod).ToList();
                foreach (var row in rows)
                    await LineAsync(Columns.Select(column => column.Cell(row)));
                if (rows.Count > 0)
                    count++;
            }

            // A payment of any age may end in the period, so every page is read.
            if (page.Next is null)
                return count;
            query = query with { After = page.Next };
        }

        bool IsInPeriod(StatementRow row) => row.Booked is { } booked ? !(booked < since) && !(booked >= before) : !isOver;

        ConfiguredTaskAwaitable LineAsync(IEnumerable<string?> cells) =>
            output.WriteAsync($"{string.Join(',', cells)}\r\n".AsMemory(), cancellationToken).ConfigureAwait(false);
    }

    // Only digits follow a minus, which a spreadsheet would else take for a formula.
    private static string? Sum(StatementRow row, string amount) =>
        row.Reverses && amount != "0" && amount.All(c => char.IsAsciiDigit(c) || c == '.') ? $"-{amount}" : Word(amount);

    // Amounts, addresses and hashes stand as they are, unless a grid answers something else in their place.
    private static string? Word(string? word) =>
        word is null || word.All(c => char.IsAsciiLetterOrDigit(c) || c == '.') ? word : Text(word);

    // Spreadsheets make formulas, numbers and dates of what doesn't begin with a letter, quoted or not; some also begin a new cell at a
    // semicolon.
    private static string? Text(string? text) =>
        text is null ? null : $"\"{string.Join(';', text.Split(';').Select(Marked)).Replace("\"", "\"\"", StringComparison.Ordinal)}\"";

    private static string Marked(string text) => text.TrimStart(' ') is [var first, ..] && !char.IsLetter(first) ? "'" + text : text;
}
