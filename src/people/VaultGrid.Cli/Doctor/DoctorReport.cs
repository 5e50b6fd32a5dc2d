using System.Text.Json.Nodes;

namespace VaultGrid.Cli.Doctor;

/// <summary>All checks of one site.</summary>
internal sealed record SiteResult(string Address, IReadOnlyList<CheckResult> Checks);

/// <summary>One line for a check that is ok. Else one for each cause, with the way out below it. The JSON has every finding.</summary>
internal static class DoctorReport
{
    private const int SubjectsShown = 4;

    private static readonly int VerdictWidth = Enum.GetNames<Verdict>().Max(name => name.Length) + 2;
    private static readonly int NameWidth = Check.All.Max(check => check.Name.Length) + 2;

    public static Report Of(IReadOnlyList<SiteResult> sites, IEnumerable<string> skipped, bool isUnreachable, bool isQuiet)
    {
        var worst = sites.SelectMany(site => site.Checks).Max(result => result.Verdict);
        var json = new JsonObject
        {
            ["status"] = Name(worst),
            ["sites"] = new JsonArray([.. sites.Select(Json)]),
            ["skipped"] = new JsonArray([.. skipped.Select(name => (JsonNode)name)]),
        };
        var report = new Report(json) { Exit = isUnreachable ? ExitCode.Unreachable : ExitOf(worst) };
        foreach (var site in sites)
        {
            var lines = site.Checks.Where(result => !isQuiet || result.Verdict != Verdict.Ok).SelectMany(Lines).ToList();
            if (sites.Count > 1 && lines.Count > 0)
                report.Line($"site {site.Address}");
            lines.ForEach(line => report.Line(line));
        }

        return report;
    }

    private static ExitCode ExitOf(Verdict worst) =>
        worst switch
        {
            Verdict.Ok => ExitCode.Done,
            Verdict.Failed => ExitCode.Refused,
            _ => ExitCode.Doubtful,
        };

    private static IEnumerable<string> Lines(CheckResult result)
    {
        var causes = result.Findings.GroupBy(finding => finding with { Subject = "" }, finding => finding.Subject).ToList();
        if (result.Verdict == Verdict.Ok)
        {
            yield return Line(Verdict.Ok, result.Check, string.Join("; ", causes.Select(Sentence)));
            yield break;
        }

        foreach (var cause in causes.Where(cause => cause.Key.Verdict != Verdict.Ok).OrderByDescending(cause => cause.Key.Verdict))
        {
            var wayOut = cause.Key.WayOut!;
            var page = wayOut.Contains("docs/", StringComparison.Ordinal) ? "" : $" ({result.Check.Page})";
            yield return Line(cause.Key.Verdict, result.Check, Sentence(cause));
            yield return new string(' ', VerdictWidth + NameWidth) + wayOut + page;
        }
    }

    private static string Line(Verdict verdict, Check check, string text) =>
        Name(verdict).PadRight(VerdictWidth) + check.Name.PadRight(NameWidth) + text;

    private static string Sentence(IGrouping<Finding, string> cause)
    {
        var more = cause.Count() > SubjectsShown ? $" and {cause.Count() - SubjectsShown} more" : "";
        var word = cause.Key.Source switch
        {
            Source.Grid => " (the grid's word)",
            Source.Verified => " (verified)",
            _ => "",
        };
        return $"{string.Join(", ", cause.Take(SubjectsShown))}{more}: {cause.Key.Cause}{(cause.Key.Verdict == Verdict.Unchecked ? "" : word)}";
    }

    private static JsonNode Json(SiteResult site) =>
        new JsonObject { ["address"] = site.Address, ["checks"] = new JsonArray([.. site.Checks.Select(Json)]) };

    private static JsonNode Json(CheckResult result) =>
        new JsonObject
        {
            ["name"] = result.Check.Name,
            ["status"] = Name(result.Verdict),
            ["page"] = result.Check.Page,
            ["findings"] = new JsonArray([.. result.Findings.Select(Json)]),
        };

    private static JsonNode Json(Finding finding) =>
        new JsonObject
        {
            ["status"] = Name(finding.Verdict),
            ["subject"] = finding.Subject,
            ["cause"] = finding.Cause,
            ["wayOut"] = finding.WayOut,
            ["source"] = Name(finding.Source),
        };

    private static string Name<T>(T value)
        where T : struct, Enum => value.ToString().ToLowerInvariant();
}
