using VaultGrid.Model.Certificates;

namespace VaultGrid.Client.Grains;

/// <summary>
/// CAs in a bundle that the grid has none of the same identity of, and that its rights don't admit. Lists and successors of known CAs need
/// no approval: they prove themselves, and approvals count only while they keep coming.
/// </summary>
/// <param name="Refusal">Names them; null where there are none.</param>
/// <param name="Rest">The bundle without them.</param>
internal sealed record NewAuthorities(Refusal? Refusal, AuthorityFile Rest)
{
    public static async Task<Outcome<NewAuthorities>> InAsync(
        AuthorityFile offered,
        IVaultGrid grid,
        GridRights? rights,
        CancellationToken cancellationToken
    )
    {
        var none = new NewAuthorities(null, offered);
        if (rights is null)
            return none;
        if (!(await grid.GetAuthoritiesAsync(cancellationToken).ConfigureAwait(false)).Is(out var published, out var refusal))
            return refusal.Code == RefusalCode.ResourceUnknown ? none : refusal;
        if (
            !AuthorityBundle.ParsePem(published.Pem).Is(out var known, out refusal)
            || !AuthorityBundle.ParsePem(offered.Pem).Is(out var bundle, out refusal)
        )
            return refusal;

        var admitted = Certificates(known)
            .Select(authority => authority.Identity)
            .Concat(rights.Lines.OfType<RightsLine.Authority>().Select(line => line.Identity))
            .ToHashSet();
        var isAdmitted = Certificates(bundle).ToLookup(authority => admitted.Contains(authority.Identity));
        var strangers = isAdmitted[false].Where(certificate => certificate.Role.IsAuthority()).ToList();
        if (strangers.Count == 0)
            return none;

        var rest = new AuthorityBundle(
            [.. isAdmitted[true].Select(authority => authority.Der)],
            bundle.Lists.RemoveAll(der => RevocationList.Parse(der.Span).Is(out var list, out _) && strangers.Exists(list.IsIssuedBy))
        );
        var line = new RightsLine.Authority(strangers[0].Identity);
        return new NewAuthorities(
            new Refusal(
                RefusalCode.CallerRefused,
                $"a new CA needs the administrators' approval: the grid's rights lack the line '{line}'"
            ),
            new AuthorityFile(rest.ToPem())
        );
    }

    private static IEnumerable<RoleCertificate> Certificates(AuthorityBundle bundle) =>
        bundle
            .Certificates.Select(der => RoleCertificate.Parse(der.Span).Is(out var certificate, out _) ? certificate : null)
            .OfType<RoleCertificate>();
}
