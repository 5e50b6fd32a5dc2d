using System.Globalization;
using System.Runtime.CompilerServices;
using VaultGrid.Model.Json;
using static VaultGrid.Client.CsvCells;

namespace VaultGrid.Client;

/// <summary>
/// An account's payments and then its deposits as CSV (RFC 4180) for bookkeeping, each newest first. The columns <c>paid</c>, <c>fee</c>
/// and <c>received</c> hold only what is final, so they can be summed. Lines are booked when the wallet records them, so a period that is
/// over never changes.
/// </summary>
public static class PaymentStatement
{
    private static readonly (string Name, Func<StatementRow, string?> OfPayment, Func<DepositRow, string?> OfDeposit)[] Columns =
    [
        ("ordered", row => UtcTime.Format(row.Payment.Ordered), row => UtcTime.Format(row.Deposit.Seen)),
        ("ended", row => row.Booked is { } booked ? UtcTime.Format(booked) : null, row => UtcTime.Format(row.Booked)),
        ("account", row => Text(row.Payment.Account), row => Text(row.Deposit.Account)),
        ("id", row => Text(row.Payment.Id), row => Text(row.Deposit.Id)),
        ("state", row => Text(row.State), row => Text(row.State)),
        ("to", row => Word(row.Move?.Party ?? row.Payment.To), row => Word(row.Deposit.Address)),
        ("payee", row => row.Move is null ? Text(row.Payment.Payee) : null, row => Text(row.Deposit.Reference)),
        ("asset", row => Text(row.Move?.Asset ?? row.Payment.Asset), row => Text(row.Deposit.Asset)),
        ("amount", row => Word(row.Move?.Amount ?? row.Payment.Amount), row => Word(row.Deposit.Amount)),
        ("paid", row => Sum(row.Reverses, row.Paid), _ => "0"),
        ("fee", row => Sum(row.Reverses, row.Fee), _ => "0"),
        ("fee_asset", row => Text(row.Payment.Coin), _ => null),
        ("chain", row => Text(row.Payment.Chain), row => Text(row.Deposit.Chain)),
        ("block", row => Number(row.Payment.Block?.Number), row => Number(row.Deposit.Block)),
        ("hash", row => Word(row.Payment.Hash), row => Word(row.Deposit.Hash)),
        ("caller", row => Text(row.Payment.Caller), _ => null),
        ("purpose", row => Text(row.Payment.Purpose), _ => null),
        ("contract", row => Word(row.Move?.Contract ?? row.Payment.Contract), row => Word(row.Deposit.Contract)),
        ("received", row => Sum(row.Reverses, row.Received), row => Sum(row.Reverses, row.Deposit.Amount)),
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
        var (count, isOver) = (0L, before <= TimeProvider.System.GetUtcNow());

        // Tokens that a payment brought in are deposits too, and have their line already.
        var brought = new HashSet<(string? Hash, string? Contract)>();

        // A payment of any age may end in the period, so every page is read.
        var paymentPages = Listing.PagesAsync(page => wallet.ListPaymentsAsync(account, page, cancellationToken), new PageQuery());
        await foreach (var (place, listed) in paymentPages.Index().ConfigureAwait(false))
        {
            if (!listed.Is(out var page, out var refusal))
                return refusal;

            // Only its family knows whether a sweep takes anything out of the account.
            var sweeps = page.Items.Where(payment => payment.Sweep is not null);
            if (sweeps.Select(sweep => ChainFamilies.Of(sweep.Chain).Refusal).OfType<Refusal>().FirstOrDefault() is { } unknown)
                return unknown;
            if (place == 0)
                await LineAsync(Columns.Select(column => column.Name));
            foreach (var rows in page.Items.Select(payment => StatementRow.Of(payment).ToList()))
            {
                brought.UnionWith(rows.Where(row => row.Move is { Incoming: true }).Select(row => (row.Payment.Hash, row.Move?.Contract)));
                rows.RemoveAll(row => !IsInPeriod(row.Booked));
                foreach (var row in rows)
                    await LineAsync(Columns.Select(column => column.OfPayment(row)));
                if (rows.Count > 0)
                    count++;
            }
        }

        var depositPages = Listing.PagesAsync(page => wallet.ListDepositsAsync(account, page, cancellationToken), new DepositQuery());
        await foreach (var listed in depositPages.ConfigureAwait(false))
        {
            // A grid of an earlier version has no deposits.
            if (!listed.Is(out var page, out var refusal))
                return refusal.Code is RefusalCode.InputUnsupported or RefusalCode.ResourceUnknown ? count : refusal;
            var deposits = page.Items.Where(one => one.Reference is not null || !brought.Contains((one.Hash, one.Contract)));
            foreach (var row in deposits.SelectMany(DepositRow.Of).Where(row => IsInPeriod(row.Booked)))
                await LineAsync(Columns.Select(column => column.OfDeposit(row)));
        }

        return count;

        bool IsInPeriod(DateTimeOffset? time) => time is { } booked ? !(booked < since) && !(booked >= before) : !isOver;

        ConfiguredTaskAwaitable LineAsync(IEnumerable<string?> cells) =>
            output.WriteAsync($"{string.Join(',', cells)}\r\n".AsMemory(), cancellationToken).ConfigureAwait(false);
    }

    private static string? Number(long? number) => number?.ToString(CultureInfo.InvariantCulture);

    // Only digits follow a minus, which a spreadsheet would else take for a formula.
    private static string? Sum(bool reverses, string amount) =>
        reverses && amount != "0" && amount.All(c => char.IsAsciiDigit(c) || c == '.') ? $"-{amount}" : Word(amount);
}
