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
        return certified with { Votes = await Task.WhenAll(certified.Votes.Select(RenewAsync)) };

        async Task<VersionVote> RenewAsync(VersionVote vote)
        {
            if (
                !desk.Authorities.Certificates.Parse(vote.Certificate.Span).Is(out var voter, out _)
                || voter.Identity.Node is not { } node
                || ChainVerifier.Verify(voter, CertificateRole.Device, trusted, desk.Time.GetUtcNow(), OverdueLists.Tolerated).Refusal
                    is null
            )
                return vote;

            var present = (await grains.GetGrain<INodeGrain>(node.ToString()).GetAsync(cancellationToken)).Certificate;
            return desk.Authorities.Certificates.Parse(present.Span).Is(out var renewed, out _) && renewed.Key.Equals(voter.Key)
                ? vote with
                {
                    Certificate = present,
                }
                : vote;
        }
    }
}
