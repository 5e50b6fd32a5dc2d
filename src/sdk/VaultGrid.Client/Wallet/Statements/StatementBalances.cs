using System.Numerics;

namespace VaultGrid.Client;

/// <summary>
/// Leads a statement's lines to balances. Each reconciliation says what the chain held after a block; whatever the lines that were known by
/// then leave over is a line of its own, so that the sum follows the chain and no past period changes.
/// </summary>
/// <param name="reconciliations">The finished ones, oldest first.</param>
/// <param name="period">The statement's period.</param>
internal sealed class StatementBalances(List<ReconciliationStatus> reconciliations, StatementPeriod period)
{
    // By contract, and the chain's coin under an empty one.
    private readonly Dictionary<string, Sums> _assets = [];

    /// <summary>Counts a line of any period.</summary>
    public void Add(StatementLine line)
    {
        if (line.Booked is not { } booked || reconciliations is [])
            return;
        var first = FirstThatCounts(line.Block ?? 0, line.Counted ?? booked);
        SumsOf(line.Contract).Add(first, booked, ExactAmount.Of(line.Received) - ExactAmount.Of(line.Paid), period);
        SumsOf(contract: null).Add(first, booked, -ExactAmount.Of(line.Fee), period);
    }

    /// <summary>For each asset that was ever reconciled: the period's unexplained amounts, and its two balances.</summary>
    public IEnumerable<StatementLine> Close() =>
        reconciliations.SelectMany(one => one.Assets).DistinctBy(asset => asset.Contract).SelectMany(Close);

    private IEnumerable<StatementLine> Close(AssetReconciliation asset)
    {
        var sums = SumsOf(asset.Contract);
        var (start, books) = (default(BigInteger?), BigInteger.Zero);
        foreach (var (place, one) in reconciliations.Index())
        {
            books += sums.ByReconciliation.GetValueOrDefault(place);
            if (one.Assets.FirstOrDefault(other => other.Contract == asset.Contract) is not { Problem: null } figures)
                continue;

            // What the account held before its first line is worked back from the first comparison.
            var difference = ExactAmount.Of(figures.Closing) - books;
            var unexplained = start is null ? ExactAmount.Of(figures.Unexplained) : difference;
            start ??= difference - unexplained;
            books += difference;
            sums.Book(one.Finished!.Value, unexplained, period);
            if (!unexplained.IsZero && period.Contains(one.Finished))
                yield return Unexplained(asset, one, unexplained);
        }

        if (start is not { } first)
            yield break;
        yield return Line(asset, "opening", first + sums.Before) with
        {
            Booked = period.Since,
        };
        yield return Line(asset, "closing", first + sums.Before + sums.Within) with
        {
            Booked = period.Before?.AddSeconds(-1),
        };
    }

    private StatementLine Unexplained(AssetReconciliation asset, ReconciliationStatus found, BigInteger amount) =>
        Line(asset, "unexplained", amount) with
        {
            Booked = found.Finished,
            Block = found.Block,
            Received = ExactAmount.Text(BigInteger.Max(amount, 0)),
            Paid = ExactAmount.Text(BigInteger.Max(-amount, 0)),
            Purpose = $"the chain differs from the other lines by this much in reconciliation {found.Number}",
        };

    private StatementLine Line(AssetReconciliation asset, string state, BigInteger amount) =>
        new(reconciliations[0].Account, reconciliations[0].Chain, state, asset.Asset, asset.Contract, ExactAmount.Text(amount));

    // Blocks and times both rise from one reconciliation to the next.
    private int FirstThatCounts(long block, DateTimeOffset known)
    {
        var (low, high) = (0, reconciliations.Count);
        while (low < high)
        {
            var middle = (low + high) / 2;
            (low, high) =
                reconciliations[middle].Block >= block && reconciliations[middle].Finished >= known ? (low, middle) : (middle + 1, high);
        }

        return low;
    }

    private Sums SumsOf(string? contract) => _assets.TryGetValue(contract ?? "", out var sums) ? sums : _assets[contract ?? ""] = new();

    private sealed class Sums
    {
        /// <summary>By the place of the first reconciliation that counts them.</summary>
        public Dictionary<int, BigInteger> ByReconciliation { get; } = [];

        public BigInteger Before { get; private set; }

        public BigInteger Within { get; private set; }

        public void Add(int reconciliation, DateTimeOffset booked, BigInteger change, StatementPeriod period)
        {
            ByReconciliation[reconciliation] = ByReconciliation.GetValueOrDefault(reconciliation) + change;
            Book(booked, change, period);
        }

        public void Book(DateTimeOffset booked, BigInteger change, StatementPeriod period)
        {
            if (booked < period.Since)
                Before += change;
            else if (period.Contains(booked))
                Within += change;
        }
    }
}
