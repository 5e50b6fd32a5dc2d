using System.Buffers.Binary;
using VaultGrid.Protocols.ThresholdEcdsa;

namespace VaultGrid.Dealing;

/// <summary>A dealt key from the parts of t clusters: the product of all shares, each of which some part has.</summary>
internal static class DealtRecovery
{
    public static Outcome<WholeKey> Recover(BackupSet set, BackupBoxes boxes)
    {
        var parts = new List<Part>();
        try
        {
            var wanted = set.Backups.Where(backup =>
                backup.Cluster is { } cluster && !parts.Exists(part => part.Cluster == cluster.Number)
            );
            foreach (var part in boxes.Open(wanted, (backup, content) => Read(content, backup.Cluster!.Value.Number)))
            {
                parts.Add(part);
                if (parts.Count == part.Statement.Table.Threshold)
                    return Multiply(set, parts);
            }

            return boxes.Failure(
                parts is [{ Statement.Table: var table }, ..]
                    ? $"too few backups: a dealt key needs the parts of {table.Threshold} of clusters {string.Join(", ", table.Clusters)}, "
                        + $"and those of {string.Join(", ", parts.Select(part => part.Cluster))} came"
                    : "no backup of the key opens"
            );
        }
        finally
        {
            parts.ForEach(part => part.Shares.Dispose());
        }
    }

    private static Outcome<WholeKey> Multiply(BackupSet set, List<Part> parts)
    {
        var statement = parts[0].Statement;
        if (parts.Exists(part => part.Statement.Hash != statement.Hash))
            return new Refusal(RefusalCode.InputMalformed, "the backups hold parts of different keys");
        using var secret = ShareSet.Product(statement.Table, [.. parts.Select(part => part.Shares)]);
        return RootKey.Of(RootKey.Extend(secret, statement.ChainCode), set);
    }

    // bytes manifest ‖ bytes T ‖ P. Paillier's primes are of no use to a whole key.
    private static Outcome<Part> Read(SecretBytes content, uint cluster)
    {
        using var manifest = Cut(content, 0);
        using var shares = manifest is null ? null : Cut(content, sizeof(uint) + manifest.Length);
        if (manifest is null || shares is null)
            return new Refusal(RefusalCode.InputMalformed, "its parts don't fit");
        var published = new byte[manifest.Length];
        manifest.CopyTo(published);
        return DealManifest
            .Parse(published)
            .Then(parsed => DealStatement.Parse(parsed.Statement.Span))
            .Then(statement => ShareSet.Import(statement.Table, cluster, shares).Then<Part>(held => new Part(statement, held)));
    }

    private static SecretBytes? Cut(SecretBytes content, int start)
    {
        var room = content.Length - start - sizeof(uint);
        if (room < 0)
            return null;
        Span<byte> length = stackalloc byte[sizeof(uint)];
        using (var prefix = content.Slice(start, sizeof(uint)))
            prefix.CopyTo(length);
        var count = BinaryPrimitives.ReadUInt32BigEndian(length);
        return count > 0 && count <= room ? content.Slice(start + sizeof(uint), (int)count) : null;
    }

    private sealed record Part(DealStatement Statement, ShareSet Shares)
    {
        public uint Cluster => Shares.Cluster;
    }
}
