using Microsoft.Extensions.Options;
using VaultGrid.Grains.Authorities;
using VaultGrid.Grains.Events;
using VaultGrid.Grains.Sites;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Grains.Expiries;

/// <summary>Keeps the certificates that no node reports, and tells the feed whenever anything reaches a new stage.</summary>
internal sealed class ExpiryGrain(
    [Kept("expiries")] Kept<ExpiryState> kept,
    AuthoritiesView authorities,
    IEventStore events,
    SiteWatch sites,
    IOptions<GridGrainOptions> options,
    TimeProvider time
) : Grain, IExpiryGrain
{
    private const int MaxRevoked = 500;

    private static readonly TimeSpan CollateralEvery = TimeSpan.FromMinutes(10);
    private static readonly Refusal Unpublished = new(RefusalCode.ResourceUnknown, "no authorities have been published yet");

    private CertificateRegister _register = null!;
    private (DateTimeOffset At, Hash256?[] Memberships) _askedCollateral = (DateTimeOffset.MinValue, []);

    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        _register = CertificateRegister.Of(kept.State.Holders);
        return Task.CompletedTask;
    }

    public async Task<Answer<ExpiryReport>> ListAsync(CancellationToken cancellationToken)
    {
        if (await TrustedAsync(cancellationToken) is not { } trusted)
            return new ExpiryReport([]);
        var nodes = await AttachedNodes.ReportsAsync(GrainFactory, cancellationToken);
        nodes.RemoveAll(node => node.Phase == NodeReport.Retired);
        var now = time.GetUtcNow();
        await AskCollateralAsync(nodes.FindAll(MayHaveEvidence), now, cancellationToken);
        await KeepAsync(_register.Pruned(trusted, now), [], trusted, cancellationToken);

        var all = OutlookOf(trusted, now).Of(_register, nodes.SelectMany(CertificateOf), kept.State.Collateral);
        var due = all.RemoveAll(expiry => expiry.Stage == Expiry.Later);
        await AnnounceAsync(ExpiryEvents.Between(kept.State.Announced, due, now));
        await kept.WriteAsync(state => state.Announced.SequenceEqual(due) ? state : state with { Announced = due }, CancellationToken.None);
        return new ExpiryReport(all);
    }

    public async Task<Answer<LearnedCertificates>> LearnAsync(LearnCertificates command, CancellationToken cancellationToken)
    {
        if (command.Certificates.Length > CertificateSightings.MostAtOnce)
            return new Refusal(RefusalCode.InputTooLarge, $"a report has at most {CertificateSightings.MostAtOnce} certificates");
        if (await TrustedAsync(cancellationToken) is not { } trusted)
            return Unpublished;

        var now = time.GetUtcNow();
        var offered = command.Certificates.SelectMany(Parsed).ToList();
        var next = _register.Learn(offered, command.AreInUse, trusted, now);
        var outlook = OutlookOf(trusted, now);
        await AnnounceAsync(next.RenewedSince(_register).Select(old => ExpiryEvents.Renewed(outlook.OfRenewed(old), now)));
        await KeepAsync(next, offered, trusted, CancellationToken.None);

        var keys = offered.Select(certificate => certificate.Key.Hash).Distinct();
        return new LearnedCertificates([.. keys.Where(key => next.Holders.GetValueOrDefault(key)?.Previous is not null)]);
    }

    public Task<Answer<FetchedCertificate>> FetchAsync(Hash256 key, string? owner, CancellationToken cancellationToken) =>
        Task.FromResult<Answer<FetchedCertificate>>(
            _register.Holders.TryGetValue(key, out var holder) && (owner is null || holder.Newest.Identity.Uri == owner)
                ? new FetchedCertificate(holder.Newest.Der)
                : new Refusal(
                    RefusalCode.ResourceUnknown,
                    "the grid knows no certificate of this key: 'vaultgrid grid routine' brings them"
                )
        );

    public async Task<Answer<RevokedKeys>> ListRevokedAdminsAsync(CancellationToken cancellationToken) =>
        new RevokedKeys(await TrustedAsync(cancellationToken) is { } trusted ? RevokedWith([], trusted) : []);

    private ExpiryOutlook OutlookOf(TrustedAuthorities trusted, DateTimeOffset now) => new(trusted, !sites.Reports.IsDefaultOrEmpty, now);

    private Task<TrustedAuthorities?> TrustedAsync(CancellationToken cancellationToken) =>
        authorities.GetAsync(GrainFactory, fresh: true, cancellationToken).AsTask();

    private IEnumerable<RoleCertificate> CertificateOf(NodeReport node) =>
        Parsed(node.Certificate).Where(certificate => certificate.Identity.Node == node.Node);

    private IEnumerable<RoleCertificate> Parsed(ReadOnlyMemory<byte> der) =>
        authorities.Certificates.Parse(der.Span).Is(out var certificate, out _) ? [certificate] : [];

    // An attestation costs the hardware time, so ordinary nodes are not asked.
    private bool MayHaveEvidence(NodeReport node) => node.Adapter == "tee" || options.Value.CollateralDirectory is not null;

    // A new membership record may bring a demand, or end one.
    private async Task AskCollateralAsync(List<NodeReport> nodes, DateTimeOffset now, CancellationToken cancellationToken)
    {
        var memberships = nodes.Select(node => node.Membership).ToArray();
        if (now.IsWithin(CollateralEvery, _askedCollateral.At) && memberships.SequenceEqual(_askedCollateral.Memberships))
            return;
        var found = await Task.WhenAll(nodes.Select(node => CollateralOfAsync(node, now, cancellationToken)));
        ImmutableArray<NodeCollateral> all = [.. found.SelectMany(each => each)];
        await kept.WriteAsync(state => state.Collateral.SequenceEqual(all) ? state : state with { Collateral = all }, cancellationToken);
        _askedCollateral = (now, memberships);
    }

    // A node that doesn't answer counts with what it last showed.
    private async Task<IEnumerable<NodeCollateral>> CollateralOfAsync(
        NodeReport node,
        DateTimeOffset now,
        CancellationToken cancellationToken
    ) =>
        node.Phase == NodeReport.Member
        && (await CollateralCheck.AskAsync(GrainFactory, node.Node, now, cancellationToken)).Is(out var found, out _)
            ? found
            : kept.State.Collateral.Where(known => known.Node == node.Node);

    // Events come before the record: a crash between them repeats one under the same id, and loses none.
    private async Task AnnounceAsync(IEnumerable<NewEvent> news)
    {
        foreach (var each in news)
            await events.AppendAsync(each);
    }

    private async Task KeepAsync(
        CertificateRegister next,
        List<RoleCertificate> offered,
        TrustedAuthorities trusted,
        CancellationToken cancellationToken
    )
    {
        var revoked = RevokedWith(offered, trusted).RemoveAll(admin => next.Holders.ContainsKey(admin.Key));
        if (next == _register && revoked.SequenceEqual(kept.State.RevokedAdmins ?? []))
            return;
        await kept.WriteAsync(
            state => state with { Holders = next.ToStored(), RevokedAdmins = revoked.IsEmpty ? null : revoked },
            cancellationToken
        );
        _register = next;
    }

    private ImmutableArray<RevokedKey> RevokedWith(IEnumerable<RoleCertificate> offered, TrustedAuthorities trusted)
    {
        var found =
            from certificate in _register.Holders.Values.Select(holder => holder.Newest).Concat(offered)
            where certificate.Role == CertificateRole.Admin
            where ChainVerifier.VerifyIssued(certificate, trusted).Refusal?.Code == RefusalCode.CertificateRevoked
            select new RevokedKey(certificate.Identity.Uri, certificate.Key.Hash);
        return [.. (kept.State.RevokedAdmins ?? []).Union(found).TakeLast(MaxRevoked)];
    }
}
