using System.Globalization;
using System.Net;
using System.Text;

namespace VaultGrid.LoadTest;

/// <summary>
/// Latency over time as SVG: p50, p99 and the longest call of each second on a logarithmic scale, and how many calls succeeded
/// and were refused.
/// </summary>
internal static class LatencyPicture
{
    private const int Width = 960;
    private const int Height = 420;
    private const int Left = 70;
    private const int Right = 20;
    private const int Top = 50;
    private const int Bottom = 130;
    private const int BarHeight = 60;
    private const string RefusedColour = "#de2d26";

    private static readonly (string Name, string Colour, Func<Histogram, TimeSpan> Of)[] Lines =
    [
        ("longest", "#7570b3", second => second.Longest),
        ("p99", "#d95f02", second => second.Percentile(0.99)),
        ("p50", "#1b7837", second => second.Percentile(0.5)),
    ];

    public static string Draw(string title, IReadOnlyList<LoadResult> stages)
    {
        var seconds = stages.SelectMany(stage => stage.Seconds).ToList();
        var highest = Math.Max(1, seconds.Select(second => second.Latencies.Longest.TotalMilliseconds).DefaultIfEmpty().Max());
        var (low, high) = (-1.0, Math.Ceiling(Math.Log10(highest)));
        double X(double second) => Left + (second / Math.Max(1, seconds.Count) * (Width - Left - Right));
        double Y(double milliseconds) => Top + ((high - Math.Log10(Math.Max(milliseconds, 0.1))) / (high - low) * (Height - Top - Bottom));

        var svg = new StringBuilder();
        void Add(FormattableString text) => svg.AppendLine(text.ToString(CultureInfo.InvariantCulture));
        Add($"<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {Width} {Height}\" font-family=\"sans-serif\" font-size=\"12\">");
        Add($"<rect width=\"{Width}\" height=\"{Height}\" fill=\"white\"/>");
        Add($"<text x=\"{Left}\" y=\"20\" font-size=\"14\">{WebUtility.HtmlEncode(title)}</text>");
        for (var power = low; power <= high; power++)
        {
            var y = Y(Math.Pow(10, power));
            Add($"<line x1=\"{Left}\" y1=\"{y:0.0}\" x2=\"{Width - Right}\" y2=\"{y:0.0}\" stroke=\"#ddd\"/>");
            Add($"<text x=\"{Left - 6}\" y=\"{y + 4:0.0}\" text-anchor=\"end\">{Math.Pow(10, power):0.#} ms</text>");
        }

        for (var line = 0; line < Lines.Length; line++)
        {
            var (name, colour, of) = Lines[line];

            // A second without an answer breaks the line.
            var steps =
                from at in Enumerable.Range(0, seconds.Count)
                where seconds[at].Succeeded > 0
                let move = at == 0 || seconds[at - 1].Succeeded == 0 ? 'M' : 'L'
                select string.Create(
                    CultureInfo.InvariantCulture,
                    $"{move}{X(at + 0.5):0.0},{Y(of(seconds[at].Latencies).TotalMilliseconds):0.0}h0"
                );
            Add($"<path fill=\"none\" stroke=\"{colour}\" stroke-width=\"2\" stroke-linecap=\"round\" d=\"{string.Concat(steps)}\"/>");
            Add($"<text x=\"{Width - Right - 220 + (line * 75)}\" y=\"38\" fill=\"{colour}\">{name}</text>");
        }

        var most = Math.Max(1, seconds.Select(second => second.Succeeded + second.Refused).DefaultIfEmpty().Max());
        var ground = Height - 40;
        foreach (var (at, second) in seconds.Index())
        {
            Bar(at, second.Succeeded + second.Refused, RefusedColour);
            Bar(at, second.Succeeded, "#9ecae1");
        }

        void Bar(int at, long calls, string colour)
        {
            var (bar, width) = ((double)calls / most * BarHeight, Math.Max(0.5, X(1) - X(0) - 0.5));
            Add($"<rect x=\"{X(at):0.0}\" y=\"{ground - bar:0.0}\" width=\"{width:0.0}\" height=\"{bar:0.0}\" fill=\"{colour}\"/>");
        }

        var begin = 0;
        foreach (var stage in stages.Count > 1 ? stages : [])
        {
            Add($"<line x1=\"{X(begin):0.0}\" y1=\"{Top}\" x2=\"{X(begin):0.0}\" y2=\"{ground}\" stroke=\"#bbb\"/>");
            Add($"<text x=\"{X(begin) + 4:0.0}\" y=\"{ground - BarHeight - 8}\">{stage.Plan.Callers}</text>");
            begin += stage.Seconds.Count;
        }

        if (stages.Count > 1)
            Add($"<text x=\"{Left - 6}\" y=\"{ground - BarHeight - 8}\" text-anchor=\"end\">callers</text>");

        Add($"<text x=\"{Left}\" y=\"38\" fill=\"{RefusedColour}\">refused</text>");
        Add($"<text x=\"{Left - 6}\" y=\"{ground - BarHeight + 10}\" text-anchor=\"end\">{most}/s</text>");
        var step = Math.Max(1, seconds.Count / 10);
        for (var second = 0; second <= seconds.Count; second += step)
            Add($"<text x=\"{X(second):0.0}\" y=\"{ground + 18}\" text-anchor=\"middle\">{second} s</text>");
        svg.AppendLine("</svg>");
        return svg.ToString();
    }
}
