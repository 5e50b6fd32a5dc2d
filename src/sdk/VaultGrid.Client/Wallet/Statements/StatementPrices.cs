using VaultGrid.Model.Rules;

namespace VaultGrid.Client;

/// <summary>The price that the key's policy had for a line's asset when the line was booked. It is no market's price.</summary>
internal sealed class StatementPrices(List<PricePeriod> periods)
{
    private readonly List<DateTimeOffset> _ends = periods.ConvertAll(period => period.Until ?? DateTimeOffset.MaxValue);
    private readonly List<List<PolicyPrice>> _prices = periods.ConvertAll(period =>
        period.Prices.Select(text => PolicyPrice.Understand(text).Is(out var price, out _) ? price : null).OfType<PolicyPrice>().ToList()
    );

    public StatementLine AddTo(StatementLine line)
    {
        var time = line.Booked ?? (line.State == "opening" ? DateTimeOffset.MinValue : DateTimeOffset.MaxValue);
        var found = _ends.BinarySearch(time);
        var price = _prices.ElementAtOrDefault(found < 0 ? ~found : found)?.Find(one => one.Symbol == line.Asset);

        // The grid's history of prices may begin later than the account's.
        if (price is null || price.Day > DateOnly.FromDateTime(time.UtcDateTime))
            return line;
        return line with { Price = new LinePrice(price.Worth.ToString().Split(' ')[0], price.Worth.Symbol) };
    }
}

/// <summary>What one whole unit is worth.</summary>
internal sealed record LinePrice(string Each, string Currency)
{
    public string WorthOf(StatementLine line) =>
        ExactAmount.Money((line.IsReversal ? -1 : 1) * ExactAmount.Of(line.Amount), ExactAmount.Of(Each));
}
