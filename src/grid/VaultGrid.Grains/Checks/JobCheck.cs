namespace VaultGrid.Grains.Checks;

/// <summary>Every silo's background jobs succeed.</summary>
internal sealed class JobCheck : IGridCheck
{
    public string Name => "jobs";

    public async Task<IEnumerable<CheckFinding>> RunAsync(CheckRound round) => (await round.Hosts).Silos.Select(Judge);

    private static CheckFinding Judge(HostReport silo)
    {
        var subject = $"silo {silo.Name}";
        return silo switch
        {
            { Problem: { } problem } => Findings.Silent(subject, problem),
            { StalledJobs: [_, ..] jobs } => Findings.Warning(
                subject,
                $"background jobs fail or hang: {string.Join(", ", jobs)}",
                "search its log for event 7361, or 5021 for a database outage"
            ),
            _ => Findings.Ok(subject, "its background jobs run"),
        };
    }
}
