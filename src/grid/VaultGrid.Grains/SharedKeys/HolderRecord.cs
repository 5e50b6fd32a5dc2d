using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.SharedKeys;

/// <summary>What a holder signed when it carried out an approved request: it shows those that were away that this was in time.</summary>
/// <param name="Request">The request's hash.</param>
/// <param name="Node">The holder.</param>
/// <param name="Time">When it did so.</param>
/// <param name="Certificate">The signer's certificate, DER.</param>
/// <param name="Signature">The signature; empty where there was nothing to be done.</param>
[GenerateSerializer, Alias("vg.shared.record.v1")]
internal sealed record HolderRecord(
    [property: Id(0)] Hash256 Request,
    [property: Id(1)] NodeId Node,
    [property: Id(2)] DateTimeOffset Time,
    [property: Id(3)] ReadOnlyMemory<byte> Certificate,
    [property: Id(4)] ReadOnlyMemory<byte> Signature
)
{
    /// <summary>A node's answer to a command.</summary>
    public static HolderRecord Of(PerformOnShares command, NodeId node, Performed performed) =>
        performed is Performed.Recorded { Record: var record }
            ? new HolderRecord(command.Hash(), node, record.Time, record.Witness, record.Signature)
            : Nothing(command, node);

    /// <summary>The command that a holder's record is of.</summary>
    public static PerformOnShares CommandOf(ApprovedRecord record) =>
        new(
            record.Request,
            [.. record.Approvals.Select(approval => new GivenApproval(approval.Certificate, approval.Signature))],
            default,
            null
        );

    /// <summary>A node has nothing that the command is about.</summary>
    public static HolderRecord Nothing(PerformOnShares command, NodeId node) =>
        new(command.Hash(), node, DateTimeOffset.UnixEpoch, default, default);

    /// <summary>The document that shows a late holder what these have done; null where they are no more than can lie.</summary>
    /// <param name="records">What was signed.</param>
    /// <param name="faulty">How many holders may lie.</param>
    public static byte[]? Document(IEnumerable<HolderRecord> records, int faulty)
    {
        var signed = records
            .Where(record => !record.Signature.IsEmpty)
            .Select(record => new ApprovedRecord(default, [], default, record.Time, record.Certificate, record.Signature))
            .ToList();

        // More than f that the late one knows are enough; certificates may be large, and a document is not.
        byte[] written = [];
        while (signed.Count > faulty && (written = CarriedOut.Write(signed)).Length > EnclaveLimits.Document)
            signed.RemoveAt(signed.Count - 1);
        return signed.Count > faulty ? written : null;
    }
}
