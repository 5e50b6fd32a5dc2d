using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;
using VaultGrid.Cli.Files;

namespace VaultGrid.Cli.Wallets;

/// <summary>The file and the days of an export for a spreadsheet.</summary>
internal sealed class CsvOptions : OptionGroup
{
    private readonly Option<string> _out = Inputs.Required("--out FILE", "Where the CSV goes; - for standard output");
    private readonly Option<string?> _from = Inputs.Optional("--from YYYY-MM-DD", "First day, in UTC");
    private readonly Option<string?> _through = Inputs.Optional("--through YYYY-MM-DD", "Last day, in UTC");

    /// <summary>Writes the lines of a period, and answers how many things they tell of.</summary>
    public delegate Task<Outcome<long>> Export(TextWriter writer, DateTimeOffset? since, DateTimeOffset? before);

    public async Task<Report> WriteAsync(Invocation run, string counted, Export export)
    {
        var (path, first, last) = (run.Get(_out), Day(run, _from), Day(run, _through));
        if (first > last)
            throw CommandEndedException.Usage("--from is later than --through");
        var isPiped = OutputFiles.IsStandardOutput(path);
        await using var output = OutputData.Open(path);
        long count;

        // Without the byte order mark, Excel reads a file in the machine's code page.
        await using (
            var writer = new StreamWriter(output.Stream, new UTF8Encoding(encoderShouldEmitUTF8Identifier: !isPiped), leaveOpen: true)
        )
            count = await export(writer, first, last > run.Now ? null : last?.AddDays(1)).OrEnd();
        await output.CommitAsync(run.Cancellation);
        return isPiped
            ? Report.ShownAlready
            : new Report(new JsonObject { ["file"] = path, [counted] = count }).Line($"wrote {path}").Field(counted, count);
    }

    private static DateTimeOffset? Day(Invocation run, Option<string?> option)
    {
        if (run.Get(option) is not { } text)
            return null;
        return DateTimeOffset.TryParseExact(text, "yyyy-MM-dd", CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var day)
            ? day
            : throw CommandEndedException.Usage($"{option.Name} is a day such as 2027-01-31");
    }
}
