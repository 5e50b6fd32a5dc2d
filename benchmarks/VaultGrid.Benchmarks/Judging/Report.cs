using System.Globalization;

namespace VaultGrid.Benchmarks;

/// <summary>The rows as they come.</summary>
internal sealed class Report
{
    private readonly List<Row> _rows = [];

    /// <summary>Adds a row and says it. Its peer is an earlier row, or was measured beside it.</summary>
    public void Add(string name, string unit, Sample sample, string? peer = null, Sample? beside = null) =>
        Say(new Row(name, unit, sample.Median, sample.Spread, peer, beside?.Median));

    /// <summary>The same for a row whose peer is a part of its own work, which it therefore can't beat.</summary>
    public void AddLimited(string name, string unit, Sample sample, string limit, Sample? beside = null) =>
        Say(new Row(name, unit, sample.Median, sample.Spread, limit, beside?.Median, IsLimited: true));

    /// <summary>Adds a row that another process has measured and said.</summary>
    public void Add(Row row) => _rows.Add(row);

    /// <summary>The row with its peer's value, which may be from an earlier process.</summary>
    public Row WithPeer(Row row) => row.Peer is { } peer ? row with { PeerValue = row.PeerValue ?? Value(peer) } : row;

    /// <summary>The rows so far.</summary>
    public IReadOnlyList<Row> Rows => _rows;

    /// <summary>A row's value; null where its group was not measured.</summary>
    public double? Value(string name) => _rows.Find(row => row.Name == name)?.Value;

    public static string Number(double value) =>
        Math.Abs(value) switch
        {
            >= 1000 => value.ToString("N0", CultureInfo.InvariantCulture),
            >= 10 => value.ToString("0.0", CultureInfo.InvariantCulture),
            _ => value.ToString("0.000", CultureInfo.InvariantCulture),
        };

    private void Say(Row row)
    {
        _rows.Add(WithPeer(row));
        Progress.Say($"  {_rows[^1]}");
    }
}
