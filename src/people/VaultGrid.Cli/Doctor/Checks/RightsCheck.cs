using VaultGrid.Model.Rights;

namespace VaultGrid.Cli.Doctor.Checks;

/// <summary>Administrators have approved the rights, and those don't open the grid to every client.</summary>
internal static class RightsCheck
{
    private const string Subject = "the grid";
    private const string Change = "edit the file of 'vaultgrid rights show --out', and have 'vaultgrid rights change' approved";

    public static IEnumerable<Finding> Examine(SiteSurvey site) => Finding.Of(Subject, site.Rights, rights => rights.State switch
            {
                "open" => [Finding.Failed(Subject, "open, so every client may do everything", Change)],
                "founded" => [Finding.Warning(Subject, "its founder may still do everything, and nobody has approved that", Change)],
                "closed" => [Finding.Failed(Subject, "closed, so nobody has rights", "name a founder in the silos' settings")],
                _ when rights.Document is { } document => Finding.Of(Subject, GridRights.Parse(document.Span), known =>
                    Grants(site, known)
                ),
                _ => [Finding.Hidden],
            });

    // All sites' clients are under one Root. Domains have a second lock: the claims in a client's certificate.
    private static IEnumerable<Finding> Grants(SiteSurvey site, GridRights rights) =>
        rights
            .Lines.OfType<RightsLine.Grant>()
            .Where(grant => grant.Caller == "client/*" && grant.Scope != RightsScope.Domains)
            .Where(grant => grant.Scope == RightsScope.Grid || site.Status.Sites is not null)
            .Select(grant => Finding.Warning($"'{grant}'", "counts for every client under the Root", $"grant by name: {Change}"))
            .DefaultIfEmpty(Finding.Ok(Subject, "rights are approved"));
}
