using VaultGrid.Cli.Doctor.Checks;

namespace VaultGrid.Cli.Doctor;

/// <summary>One of the things that the manual tells operators to ensure.</summary>
/// <param name="Name">Its name in the output and for <c>--skip</c>. Frozen.</param>
/// <param name="Page">The page that says why and how.</param>
/// <param name="Examine">Looks at a site that answers.</param>
internal sealed record Check(string Name, string Page, Func<SiteSurvey, Task<IEnumerable<Finding>>> Examine)
{
    /// <summary>The one check that is made of a site that doesn't answer.</summary>
    public static readonly Check Grid = new("grid", "docs/reference/checks.md", GridCheck.Examine);

    public static readonly IReadOnlyList<Check> All =
    [
        Grid,
        new("nodes", "docs/reference/checks.md", NodeCheck.ExamineAsync),
        new("alarms", "docs/more/dealt-keys.md", NodeCheck.ExamineAlarms),
        new("keys", "docs/reference/checks.md", KeyCheck.Examine),
        new("spares", "docs/reference/checks.md", SpareCheck.Examine),
        new("pins", "docs/build/backend.md", PinCheck.ExamineAsync),
        new("device-keys", "docs/operate/upgrade.md", PinCheck.ExamineDeviceKeys),
        new("backups", "docs/operate/recovery.md", BackupCheck.Examine),
        new("domain-files", "docs/operate/recovery.md", BackupCheck.ExamineDomains),
        new("quorums", "docs/operate/routine.md", QuorumCheck.Examine),
        new("prices", "docs/build/rules.md", PriceCheck.Examine),
        new("permits", "docs/build/rules.md", PermitCheck.Examine),
        new("rights", "docs/reference/rights.md", RightsCheck.Examine),
        new("lists", "docs/operate/routine.md", ListCheck.ExamineAsync),
        new("expiries", "docs/operate/routine.md", ExpiryCheck.ExamineAsync),
        OfGrid("wallet", "docs/operate/recovery.md"),
        new("chains", "docs/build/chains.md", ChainNodeCheck.ExamineAsync),
        OfGrid("blocks", "docs/build/chains.md"),
        OfGrid("payments", "docs/build/payments.md"),
        OfGrid("deposits", "docs/build/deposits.md", beside: DepositCheck.ExamineAsync),
        OfGrid("sweeps", "docs/build/deposits.md"),
        new("screening", "docs/build/screening.md", ScreeningCheck.ExamineAsync),
        OfGrid("webhooks", "docs/build/events.md", beside: WebhookCheck.ExamineAsync),
        OfGrid("silos", "docs/reference/checks.md"),
        OfGrid("jobs", "docs/reference/metrics.md"),
        new("clocks", "docs/reference/checks.md", ClockCheck.Examine),
        OfGrid("disks", "docs/reference/sizing.md"),
        new("versions", "docs/operate/upgrade.md", VersionCheck.Examine),
        new("hosts", "docs/operate/install.md", HostCheck.Examine),
    ];

    private Check(string name, string page, Func<SiteSurvey, IEnumerable<Finding>> examine)
        : this(name, page, site => Task.FromResult(examine(site))) { }

    /// <summary>Never answers nothing, and never only "ok" of a grid that the caller sees in part.</summary>
    public async Task<CheckResult> RunAsync(Outcome<SiteSurvey> survey)
    {
        if (!survey.Is(out var site, out var refusal))
            return new(
                this,
                [this == Grid ? GridCheck.Silent(refusal) : Finding.Unchecked("the grid", "no answer", "see the check 'grid'")]
            );
        IEnumerable<Finding> hidden = site.Blindness is { } blindness ? [blindness] : [];
        var found = (await Examine(site)).Concat(hidden).Distinct();
        return new(this, [.. found.DefaultIfEmpty(Finding.Ok("the grid", "nothing that this applies to"))]);
    }

    /// <summary>One of the grid's own checks, and what this client can add to it.</summary>
    private static Check OfGrid(string name, string page, Func<SiteSurvey, Task<IEnumerable<Finding>>>? beside = null) =>
        new(name, page, async site => site.FindingsOf(name).Concat(beside is null ? [] : await beside(site)));
}

/// <summary>What a check found at one site.</summary>
internal sealed record CheckResult(Check Check, IReadOnlyList<Finding> Findings)
{
    public Verdict Verdict => Findings.Max(finding => finding.Verdict);
}
