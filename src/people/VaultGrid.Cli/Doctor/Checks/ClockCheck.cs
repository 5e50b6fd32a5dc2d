using VaultGrid.Client;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Doctor.Checks;

/// <summary>The clocks of relay, silos and nodes agree with this machine's.</summary>
internal static class ClockCheck
{
    private const string WayOut = "synchronise its clock, or this machine's if all differ alike; restart an enclave that was ahead";

    private static readonly TimeSpan Tolerance = TimeSpan.FromMinutes(1);

    public static IEnumerable<Finding> Examine(SiteSurvey site)
    {
        return [.. Finding.Of("the grid", site.Hosts, hosts => [Of("the relay", hosts.Relay)]), .. site.EachSilo(Of), .. site.EachNode(Of)];

        Finding Of(string subject, HostStatus host) =>
            host.Time is { } time
                ? Judge(subject, time, site.HostsAsked, site.HostsAnswered)
                : Finding.Unchecked(subject, "no time is told", "compare its clock yourself");
    }

    /// <summary>A clock was read at some moment between question and answer, so its error is known only within that span.</summary>
    public static Finding Judge(string subject, DateTimeOffset time, DateTimeOffset asked, DateTimeOffset answered)
    {
        var (leastAhead, leastBehind) = (time - answered, asked - time);
        var least = leastAhead > leastBehind ? leastAhead : leastBehind;
        if (least > Tolerance)
        {
            var cause = $"{Math.Round(least.TotalMinutes)} min {(leastAhead > leastBehind ? "ahead of" : "behind")} this machine";
            return least > RoleCertificate.ClockDifference
                ? Finding.Failed(subject, cause, WayOut)
                : Finding.Warning(subject, cause, WayOut);
        }

        return time - asked <= Tolerance && answered - time <= Tolerance
            ? Finding.Ok(subject, "within a minute of this machine")
            : Finding.Unchecked(subject, "the answer took too long to compare clocks", "run this on a machine near the relay");
    }
}
