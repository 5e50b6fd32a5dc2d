using VaultGrid.Cli.Grids;
using VaultGrid.Client;

namespace VaultGrid.Cli.Doctor;

/// <summary>Checks each site against the manual. It only reads, and goes on past whatever doesn't answer.</summary>
internal sealed class DoctorCommand()
    : LeafCommand(
        "doctor",
        "Check a grid against the manual: pins, backups, expiries, clocks, disks, versions, hosts",
        "vaultgrid doctor\nvaultgrid doctor --quiet --skip domain-files,hosts"
    )
{
    private readonly Option<string?> _skip = Inputs.Optional(
        "--skip CHECKS",
        $"Leave out these checks, with commas between them: {string.Join(", ", Skippable)}"
    );

    private readonly Option<bool> _quiet = Inputs.Flag("--quiet", "Print only what isn't ok: nothing for a sound grid");

    private static IEnumerable<string> Skippable => Check.All.Where(check => check != Check.Grid).Select(check => check.Name);

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var skipped = Inputs.Items(run.Get(_skip));
        if (skipped.Except(Skippable).FirstOrDefault() is { } unknown)
            throw CommandEndedException.Usage($"--skip can't leave out '{unknown}'", $"it takes {string.Join(", ", Skippable)}");
        var checks = Check.All.ExceptBy(skipped, check => check.Name).ToList();

        var pins = ReadPins(run);
        var sites = GridDoor.OpenEach(run);
        try
        {
            var surveys = await Task.WhenAll(sites.Select(site => SiteSurvey.TakeAsync(run, site.Client, pins)));
            var answered = surveys.Where(survey => survey.Refusal is null).Select(survey => survey.Value).ToList();
            answered.ForEach(survey => survey.All = answered);
            var results = await Task.WhenAll(sites.Zip(surveys, (site, survey) => ExamineAsync(site.Address, survey, checks)));
            var isUnreachable = Array.TrueForAll(surveys, survey => survey.Refusal?.Code == RefusalCode.GridUnavailable);
            return DoctorReport.Of(results, skipped, isUnreachable, run.Get(_quiet));
        }
        finally
        {
            sites.ForEach(site => site.Client.Dispose());
        }
    }

    // A damaged file ends other commands. Here it is one finding among others.
    private static Outcome<PinSet>? ReadPins(Invocation run) =>
        GridSettings.Of(run).Pins is { } path ? GridPins.Open(path).Then<PinSet>(pins => pins.Current) : default(Outcome<PinSet>?);

    private static async Task<SiteResult> ExamineAsync(Uri address, Outcome<SiteSurvey> survey, List<Check> checks)
    {
        var results = new List<CheckResult>();
        foreach (var check in checks)
            results.Add(await check.RunAsync(survey));
        return new SiteResult(address.GetLeftPart(UriPartial.Authority), results);
    }
}
