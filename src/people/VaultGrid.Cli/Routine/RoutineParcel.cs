using VaultGrid.Ceremony.Authorities;
using VaultGrid.Cli.Files;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Routine;

/// <summary>
/// What the routine carries out of the CA machine: one PEM file with the CAs, their lists and every current certificate. Each parcel is
/// complete, so a lost one costs nothing. A CA has signed each block, so whoever carries it can only leave something out.
/// </summary>
/// <param name="Bundle">The CAs and their lists.</param>
/// <param name="Certificates">The holders' certificates, the first to expire first.</param>
internal sealed record RoutineParcel(AuthorityBundle Bundle, IReadOnlyList<RoleCertificate> Certificates)
{
    private const string Title = "VaultGrid routine parcel\n";

    /// <summary>Those of administrators that are revoked.</summary>
    public IReadOnlyList<RoleCertificate> RevokedAdmins { get; init; } = [];

    /// <summary>Each key's certificates, its newest last.</summary>
    public IEnumerable<IGrouping<CertificateKey, RoleCertificate>> ByKey => Certificates.GroupBy(certificate => certificate.Key);

    public static string PemOf(GridAuthorities authorities)
    {
        var bundle = authorities.Bundle();
        var held = authorities.Current().SelectMany(current => new[] { current.Previous, current.Certificate }).OfType<RoleCertificate>();
        return Title
            + (
                bundle with
                {
                    Certificates = bundle.Certificates.AddRange(
                        held.Concat(authorities.RevokedAdmins()).Select(certificate => certificate.Der)
                    ),
                }
            ).ToPem();
    }

    /// <summary>Ends the command unless the path is free, or has an earlier parcel.</summary>
    public static string CheckOutput(string path) =>
        !OutputFiles.IsStream(path) && File.Exists(path) && File.ReadLines(path).FirstOrDefault() + "\n" == Title
            ? path
            : OutputFiles.Check(path);

    /// <summary>
    /// Reads a parcel and verifies all of it under Roots that are pinned. Revoked certificates are kept apart, or left out.
    /// </summary>
    /// <returns>The parcel, and what is known with it.</returns>
    public static (RoutineParcel Parcel, TrustedAuthorities Trusted) Read(string path, TrustedAuthorities pinned, DateTimeOffset now)
    {
        var file = CertificateFile.ReadBundle(path).CheckDates(now + AuthorityBundle.LargestLead).OrEnd(path);
        var all = file.Certificates.Select(der => RoleCertificate.Parse(der.Span).OrEnd(path)).ToList();
        if (file.Lists.IsEmpty)
            throw CommandEndedException.Usage($"{path} has no revocation lists", "give the file that 'vaultgrid ca routine' wrote");
        if (all.Find(each => each.Role == CertificateRole.Root && !pinned.Roots.Contains(each)) is { } stranger)
            throw new CommandEndedException(
                ExitCode.Refused,
                RefusalCode.CertificateUntrusted.Name(),
                $"{path} is under a Root that your bundle lacks, with the SHA-256 {Hex.Encode(stranger.Thumbprint.Span)}",
                "it is another grid's, or forged; a new Root of your own comes in a bundle that you trust (docs/operate/emergencies.md)"
            );

        var bundle = file with { Certificates = [.. all.Where(each => each.Role.IsAuthority()).Select(each => each.Der)] };
        var trusted = Merge(bundle, pinned, now, clashes: []).OrEnd(path);
        var held = all.Where(each => !each.Role.IsAuthority() && IsUnrevoked(each)).Distinct().OrderBy(each => each.NotAfter);
        var revoked = all.Where(each => each.Role == CertificateRole.Admin && !IsUnrevoked(each));
        return (new RoutineParcel(bundle, [.. held]) { RevokedAdmins = [.. revoked] }, trusted);

        bool IsUnrevoked(RoleCertificate certificate)
        {
            var verified = ChainVerifier.VerifyIssued(certificate, trusted);
            return verified.Refusal?.Code != RefusalCode.CertificateRevoked && verified.OrEnd(path).Equals(certificate);
        }
    }

    /// <summary>Adds a parcel's bundle to what is known.</summary>
    /// <param name="bundle">The parcel's.</param>
    /// <param name="known">What is known.</param>
    /// <param name="now">Now.</param>
    /// <param name="clashes">Gets the Cluster CAs' lists that contradict known ones. They hold up no other site's.</param>
    public static Outcome<TrustedAuthorities> Merge(
        AuthorityBundle bundle,
        TrustedAuthorities known,
        DateTimeOffset now,
        List<Refusal> clashes
    ) => BundleMerge.Of(bundle, known, now, issuer => issuer.Role == CertificateRole.ClusterCa, clashes.Add);

    /// <summary>The certificate of the same holder and key that lasts longer; null where there is none.</summary>
    public RoleCertificate? RenewalOf(RoleCertificate held) =>
        Certificates.LastOrDefault(each => each.Identity == held.Identity && each.Key.Equals(held.Key) && each.NotAfter > held.NotAfter);

    /// <summary>This parcel's CAs, each with the newest list that is known of it.</summary>
    public AuthorityBundle BundleUnder(TrustedAuthorities known)
    {
        var lists = Bundle.Lists.Select(der => RevocationList.Parse(der.Span).Value).ToList();
        var writing = known.Authorities.Where(authority => lists.Exists(list => list.IsIssuedBy(authority)));
        return Bundle with { Lists = [.. writing.Select(known.ListOf).OfType<RevocationList>().Select(list => list.Der)] };
    }
}
