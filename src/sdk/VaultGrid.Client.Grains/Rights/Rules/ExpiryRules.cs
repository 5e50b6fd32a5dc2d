using VaultGrid.Model.Certificates;

namespace VaultGrid.Client.Grains;

/// <summary>Who hears of whose certificates, and who may tell the grid of some.</summary>
internal static class ExpiryRules
{
    /// <summary>The CAs are public. Beyond them a caller sees its own certificates, and the nodes of the clusters that it sees.</summary>
    public static bool Sees(GuardedCall call, string owner) =>
        call.Access.SeesAll
        || CertificateIdentity.Parse(owner).Value switch
        {
            { Node: { } node } => call.Rights.Has(Right.See, new RightsScope.OfCluster(node.Cluster)),
            var other => other.Role.IsAuthority() || other == call.Caller,
        };

    public static Task<Outcome<Page<ExpiryStatus>>> ListAsync(GuardedCall call, PageQuery page) =>
        call.Grid.ListExpiriesAsync(page, owner => Sees(call, owner), call.Cancellation);

    /// <summary>True where a report has nothing but certificates of the caller.</summary>
    public static bool IsOwn(CertificateReport report, CertificateIdentity caller) =>
        report.Certificates.Count is > 0 and <= CertificateSightings.MostAtOnce
        && report.Certificates.All(der => RoleCertificate.Parse(der.Span).Is(out var certificate, out _) && certificate.Identity == caller);

    // A relay tells which certificates its callers use, and everybody may tell of their own.
    public static async Task<Outcome<CertificatesTaken>> ReportAsync(GuardedCall call, CertificateReport report)
    {
        var needsNoRight = call.Caller.Role == CertificateRole.Relay || IsOwn(report, call.Caller);
        if (!needsNoRight && call.Rights.Check(Right.Operate, RightsScope.Grid) is { } denied)
            return denied;
        return await call.Grid.ReportCertificatesAsync(report, call.Cancellation).ConfigureAwait(false);
    }

    // A client's certificate names the Domains that it may use, so strangers don't get it, or hear whether there is one.
    public static async Task<Outcome<NewestCertificate>> GetAsync(GuardedCall call, Hash256 key)
    {
        var owner = call.Access.SeesAll ? null : call.Caller.Uri;
        var answer = await call.Grid.GetCertificateAsync(key, owner, call.Cancellation).ConfigureAwait(false);
        return owner is not null && answer.Refusal?.Code == RefusalCode.ResourceUnknown
            ? call.Rights.Lacks(Right.See, "this certificate")
            : answer;
    }
}
