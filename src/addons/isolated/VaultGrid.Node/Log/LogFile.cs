using VaultGrid.Model.Certificates;

namespace VaultGrid.Node;

/// <summary>One file of the audit log: its entries as far as they verify, and what is wrong behind them.</summary>
internal sealed record LogFile(IReadOnlyList<AuditEntry> Entries, Refusal? Damage)
{
    /// <summary>An isolated node is in no cluster; entries of the log have to name one.</summary>
    public static readonly NodeId Author = new(new ClusterId(1), 1);

    public static LogFile Verify(string path, CertificateKey key)
    {
        var entries = new List<AuditEntry>();
        try
        {
            var damage = Follow(File.ReadAllBytes(path), key, entries);
            return new(entries, damage is null ? null : damage with { Detail = $"{path}: {damage.Detail}" });
        }
        catch (Exception failed) when (failed is IOException or UnauthorizedAccessException)
        {
            return new(entries, new Refusal(RefusalCode.AuditTampered, failed.Message));
        }
    }

    /// <summary>Writes a file of one entry, from which a log can go on without the files before it.</summary>
    public static void Begin(AuditFolder folder, IDeviceKey key, AuditEntry entry)
    {
        var bytes = entry.ToBytes();
        var head = new AuditHead(Author, entry.Number, AuditEntry.HashOf(bytes), entry.Time, default);
        var batch = new AuditBatch([bytes], key.Sign(head.ToBytes()));
        folder.Make();
        DurableFile.Replace(
            folder.FileOf(key.PublicKey, entry.Number),
            [.. AuditFrame.Head(entry.Number, entry.Previous), .. AuditFrame.Batch(batch, entry.Number)]
        );
    }

    private static Refusal? Follow(ReadOnlySpan<byte> file, CertificateKey key, List<AuditEntry> entries)
    {
        if (file.Length < AuditFrame.HeadLength || AuditFrame.ReadHead(file[..AuditFrame.HeadLength]) is not var (first, before))
            return new Refusal(RefusalCode.AuditTampered, "its head was changed");
        var chain = AuditChain.After(Author, key, first - 1, before);
        for (var rest = file[AuditFrame.HeadLength..]; rest.ContainsAnyExcept((byte)0); )
        {
            var frame = new WireReader(rest);
            var (length, _) = (frame.Count(AuditFrame.Longest), frame.U64());
            var reader = new WireReader(frame.Fixed(length));
            var batch = AuditBatch.Read(ref reader);
            if (!reader.End($"the batch behind entry {chain.Number}", out var refusal, RefusalCode.AuditTampered))
                return refusal;
            if (!batch.Follow(chain).Is(out var verified, out refusal))
                return refusal;
            entries.AddRange(verified);
            rest = rest[(AuditFrame.Prefix + length)..];
        }

        return null;
    }
}
