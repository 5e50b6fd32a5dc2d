using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Wallets;

/// <summary>Derives a follower's state (voter id, term, last entry) from the records in its append-only file. Pure.</summary>
internal static class FollowerLogs
{
    /// <summary>Bounds the MAC key shares kept for each node's log. An honest node gains a share only when a MAC key was lost.</summary>
    public const int MaxShares = 8;

    public static HolderFile LogStateOfNode(this LedgerState state, NodeId node) =>
        state.Files.FirstOrDefault(file => file.Node == node) ?? new(node);

    public static LedgerPosition EndPosition(this HolderFile file) => new(file.Count, file.Length, file.Hash);

    /// <summary>The state of a node's log file after one more record.</summary>
    public static HolderFile ApplyRecord(this HolderFile file, FiledRecord filed)
    {
        var record = filed.Record;
        var (count, length, hash) = filed.End;
        file = file with { Count = count, Length = length, Hash = hash };
        return record.Kind switch
        {
            LedgerRecordKind.Label => file with { Label = file.LostLabels.Contains(record.Value) ? 0 : record.Value },
            LedgerRecordKind.Claim => file with { Term = record.Value },
            LedgerRecordKind.SealKeyShare => file with { Pieces = file.Pieces.WithMacKeyShare(record.SealKeyShare) },
            _ => file with { Tip = record.Place },
        };
    }

    /// <summary>A node's log that was rolled back is reread from its start, and never votes under its old voter id again.</summary>
    public static HolderFile ResetAfterRollback(this HolderFile file) =>
        new(file.Node) { LostLabels = [.. file.LostLabels.Union([file.Label])] };

    public static ImmutableArray<Hash256> WithMacKeyShare(this ImmutableArray<Hash256> shares, Hash256? share) =>
        share is { } added ? [.. shares.Union([added]).TakeLast(MaxShares)] : shares;
}
