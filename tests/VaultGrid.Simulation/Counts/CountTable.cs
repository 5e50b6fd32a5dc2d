using System.Globalization;

namespace VaultGrid.Simulation;

/// <summary>The lines of counts.txt: a column for each operation, and the row's name behind them.</summary>
internal static class CountTable
{
    private const int ColumnWidth = 12;
    private const int LongestName = 130;
    private const string Heading = "== ";
    private const string Gap = "  | ";

    // Below one more for each operation, and above a poll that falls into the next minute.
    private const double Noise = 0.6;
    private const double NoiseOfSizes = 0.03;

    public static IEnumerable<string> Totals(string title, IReadOnlyList<Cost> costs) =>
        [.. Head(title, costs), .. Measure.All.Select(measure => Row(measure.Name, costs.Select(cost => cost.Of(measure))))];

    public static IEnumerable<string> Parts(string title, IReadOnlyList<Cost> costs, Measure measure)
    {
        var rows =
            from part in costs.SelectMany(cost => cost.Busy.PartsOf(measure)).Distinct().Order(StringComparer.Ordinal)
            group part by part.Length > LongestName ? $"{part[..LongestName]}…" : part into alike
            select Row(alike.Key, costs.Select(cost => alike.Sum(part => cost.Of(measure, part))));
        return [.. Head($"{title}: {measure.Name}", costs), .. rows];
    }

    /// <summary>Names each figure that has risen or fallen.</summary>
    public static IEnumerable<string> Differences(IEnumerable<string> recorded, IEnumerable<string> counted)
    {
        var (before, now) = (Parse(recorded), Parse(counted));
        return from cell in before.Keys.Union(now.Keys)
            let was = before.GetValueOrDefault(cell)
            let isSize = Measure.All.Any(measure => measure.IsSize && measure.Name == cell.Row)
            where Math.Abs(now.GetValueOrDefault(cell) - was) > Noise + (isSize ? NoiseOfSizes * Math.Abs(was) : 0)
            select $"{cell.Title}, {cell.Column}: {was} → {now.GetValueOrDefault(cell)} {cell.Row}";
    }

    private static string[] Head(string title, IReadOnlyList<Cost> costs) =>
        ["", Heading + title, Cells(costs.Select(cost => cost.Operation))];

    private static string Row(string name, IEnumerable<double> figures) => Cells(figures.Select(Figure)) + Gap + name;

    private static string Figure(double value) =>
        Math.Abs(value) < 0.05 ? "0" : value.ToString(Math.Abs(value) < 1000 ? "0.#" : "N0", CultureInfo.InvariantCulture);

    private static string Cells(IEnumerable<string> cells) => string.Concat(cells.Select(cell => cell.PadLeft(ColumnWidth)));

    private static string[] CellsOf(string line) => [.. line.Chunk(ColumnWidth).Select(cell => new string(cell).Trim())];

    private static Dictionary<(string Title, string Column, string Row), double> Parse(IEnumerable<string> lines)
    {
        var figures = new Dictionary<(string, string, string), double>();
        var (title, columns) = ("", Array.Empty<string>());
        foreach (var line in lines)
        {
            if (line.StartsWith(Heading, StringComparison.Ordinal))
                title = line[Heading.Length..];
            else if (line.Split(Gap, 2) is not [var cells, var row])
                columns = CellsOf(line);
            else
                Add(cells, row);
        }

        return figures;

        void Add(string cells, string row)
        {
            foreach (var (column, cell) in columns.Zip(CellsOf(cells)))
                figures.Add((title, column, row), double.Parse(cell, CultureInfo.InvariantCulture));
        }
    }
}
