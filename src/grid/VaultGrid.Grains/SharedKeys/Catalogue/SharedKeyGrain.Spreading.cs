using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.SharedKeys;

/// <content>
/// Spreads a version whose courier died at the end of the ceremony, when too few known holders had it to be believed. The catalogue takes
/// nobody's word for it: the known holders verify it, and then state it.
/// </content>
internal sealed partial class SharedKeyGrain
{
    // Since when a node has been ahead of this version.
    private (uint Number, long Since) _behind;

    private async Task SpreadVersionAsync(ShareStatement said, CancellationToken cancellationToken)
    {
        var key = Known().Value;
        var version = said.Certified.Version;
        if (IsAcrossSites(key) || version.Key != key.Version.Key || version.Number <= key.Version.Number)
            return;

        // A courier that lives goes first, because it also brings the request.
        if (_behind.Number != key.Version.Number)
            _behind = (key.Version.Number, desk.Time.GetTimestamp());
        if (desk.Time.GetElapsedTime(_behind.Since) > desk.Options.TendEvery)
            await OfferStatedAsync(key, said, cancellationToken);
    }

    private async Task OfferStatedAsync(KnownKey key, ShareStatement said, CancellationToken cancellationToken)
    {
        var version = said.Certified.Version;
        var trusted = await desk.Authorities.GetAsync(GrainFactory, fresh: false, cancellationToken);
        if (await desk.BestVotedAsync(GrainFactory, [said], VotedVersion.QuorumOf(version), trusted, cancellationToken) is not { } voted)
            return;
        if (
            !(await desk.AskAsync(GrainFactory, said.Node, new DescribeKeyCall(version.Key), cancellationToken)).Is(out var evidence, out _)
        )
            return;

        // Without the request a holder can't tell that a restore has missed its policy, and would give up its share.
        var holdings = await HoldingCensus.AskAsync(desk, GrainFactory, key.Version, key.Holders, cancellationToken);
        var policies = evidence.ReadPolicies().ToList();
        var following = holdings.Told.Where(one => policies.Exists(policy => policy.Number >= one.PolicyNumber));
        var spared = key.Nodes.Except(following.Select(one => one.Node)).ToList();

        // Its own holders first: their shares may only be sealed, or wait for witnesses. Their voucher then stands for the lost request.
        var call = new LearnVersionCall(voted, evidence, default, []);
        await OfferAsync(call, version.Holders.Select(holder => holder.Node));
        var voucher = await CollectVoucherAsync(version, evidence.PolicyHash, null, cancellationToken);
        if (ProofsIn(voucher) <= version.Faulty)
            return;
        await OfferAsync(call with { Voucher = voucher }, key.Nodes);
        _ = await CatchUpAsync(Known().Value, cancellationToken);

        Task OfferAsync(LearnVersionCall offer, IEnumerable<NodeId> nodes) =>
            Task.WhenAll(nodes.Except(spared).Select(node => desk.AskAsync(GrainFactory, node, offer, cancellationToken)));
    }
}
