using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Grains.SharedKeys;

/// <summary>Finds the shared keys that the catalogue lacks: another site coordinated their creation, or the database was lost.</summary>
internal sealed class KeyDiscovery(SharedKeyDesk desk, IGrainFactory grains)
{
    // One site may lie, whatever number of holders it makes up.
    private const int SitesNeeded = 2;

    /// <summary>Has the keys that this site holds together with others added to the catalogue: those of one name, or all.</summary>
    public async Task FindAllAsync(KeyId? name, CancellationToken cancellationToken)
    {
        var listed = await grains.GetGrain<ISharedKeyListGrain>(IGridGrain.Key).ListAsync(null, name, int.MaxValue - 1, cancellationToken);
        if (name is not null && !listed.Keys.IsEmpty)
            return;

        var members = (await AttachedNodes.ReportsAsync(grains, cancellationToken)).Where(IsMember);
        var statuses = Task.WhenAll(members.Select(node => desk.AskAsync(grains, node.Node, new StatusCall(), cancellationToken)));
        var elsewhere = (await desk.Directory.KeysAsync(cancellationToken))
            .GroupBy(held => (held.Key.KeyId, held.Key.Key), held => held.Node)
            .Where(AreOfSeveralSites)
            .Select(same => same.Key);
        var unlisted = (await statuses)
            .SelectMany(answer => answer.Is(out var status, out _) ? status.Keys : [])
            .Where(held => held.Kind.IsShared())
            .Select(held => (held.KeyId, held.Key))
            .Concat(elsewhere)
            .Where(held => name is null || held.KeyId == name)
            .Select(held => held.Key)
            .Except(listed.Keys.Select(entry => entry.Key));
        foreach (var key in unlisted)
            _ = await grains.GetGrain<ISharedKeyGrain>(key.ToString()).GetKnownAsync(cancellationToken);
    }

    /// <summary>A key's version and evidence; null where this site holds no such key, or too few holders answer.</summary>
    public async Task<LearnSharedKey?> FindAsync(Hash256 key, CancellationToken cancellationToken)
    {
        var nodes = await AttachedNodes.ReportsAsync(grains, cancellationToken);
        if (nodes.Any(node => node.Keys.Any(held => held.Key == key && held.Kind is not null && !IsShared(held))))
            return null;
        if (await desk.Authorities.GetAsync(grains, fresh: true, cancellationToken) is not { } trusted)
            return null;

        var certified = await AskOwnAsync([.. nodes.Where(IsMember).Select(node => node.Node)], key, trusted, cancellationToken)
            ?? await AskOthersAsync(key, trusted, cancellationToken);
        if (certified is null)
            return null;
        var version = certified.Version;
        var holdings = await HoldingCensus.AskAsync(desk, grains, version, version.Holders, cancellationToken);
        if (await ToldEvidence.AskAsync(desk, grains, holdings.OfAgreedPolicy, 0, cancellationToken) is not { Evidence: var evidence })
            return null;
        return new LearnSharedKey(EnclaveDocuments.Of(certified), EnclaveDocuments.Of(evidence), MakerOf(version, evidence), default, []);
    }

    /// <summary>True for a key that its node reports as shared.</summary>
    public static bool IsShared(HeldKeyReport key) => key.Kind is { } name && KeyKinds.TryParse(name, out var kind) && kind.IsShared();

    /// <summary>The kind of ceremony that made a version, as far as the holders of an earlier one tell.</summary>
    public static string MakerOf(KeyVersion version, IEnumerable<NodeId> earlier, int faulty) =>
        faulty == version.Faulty && earlier.SequenceEqual(version.Holders.Select(holder => holder.Node))
            ? CeremonyKinds.Refresh
            : CeremonyKinds.Reshare;

    private static string MakerOf(KeyVersion version, KeyEvidence evidence)
    {
        var creation = (ISharedKeyBirth)RequestDocument.Parse(evidence.Birth.Request.Span).Value.Request;
        return version.Number > 1 ? MakerOf(version, creation.Holders.Nodes, creation.Holders.Faulty)
            : creation is ImportKeyRequest ? CeremonyKinds.Import
            : CeremonyKinds.Generate;
    }

    private static bool IsMember(NodeReport node) => node.Phase == NodeReport.Member;

    private bool AreOfSeveralSites(IEnumerable<NodeId> nodes) =>
        nodes.Select(node => desk.Sites.Of(node.Cluster)).Distinct().Count() >= SitesNeeded;

    // An enclave has verified the version that it states, and that its administrators approved the holders.
    private async Task<CertifiedVersion?> AskOwnAsync(
        IReadOnlyList<NodeId> members,
        Hash256 key,
        TrustedAuthorities trusted,
        CancellationToken cancellationToken
    )
    {
        var told = await Task.WhenAll(members.Select(node => desk.ShareAsync(grains, node, key, cancellationToken)));
        var statements = told.Select(answer => answer.Is(out var said, out _) ? said : null);
        return await CommonestAsync(statements, key, trusted, _ => true, cancellationToken);
    }

    // Only the nodes that list the key are asked: no site is to hear of a key that it doesn't hold.
    private async Task<CertifiedVersion?> AskOthersAsync(Hash256 key, TrustedAuthorities trusted, CancellationToken cancellationToken)
    {
        var nodes = (await desk.Directory.KeysAsync(cancellationToken)).Where(held => held.Key.Key == key).Select(held => held.Node);
        var told = await Task.WhenAll(nodes.Distinct().Select(AskAsync));
        return await CommonestAsync(told, key, trusted, AreEnough, cancellationToken);

        bool AreEnough(List<ShareStatement> same) =>
            same.Count > same[0].Certified.Version.Faulty && AreOfSeveralSites(same.Select(said => said.Node));

        async Task<ShareStatement?> AskAsync(NodeId node) =>
            (await desk.AskAsync(grains, node, new DescribeShareCall(key), cancellationToken)).Is(out var signed, out _)
            && ShareStatement.Parse(signed.Statement.Span).Is(out var said, out _)
            && said.Node == node
            && said.Certified.Version.Holders.Any(holder => holder.Node == node && signed.IsBy(holder, desk.Authorities.Certificates))
                ? said
                : null;
    }

    private async Task<CertifiedVersion?> CommonestAsync(
        IEnumerable<ShareStatement?> told,
        Hash256 key,
        TrustedAuthorities trusted,
        Func<List<ShareStatement>, bool> areEnough,
        CancellationToken cancellationToken
    )
    {
        var versions = told.OfType<ShareStatement>()
            .Where(said =>
                said.Certified.Version.Key == key && said.Certified.Version.Holders.Any(holder => desk.Sites.IsLocal(holder.Node))
            )
            .GroupBy(said => said.Certified.Version.Hash(), (_, same) => same.ToList())
            .Where(areEnough)
            .OrderByDescending(same => (same.Count, same[0].Certified.Version.Number));
        foreach (var same in versions)
        {
            if (
                await desk.BestVotedAsync(grains, same, VotedVersion.QuorumOf(same[0].Certified.Version), trusted, cancellationToken) is
                { } voted
            )
                return voted;
        }

        return null;
    }
}
