using VaultGrid.Client;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Doctor.Checks;

/// <summary>No list, certificate or collateral is about to expire. The grid decides what is soon.</summary>
internal static class ExpiryCheck
{
    public static async Task<IEnumerable<Finding>> ExamineAsync(SiteSurvey site)
    {
        var listed = await Listing.AllAsync(page => site.Grid.ListExpiriesAsync(page, site.Run.Cancellation), new PageQuery());

        // They come soonest first, and the first is shown even if it is far away.
        return Finding.Of("the grid", listed, all =>
            all.Where((expiry, place) => place == 0 || expiry.Stage != ExpiryStages.Later).Select(Judge)
        );
    }

    private static Finding Judge(ExpiryStatus expiry) =>
        expiry.Stage switch
        {
            ExpiryStages.Later => Finding.Ok("next", expiry.Summary),
            not ExpiryStages.Soon when !IsOfCaller(expiry) => Finding.Failed(expiry.Kind, expiry.Summary, expiry.Remedy),
            _ => Finding.Warning(expiry.Kind, expiry.Summary, expiry.Remedy),
        };

    // The certificates of people and clients are also let lapse on purpose.
    private static bool IsOfCaller(ExpiryStatus expiry) =>
        CertificateIdentity.Parse(expiry.Owner).Is(out var owner, out _)
        && owner.Role is CertificateRole.Admin or CertificateRole.Operator or CertificateRole.Client;
}
