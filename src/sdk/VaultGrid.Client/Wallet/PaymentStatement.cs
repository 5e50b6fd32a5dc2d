using System.Globalization;
using System.Runtime.CompilerServices;
using VaultGrid.Model.Json;

namespace VaultGrid.Client;

/// <summary>An account's payments as CSV (RFC 4180) for bookkeeping, newest first. The columns <c>paid</c> and <c>fee</c> hold only what is final, so they can be summed.</summary>
public static class PaymentStatement
{
    private static readonly (string Name, Func<PaymentStatus, string?> Cell)[] Columns =
    [
        ("ordered", payment => UtcTime.Format(payment.Ordered)),
        ("ended", payment => PaymentStates.IsEnd(payment.State) ? UtcTime.Format(payment.Changed) : null),
        ("account", payment => Text(payment.Account)),
        ("id", payment => Text(payment.Id)),
        ("state", payment => Text(payment.State)),
        ("to", payment => Word(payment.To)),
        ("payee", payment => Text(payment.Payee)),
        ("asset", payment => Text(payment.Asset)),
        ("amount", payment => Word(payment.Amount)),
        ("paid", payment => payment.State == PaymentStates.Final ? Word(payment.Amount) : "0"),
        ("fee", payment => PaymentStates.IsEnd(payment.State) ? Word(payment.Fee ?? "0") : "0"),
        ("fee_asset", payment => Text(payment.Coin)),
        ("chain", payment => Text(payment.Chain)),
        ("block", payment => payment.Block?.Number.ToString(CultureInfo.InvariantCulture)),
        ("hash", payment => Word(payment.Hash)),
        ("caller", payment => Text(payment.Caller)),
        ("purpose", payment => Text(payment.Purpose)),
    ];

    /// <summary>Writes the statement, page by page.</summary>
    /// <param name="wallet">The wallet.</param>
    /// <param name="account">The account.</param>
    /// <param name="output">Where it goes.</param>
    /// <param name="since">Only what was ordered at this moment or later.</param>
    /// <param name="before">Only what was ordered before this moment.</param>
    /// <param name="cancellationToken">Gives up.</param>
    /// <returns>How many payments it has.</returns>
    public static async Task<Outcome<long>> WriteStatementAsync(this IWallet wallet, string account, TextWriter output, DateTimeOffset? since, DateTimeOffset? before, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(wallet);
        ArgumentNullException.ThrowIfNull(output);
        var (count, query) = (0L, new PageQuery { Limit = PageQuery.LimitMax });
        while (true)
        {
            if (!(await wallet.ListPaymentsAsync(account, query, cancellationToken).ConfigureAwait(false)).Is(out var page, out var refusal)) return refusal;
            if (query.After is null) await LineAsync(Columns.Select(column => column.Name));
            foreach (var payment in page.Items.Where(payment => !(payment.Ordered < since) && !(payment.Ordered >= before)))
            {
                await LineAsync(Columns.Select(column => column.Cell(payment)));
                count++;
            }

            if (page.Next is null || (page.Items.Count > 0 && page.Items.All(payment => payment.Ordered < since))) return count;
            query = query with { After = page.Next };
        }

        ConfiguredTaskAwaitable LineAsync(IEnumerable<string?> cells) => output.WriteAsync($"{string.Join(',', cells)}\r\n".AsMemory(), cancellationToken).ConfigureAwait(false);
    }

    // Amounts, addresses and hashes stand as they are, unless a grid answers something else in their place.
    private static string? Word(string? word) => word is null || word.All(c => char.IsAsciiLetterOrDigit(c) || c == '.') ? word : Text(word);

    // Spreadsheets make formulas, numbers and dates of what doesn't begin with a letter, quoted or not; some also begin a new cell at a semicolon.
    private static string? Text(string? text) => text is null ? null : $"\"{string.Join(';', text.Split(';').Select(Marked)).Replace("\"", "\"\"", StringComparison.Ordinal)}\"";

    private static string Marked(string text) => text.TrimStart(' ') is [var first, ..] && !char.IsLetter(first) ? "'" + text : text;
}
