using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Grains.SharedKeys;

/// <summary>
/// Gives a version's votes their voters' present certificates, where the old ones have expired or their CA was replaced. A vote signs the
/// version alone, so it counts under any certificate of the same device key.
/// </summary>
internal static class RenewedVotes
{
    public static async Task<CertifiedVersion> OfAsync(
        SharedKeyDesk desk,
        IGrainFactory grains,
        CertifiedVersion certified,
        CancellationToken cancellationToken
    )
    {
        if (await desk.Authorities.GetAsync(grains, fresh: false, cancellationToken) is not { } trusted)
            return certified;
        var renewals = certified.Votes.Select(RenewAsync).ToList();

        // Up to f votes may stay as they are, so a voter that hangs is waited for only briefly.
        while (renewals.FindAll(renewal => !renewal.IsCompleted) is var waiting && waiting.Count > certified.Version.Faulty)
            await Task.WhenAny(waiting);
        await ((Task)Task.WhenAll(renewals))
            .WaitAsync(desk.Options.HedgeAfter, desk.Time, cancellationToken)
            .ConfigureAwait(ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing);
        var votes = renewals.Zip(certified.Votes, (renewal, vote) => renewal.IsCompleted ? renewal : Task.FromResult(vote));
        return certified with { Votes = await Task.WhenAll(votes) };

        bool Counts(RoleCertificate voter) =>
            ChainVerifier.Verify(voter, CertificateRole.Device, trusted, desk.Time.GetUtcNow(), OverdueLists.Tolerated).Refusal is null;

        async Task<VersionVote> RenewAsync(VersionVote vote)
        {
            var certificates = desk.Authorities.Certificates;
            if (!certificates.Parse(vote.Certificate.Span).Is(out var voter, out _) || voter.Identity.Node is not { } node || Counts(voter))
                return vote;

            var present = await PresentAsync(desk, grains, node, cancellationToken);
            if (
                certificates.Parse(present.Span).Is(out var renewed, out _)
                && renewed.Key.Equals(voter.Key)
                && (desk.Sites.IsLocal(node) || (renewed.Identity == voter.Identity && Counts(renewed)))
            )
                return vote with { Certificate = present };
            desk.Keys.Forget(node);
            return vote;
        }
    }

    // A node of another site shows its certificate with its session key.
    private static async Task<ReadOnlyMemory<byte>> PresentAsync(
        SharedKeyDesk desk,
        IGrainFactory grains,
        NodeId node,
        CancellationToken cancellationToken
    )
    {
        if (desk.Sites.IsLocal(node))
            return (await grains.GetGrain<INodeGrain>(node.ToString()).GetAsync(cancellationToken)).Certificate;
        return (await desk.SessionKeyAsync(grains, node, cancellationToken)).Is(out var said, out _) ? said.Certificate : default;
    }
}
