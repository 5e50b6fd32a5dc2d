using System.Security.Cryptography;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Wire;

namespace VaultGrid.Grains.Wallets;

/// <summary>Adds a MAC to each log record, so that a node can't forge records in its copy (Ledgers/SPEC.md, "Seals").</summary>
internal sealed class LedgerMacs(LedgerReplica replica)
{
    private const int MacLength = 16;

    // Each node's Shamir shares of the log's MAC key, even from unverified records: nothing verifies until two shares recover the key.
    private readonly Dictionary<NodeId, ImmutableArray<Hash256>> _shares = replica.State.Files.ToDictionary(
        file => file.Node,
        file => file.Pieces
    );

    private ImmutableArray<Hash256> Keys => replica.State.SealKeys;

    /// <summary>Parses a stored record without verifying its MAC. Returns null for malformed bytes.</summary>
    public static LedgerRecord? ParseWithoutVerifying(ReadOnlyMemory<byte> stored) =>
        stored.Length < MacLength ? null : LedgerRecord.Parse(stored[..^MacLength]);

    /// <summary>With one or two nodes, log MACs aren't required: a lone survivor's single share could not recover the MAC key.</summary>
    public static bool IsMacOptionalForNode(NodeId node, ImmutableArray<NodeId> holders) => holders.Length <= 2 && holders.Contains(node);

    /// <summary>The node's share of the current MAC key. Generates the key if the ledger has none.</summary>
    public Hash256 MacKeyShareFor(NodeId node)
    {
        if (Keys.IsEmpty)
            replica.AddMacKeys([MacKeySharing.Generate()]);
        return MacKeySharing.ShareOf(Keys[0], node);
    }

    /// <summary>Adds MACs to records, for appending at the known end of a node's log.</summary>
    public IEnumerable<FiledRecord> AddMacs(HolderFile file, IEnumerable<LedgerRecord> records)
    {
        var at = file.EndPosition();
        foreach (var record in records)
        {
            byte[] stored = [.. record.Bytes.Span, .. ComputeMac(Keys[0], file.Node, at, record)];
            at = at.After(stored);
            yield return new(record, stored, at, Keys[0]);
        }
    }

    /// <summary>Verifies the MACs of the records after the known end of a node's log. Stops at the first malformed record.</summary>
    public List<FiledRecord> Verify(HolderFile file, IReadOnlyList<ReadOnlyMemory<byte>> page)
    {
        var records = page.Select(ParseWithoutVerifying).TakeWhile(record => record is not null).OfType<LedgerRecord>().ToList();
        foreach (var share in records.Select(record => record.SealKeyShare).OfType<Hash256>().TakeLast(FollowerLogs.MaxShares))
            CollectKeyShare(file.Node, share);

        var verified = new List<FiledRecord>();
        var at = file.EndPosition();
        foreach (var (record, stored) in records.Zip(page))
        {
            var mac = stored[^MacLength..];
            var macKey = Keys.Where(key => CryptographicOperations.FixedTimeEquals(ComputeMac(key, file.Node, at, record), mac.Span))
                .Cast<Hash256?>()
                .FirstOrDefault();
            at = at.After(stored.Span);
            verified.Add(new(record, stored, at, macKey));
        }

        return verified;
    }

    // The MAC covers the node and the hash of all earlier records, so a node can't omit, reorder or borrow records.
    private static byte[] ComputeMac(Hash256 key, NodeId node, LedgerPosition at, LedgerRecord record)
    {
        var message = new WireWriter().U64(node.Cluster.Number).U64(node.Index).Hash(at.Hash).Fixed(record.Bytes.Span);
        return HMACSHA256.HashData(key.AsSpan(), message.Written)[..MacLength];
    }

    private void CollectKeyShare(NodeId node, Hash256 share)
    {
        _shares[node] = _shares.GetValueOrDefault(node, []).WithMacKeyShare(share);
        var recovered = _shares.SelectMany(
            other => other.Value,
            (other, otherShare) => MacKeySharing.Recover(node, share, other.Key, otherShare)
        );
        replica.AddMacKeys(recovered.OfType<Hash256>());
    }
}

/// <param name="Record">The decoded record.</param>
/// <param name="Stored">The record's bytes in the log file, MAC included.</param>
/// <param name="End">The file position after the record.</param>
/// <param name="Key">The key under which the record's MAC verifies; null if no known key does.</param>
internal sealed record FiledRecord(LedgerRecord Record, ReadOnlyMemory<byte> Stored, LedgerPosition End, Hash256? Key)
{
    public bool HasValidMac => Key is not null;

    public bool IsEntry => Record.Kind == LedgerRecordKind.Entry;

    public override string ToString() => $"{Record.Kind} {End.Count}";
}
