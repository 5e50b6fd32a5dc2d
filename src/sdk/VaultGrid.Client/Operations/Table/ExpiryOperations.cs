using static VaultGrid.Client.Operations.Parameters;
using static VaultGrid.Client.Operations.Requirement;
using static VaultGrid.Client.Operations.Route;

namespace VaultGrid.Client.Operations;

/// <summary><c>/v1/expiries</c>, <c>/v1/certificates</c> and <c>/v1/revoked-administrators</c></summary>
internal static class ExpiryOperations
{
    public static readonly OperationGroup Group = new("expiries");

    public static readonly Operation<PageQuery, Page<ExpiryStatus>> ListExpiries = new(Group)
    {
        Summary = "The lists, certificates and collateral that expire, the soonest first: whose each is, and what to do.",
        Route = Get("/expiries", Queries.Page),
        Needs = _ => new SeeAnything("any cluster").AndRule(),
        Call = (grid, page, cancel) => grid.ListExpiriesAsync(page, cancel),
    };

    public static readonly Operation<CertificateReport, CertificatesTaken> ReportCertificates = new(Group)
    {
        Summary = "Tells the grid of certificates that its CAs have issued, or that their holders have them.",
        Route = IdempotentPost("/certificates", Body<CertificateReport>()),
        Needs = _ => new AnyCaller().AndRule(),
        Call = (grid, body, cancel) => grid.ReportCertificatesAsync(body, cancel),
        Audience = Audience.ClientsAndRelays,
        IsOpenToAdmins = true,
    };

    public static readonly Operation<Hash256, NewestCertificate> GetCertificate = new(Group)
    {
        Summary = "The newest certificate of a public key, by the key's SHA-256.",
        Route = Get("/certificates/{spki}", Ids.PublicKey),
        Needs = _ => SeeOnAnswer,
        Call = (grid, key, cancel) => grid.GetCertificateAsync(key, cancel),
        Audience = Audience.ClientsAndRelays,
        IsOpenToAdmins = true,
    };

    // Revocation lists are public.
    public static readonly Operation<Done, Page<RevokedAdmin>> ListRevokedAdmins = new(Group)
    {
        Summary = "The administrators' keys that the grid knows to have no certificate left.",
        Route = Get("/revoked-administrators"),
        Needs = _ => new AnyCaller(),
        Call = (grid, _, cancel) => grid.ListRevokedAdminsAsync(cancel),
        IsOpenToAdmins = true,
    };
}
