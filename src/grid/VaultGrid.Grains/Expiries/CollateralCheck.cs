using System.Security.Cryptography;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Clusters.Synchronisation;
using VaultGrid.Grains.Enclaves;

namespace VaultGrid.Grains.Expiries;

/// <summary>Finds out when the collateral ends by which a member meets its cluster's demand for a TEE.</summary>
internal static class CollateralCheck
{
    /// <returns>One period; none where nothing is demanded or the evidence fails anyway. Refused where the node doesn't answer.</returns>
    public static async Task<Outcome<NodeCollateral[]>> AskAsync(
        IGrainFactory grains,
        NodeId node,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var enclave = grains.Enclave(node);
        if (!(await RecordPages.ReadAsync(enclave, RecordChain.Membership, cancellationToken)).Is(out var records, out var refusal))
            return refusal;
        var newest = records.Where(record => record is { Chain: RecordChain.Membership, Number: > 0 }).MaxBy(record => record.Number);
        if (newest is null || MembershipRecord.Parse(newest.Record.Document.Span).Value.Tee is not { IsEmpty: false } demand)
            return Array.Empty<NodeCollateral>();

        var signed = await enclave.AskAsync(new AttestCall(RandomNumberGenerator.GetBytes(Hash256.Length)), cancellationToken);
        if (!signed.Then(statement => Attestation.Parse(statement.Statement.Span)).Is(out var said, out refusal))
            return refusal;
        NodeCollateral[] found = demand.FirstToEnd(said, now) is { } period ? [new(node, period.From, period.Until)] : [];
        return found;
    }
}
