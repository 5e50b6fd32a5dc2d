using VaultGrid.Model.Json;
using static VaultGrid.Client.CsvCells;

namespace VaultGrid.Client;

/// <summary>A key's cases as CSV (RFC 4180): one line for each, by state and oldest first.</summary>
/// <param name="Cluster">A cluster that holds the key.</param>
/// <param name="Key">The hash of its birth record.</param>
public sealed record CaseExport(ClusterId Cluster, Hash256 Key)
{
    private static readonly (string Name, Func<ScreeningItem, string?> Cell)[] Columns =
    [
        ("asked", one => UtcTime.Format(one.Status.Asked)),
        ("case", one => Text(one.Status.Name())),
        ("kind", one => Text(KindOf(one.Sheet))),
        ("state", one => Text(one.Status.State)),
        ("account", one => Text(one.Status.Account)),
        ("customer", one => Text(one.Status.Deposit?.Reference)),
        ("purpose", one => Text(one.Status.Purpose)),
        ("does", one => Text(string.Join(" | ", one.Status.Effects))),
        ("parties", one => Text(string.Join(' ', one.Sheet.Parties))),
        ("unknown_party", one => one.Sheet.HasUnknownParty ? "yes" : "no"),
        ("received", one => Word(one.Status.Deposit?.Amount)),
        ("asset", one => Text(one.Status.Deposit?.Asset)),
        ("hash", one => Text(one.Status.Deposit?.Hash)),
        ("decided", one => LastOf(one) is { } last ? UtcTime.Format(last.Time) : null),
        ("by", one => Text(LastOf(one)?.By)),
        ("reason", one => Text(one.Status.Why ?? LastOf(one)?.Reason)),
        ("history", one => Text(string.Join(" | ", one.Status.History().Select(Describe)))),
        ("sheet", one => Text(one.Status.Id.ToString())),
    ];

    /// <summary>Only the cases in these states.</summary>
    public IReadOnlyList<string> States { get; init; } = ScreeningStates.All;

    /// <summary>The start of the period. A case is in it if it was opened or got a verdict then.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>The first moment after the period.</summary>
    public DateTimeOffset? Before { get; init; }

    /// <summary>What a case is of: <c>deposit</c>, <c>inquiry</c>, <c>sweep</c> or <c>payment</c>.</summary>
    public static string KindOf(ScreeningSheet sheet) =>
        sheet switch
        {
            { Kind: SheetKind.Deposit } => "deposit",
            { Kind: SheetKind.Inquiry } => "inquiry",
            _ => SweepMark.Of(sheet) is null ? "payment" : "sweep",
        };

    /// <summary>A verdict as a line of its case's history.</summary>
    public static string Describe(ScreeningVerdict verdict)
    {
        ArgumentNullException.ThrowIfNull(verdict);
        return $"{UtcTime.Format(verdict.Time)} {verdict.By} {verdict.Deed()}" + (verdict.Reason.Length > 0 ? $": {verdict.Reason}" : "");
    }

    /// <summary>Writes it page by page, and answers how many cases it has.</summary>
    public async Task<Outcome<long>> WriteAsync(IWallet wallet, TextWriter output, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(wallet);
        ArgumentNullException.ThrowIfNull(output);
        await LineAsync(Columns.Select(column => column.Name)).ConfigureAwait(false);
        var count = 0L;
        await foreach (var listed in States.ToAsyncEnumerable().SelectMany(PagesAsync).ConfigureAwait(false))
        {
            if (!listed.Is(out var page, out var refusal))
                return refusal;
            foreach (var status in page.Items.Where(IsInPeriod))
            {
                if (!ScreeningSheet.Parse(status.Sheet.Span).Is(out var sheet, out refusal))
                    return refusal;
                var item = new ScreeningItem(sheet, status);
                await LineAsync(Columns.Select(column => column.Cell(item))).ConfigureAwait(false);
                count++;
            }
        }

        return count;

        IAsyncEnumerable<Outcome<Page<ScreeningStatus>>> PagesAsync(string state) =>
            Listing.PagesAsync(
                page => wallet.ListScreeningsAsync(Cluster, Key, page, cancellationToken),
                new ScreeningQuery { State = state }
            );

        Task LineAsync(IEnumerable<string?> cells) => output.WriteAsync($"{string.Join(',', cells)}\r\n".AsMemory(), cancellationToken);
    }

    private static ScreeningVerdict? LastOf(ScreeningItem item) => item.Status.Verdicts is [.., var last] ? last : null;

    private bool IsInPeriod(ScreeningStatus status) =>
        status.History().Select(verdict => verdict.Time).Append(status.Asked).Any(time => !(time < Since) && !(time >= Before));
}
