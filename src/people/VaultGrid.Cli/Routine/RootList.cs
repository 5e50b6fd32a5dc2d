using VaultGrid.Ceremony.Authorities;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Json;

namespace VaultGrid.Cli.Routine;

/// <summary>The Root's part in the routine: its key is needed only when its list is due.</summary>
internal sealed class RootList(Invocation run, GridAuthorities authorities)
{
    private const string WayOut = "fetch the Root's key, and run this with --root-key FILE";

    private ValidityPeriod Period =>
        authorities.Trusted().OrEnd().ListOf(authorities.Root) is { } list ? ValidityPeriod.Of(list) : new(run.Now, run.Now);

    // Nobody has to fetch a list, so it only has to outlast the others. That keeps the key in its safe for three quarterly visits of four.
    private DateTimeOffset DueFrom => Period.RenewalAhead(authorities.MaxVisitInterval);

    /// <summary>Signs the list if that is asked for, or if it is due and the key is there. Gives what it has signed.</summary>
    public List<RevocationList> Sign(SecretBytes passphrase, bool isAsked)
    {
        if (isAsked)
            return [authorities.RefreshList(authorities.Root.Identity, passphrase).OrEnd()];
        if (run.Now < DueFrom || !authorities.AuthoritiesAtHand.Contains(authorities.Root))
            return [];

        // Its token may lie in the safe, which must not hold up the other lists.
        if (authorities.RefreshList(authorities.Root.Identity, passphrase).Is(out var list, out var refusal))
            return [list];
        run.Screen.Progress($"warning: the Root's list was not signed: {refusal.Detail}");
        return [];
    }

    /// <summary>Says when the key is needed. A site that keeps only Cluster CAs has an old copy of the list, and hears nothing.</summary>
    public Report AddTo(Report report)
    {
        if (authorities.AuthoritiesAtHand.All(authority => authority.Role == CertificateRole.ClusterCa))
            return report;
        var period = Period;
        var (from, until) = (UtcTime.Format(DueFrom), UtcTime.Format(period.Until));
        report.Json["rootKeyNeededFrom"] = from;
        report.Json["rootListUntil"] = until;
        if (run.Now < DueFrom)
            return report.Line($"the Root's key is needed next from {from}; its list lasts until {until}");
        if (run.Now < period.Until)
        {
            run.Screen.Progress($"warning: the Root's list is due at {until}: before then, {WayOut}");
            return report;
        }

        run.Screen.Progress($"error: the Root's list is overdue since {until}, so nothing is signed under these CAs");
        run.Screen.Progress($"hint: {WayOut}");
        return report.EndingWith(ExitCode.Refused);
    }
}
