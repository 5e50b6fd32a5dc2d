using System.Globalization;
using System.Numerics;
using System.Text;

namespace VaultGrid.Client;

/// <summary>
/// What was cleared at each address, and what a screener has let leave it, so that an old clearance moves no new deposit. Each asset of
/// an address has a page (docs/reference/formats.md, "Screening"). Any thread may call.
/// </summary>
/// <param name="directory">Has a file for each page; null for a book in memory.</param>
internal sealed class SweepBook(string? directory)
{
    private readonly Lock _gate = new();
    private readonly Dictionary<string, string> _pages = [];

    public string? Directory => directory;

    /// <summary>Notes a sweep and its deposits, unless more would then have left than was cleared.</summary>
    public Refusal? Enter(ScreeningSheet sweep, ulong nonce, IEnumerable<ScreeningSheet> deposits)
    {
        var moved = sweep.Lines[0];
        var page = NameOf($"{sweep.Key} {moved.Chain} {sweep.Paths[0]} {moved.Asset}");
        string[] lines =
        [
            .. deposits.Select(deposit => $"cleared {NameOf(SweepClearance.PlaceOf(deposit))} {deposit.Lines[0].Amount}"),
            FormattableString.Invariant($"swept {nonce} {moved.Amount}"),
        ];
        var file = directory is null ? null : Path.Combine(directory, page);
        try
        {
            lock (_gate)
            {
                if (file is null ? EnterInMemory(page, lines) : EnterInFile(file, lines))
                    return null;
            }
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return new Refusal(RefusalCode.ScreeningWaits, $"the book of sweeps can't be written: {failure.Message}");
        }

        var forget = file is null ? "restart the screener" : $"delete its line in {file}";
        return new Refusal(
            RefusalCode.GridUnverified,
            $"the deposits at {sweep.Paths[0]} have had a sweep with another nonce; if your own blockchain node shows that it "
                + $"moved nothing, have a reviewer clear this one, or {forget}"
        );
    }

    // No text of the silo's gets into a file, or into its name.
    private static string NameOf(string text) => Convert.ToHexStringLower(Hash256.Sha256(Encoding.UTF8.GetBytes(text)).AsSpan());

    // Null where the page would be overdrawn. The line break comes first, which ends a line that a crash has cut short.
    private static string? AdditionTo(string page, string[] lines)
    {
        var addition = string.Concat(lines.Except(page.Split('\n')).Select(line => $"\n{line}"));
        return Sum(page + addition, "swept") <= Sum(page + addition, "cleared") ? addition : null;
    }

    // Of the transactions with one nonce only one happens, so the largest counts.
    private static BigInteger Sum(string page, string kind)
    {
        var largest = new Dictionary<string, BigInteger>();
        foreach (var line in page.Split('\n', StringSplitOptions.TrimEntries))
        {
            if (
                line.Split(' ') is [var word, var name, var digits]
                && word == kind
                && BigInteger.TryParse(digits, CultureInfo.InvariantCulture, out var amount)
            )
                largest[name] = BigInteger.Max(amount, largest.GetValueOrDefault(name));
        }

        return largest.Values.Aggregate(BigInteger.Zero, BigInteger.Add);
    }

    private static bool EnterInFile(string path, string[] lines)
    {
        new FileInfo(path).Directory!.Create();
        using var file = new FileStream(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        using var reader = new StreamReader(file);
        if (AdditionTo(reader.ReadToEnd(), lines) is not { } addition)
            return false;
        file.Write(Encoding.UTF8.GetBytes(addition));
        file.Flush(flushToDisk: true);
        return true;
    }

    private bool EnterInMemory(string name, string[] lines)
    {
        var page = _pages.GetValueOrDefault(name, "");
        if (AdditionTo(page, lines) is not { } addition)
            return false;
        _pages[name] = page + addition;
        return true;
    }
}
