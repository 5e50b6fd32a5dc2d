namespace VaultGrid.Enclave;

/// <summary>Describes a key of any custody for a <see cref="StateStatement"/>.</summary>
internal static class KeyStatements
{
    /// <summary>The key with this birth record; null if the enclave has never heard of it.</summary>
    public static StatedKey? Of(Hash256 hash, VaultState state)
    {
        if (state.Deleted.Find(hash) is { } deletion)
            return new StatedKey(BirthRecord.Parse(deletion.Document.Span).Value, KeyStanding.Deleted);
        if (!state.Keys.Find(hash).Is(out var key, out _))
            return null;

        var held = new StatedKey(key.Birth, KeyStanding.Held)
        {
            Policy = key.Policies.CurrentHash,
            PolicyNumber = key.Policies.Current.Number,
            Clusters = key.Material.Clusters?.All ?? [state.Node.Cluster],
            Needed = 1,
        };
        return key.Material switch
        {
            Share { State: ShareState.Deleted } => new StatedKey(key.Birth, KeyStanding.Deleted),
            Share { State: ShareState.Released } => new StatedKey(key.Birth, KeyStanding.Released),
            Share share => held with
            {
                Standing = share.State == ShareState.Missing ? KeyStanding.Missing : KeyStanding.Held,
                Needed = (uint)share.Certified.Version.Faulty + 1,
                Shares = share.VersionHash,
                Holders = [.. share.Holders.Select(holder => holder.Node)],
                PublicKey = share.Certified.Version.PublicKey,
            },
            DealtShare part => held with { Needed = (uint)part.Statement.Table.Threshold, Shares = part.Manifest },
            _ => held,
        };
    }
}
