using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Wire;

namespace VaultGrid.Grains.SharedKeys;

/// <summary>A key's evidence as one holder tells it.</summary>
internal sealed record ToldEvidence(NodeId Node, KeyEvidence Evidence)
{
    /// <summary>
    /// Fetches the evidence for a policy that holders agree on. Only an enclave can verify all of it, so this site's own comes first, and
    /// then what most of them tell. Among those, evidence whose approvals and witnesses hold displaces all other.
    /// </summary>
    /// <param name="desk">Asks them.</param>
    /// <param name="grains">The enclaves.</param>
    /// <param name="agreed">The statements of those holders.</param>
    /// <param name="turn">Chooses among equals: another one after evidence that no enclave took.</param>
    /// <param name="cancellationToken">Gives up.</param>
    /// <returns>Null where none tells evidence that fits.</returns>
    public static async Task<ToldEvidence?> AskAsync(
        SharedKeyDesk desk,
        IGrainFactory grains,
        IReadOnlyList<HoldingStatement> agreed,
        int turn,
        CancellationToken cancellationToken
    )
    {
        var asked = await Task.WhenAll(
            agreed.Select(async said =>
                (await desk.AskAsync(grains, said.Node, new DescribeKeyCall(said.Key), cancellationToken)).Is(out var evidence, out _)
                && evidence.Fits(said.Key, said.Policy, desk.Authorities.Certificates)
                    ? new ToldEvidence(said.Node, evidence)
                    : null
            )
        );
        var best = asked
            .OfType<ToldEvidence>()
            .GroupBy(told => (IsOwn: desk.Sites.IsLocal(told.Node), Outline: OutlineOf(told.Evidence)))
            .GroupBy(same => (same.Key.IsOwn, Tellers: same.Key.IsOwn ? same.Count() : 0))
            .MaxBy(alike => alike.Key)
            ?.SelectMany(alike => alike)
            .ToList();
        if (best is null)
            return null;
        var trusted = await desk.Authorities.GetAsync(grains, fresh: false, cancellationToken);
        if (best.FindAll(told => IsSound(told.Evidence, trusted, desk.Authorities.Certificates)) is [_, ..] sound)
            best = sound;
        return best[turn % best.Count];
    }

    /// <summary>
    /// True where every change has its quorum's approvals, and every record a certified device as its witness. Honest evidence fails too
    /// if it has gaps, or is of other CAs.
    /// </summary>
    private static bool IsSound(KeyEvidence evidence, TrustedAuthorities? trusted, CertificateCache certificates) =>
        trusted is not null
        && PolicyLine.IsUnbroken(evidence, certificates)
        && evidence
            .Changes.Prepend(evidence.Birth)
            .All(record =>
                certificates.Parse(record.Witness.Span).Is(out var witness, out _)
                && ChainVerifier.VerifyAsOf(witness, CertificateRole.Device, trusted, record.Time).Refusal is null
            );

    // All but what each witness adds of its own.
    private static Hash256 OutlineOf(KeyEvidence evidence)
    {
        var writer = new WireWriter();
        foreach (var record in evidence.Changes.Prepend(evidence.Birth))
            writer.Bytes(record.Request.Span).List(record.Approvals, Approval.Write);
        return Hash256.Sha256(writer.Written);
    }
}
