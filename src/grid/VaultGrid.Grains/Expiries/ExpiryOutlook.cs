using VaultGrid.Model.Certificates;
using VaultGrid.Model.Json;

namespace VaultGrid.Grains.Expiries;

/// <summary>Says of each thing that expires how near its end is, whose it is and what to do. Pure.</summary>
/// <param name="trusted">The CAs and lists.</param>
/// <param name="hasOtherSites">True where a holder who never came here may be another site's, and fetch their certificate there.</param>
/// <param name="now">Now.</param>
internal sealed class ExpiryOutlook(TrustedAuthorities trusted, bool hasOtherSites, DateTimeOffset now)
{
    private const string Routine = "run 'vaultgrid ca routine' on the CA machine, then 'vaultgrid grid routine'";
    private const string LateRoutine = "run 'vaultgrid ca routine --renew-expired' on the CA machine, then 'vaultgrid grid routine'";

    /// <summary>Everything, the soonest first.</summary>
    public ImmutableArray<Expiry> Of(
        CertificateRegister register,
        IEnumerable<RoleCertificate> nodes,
        IEnumerable<NodeCollateral> collateral
    )
    {
        IEnumerable<Expiry> all =
        [
            .. trusted.Authorities.Where(IsInForce).SelectMany(OfAuthority),
            .. nodes.Where(node => ChainVerifier.VerifyIssued(node, trusted).Refusal is null).Select(OfUnrenewed),
            .. register.Holders.Values.Select(OfHolder),
            .. collateral.Select(OfCollateral),
        ];
        return [.. all.Distinct().OrderBy(each => each.Expires).ThenBy(each => each.Owner + each.Serial, StringComparer.Ordinal)];
    }

    /// <summary>A certificate whose successor waits for its holder.</summary>
    public Expiry OfRenewed(RoleCertificate old) =>
        Of(
            old,
            now > old.NotAfter
                ? "it is renewed: an operator of the grid fetches the new one with 'vaultgrid grid certificate FILE', and hands it over"
                : "it is renewed: its holder fetches the new one with 'vaultgrid grid certificate'"
        );

    private bool IsInForce(RoleCertificate authority) =>
        trusted.EndedSince(authority) is null && now < ValidityPeriod.Of(authority).ForgottenFrom;

    private IEnumerable<Expiry> OfAuthority(RoleCertificate authority)
    {
        yield return Of(authority, "replace this CA with 'vaultgrid ca rotate', and finish the rotation (docs/operate/emergencies.md)");
        if (trusted.ListOf(authority) is not { } list)
            yield break;
        var remedy = authority.Role switch
        {
            CertificateRole.Root => "fetch the Root's key, run 'vaultgrid ca routine' with --root-key, then 'vaultgrid grid routine'",
            CertificateRole.ClusterCa => $"{Routine}, at the site of this cluster; or revoke its CA if the cluster is gone",
            _ => Routine,
        };
        yield return Of("list", "revocation list", authority.Identity, null, ValidityPeriod.Of(list), remedy);
    }

    private Expiry OfHolder(CertificateHolder holder) =>
        holder.Previous is { } old && (holder.WasSeen || !hasOtherSites) ? OfRenewed(old) : OfUnrenewed(holder.Newest);

    private Expiry OfUnrenewed(RoleCertificate certificate) =>
        Of(
            certificate,
            now > certificate.NotAfter
                ? $"{LateRoutine}; revoke it first if it is no longer needed"
                : $"{Routine}; or revoke it if it is no longer needed"
        );

    private Expiry OfCollateral(NodeCollateral collateral) =>
        Of(
            "tee-collateral",
            "TEE collateral",
            CertificateIdentity.Device(collateral.Node),
            null,
            new ValidityPeriod(collateral.From, collateral.Until),
            "put the maker's current files into the CollateralDirectory of the node's silo (docs/security/tees.md)"
        );

    private Expiry Of(RoleCertificate certificate, string remedy) =>
        Of("certificate", "certificate", certificate.Identity, certificate.Serial.ToString(), ValidityPeriod.Of(certificate), remedy);

    private Expiry Of(string kind, string name, CertificateIdentity owner, string? serial, ValidityPeriod period, string remedy)
    {
        var stage = period.StageAt(now) switch
        {
            ExpiryStage.Later => Expiry.Later,
            ExpiryStage.Soon => "soon",
            ExpiryStage.Urgent => "urgent",
            _ => "expired",
        };
        var summary = $"the {name} of {owner} {(now > period.Until ? "expired" : "expires")} at {UtcTime.Format(period.Until)}";
        return new Expiry(kind, owner.Uri, serial, period.Until, stage, summary, remedy);
    }
}
