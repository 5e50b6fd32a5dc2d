namespace VaultGrid.Grains.Safety;

/// <summary>How many holders a key can lose. Pure.</summary>
/// <param name="Holders">The nodes that should hold it.</param>
/// <param name="Spare">How many more it can lose, whichever they are; null where it is missing.</param>
/// <param name="Needs">What it takes to use the key, in words.</param>
/// <param name="Growth">How the key gets more holders than it was made with.</param>
internal sealed record HolderMargin(IReadOnlyList<Holder> Holders, int? Spare, string Needs, string Growth)
{
    private const string AddMembers = "add members to the cluster (vaultgrid request new change-membership)";
    private const string Restore =
        "restore the key from its backup with 'vaultgrid node replace' or 'grid rebuild' (docs/operate/recovery.md)";

    /// <summary>What may bring a missing key back without its backup.</summary>
    private string Revival { get; init; } = "start its holders";

    public IEnumerable<NodeId> Counting => Holders.Where(holder => holder.Counts).Select(holder => holder.Node);

    public IEnumerable<NodeId> Lacking => Holders.Where(holder => !holder.Counts).Select(holder => holder.Node);

    public string Summary
    {
        get
        {
            var margin = Spare switch
            {
                null => "missing",
                0 => "can lose no holder",
                1 => "can lose 1 more holder",
                _ => $"can lose {Spare} more holders",
            };
            var count = Holders.Count == 0 ? "no node has it" : $"has {Counting.Count()} of {Holders.Count}, and needs {Needs}";
            var lacks = Holders
                .Where(holder => holder.Lack is not null)
                .Select(holder => $"; {holder.Node} {Words(holder.Lack!.Value).Cause}");
            return $"{margin}: {count}{string.Concat(lacks)}";
        }
    }

    /// <summary>Null where all holders count, and one can be spared.</summary>
    public string? Remedy
    {
        get
        {
            var steps = Holders.Select(holder => holder.Lack).OfType<Lack>().Order().Select(lack => Words(lack).Step).Distinct().ToList();
            return (Spare, steps) switch
            {
                (null, _) => $"{Revival}; if they are lost, {Restore}",
                (0, []) => Growth,
                (_, []) => null,
                _ => string.Join("; ", steps),
            };
        }
    }

    /// <summary>Of a key that each member of a cluster has whole.</summary>
    public static HolderMargin OfCopies(IReadOnlyList<Holder> members) => OfParts(members, needed: 1) with { Needs = "1" };

    /// <summary>Of a dealt key. It ends with the last copy of a part that it needs, so its weakest clusters decide.</summary>
    /// <param name="members">The members of those of its clusters that this grid has.</param>
    /// <param name="needed">How many of those clusters it takes.</param>
    public static HolderMargin OfParts(IReadOnlyList<Holder> members, int needed)
    {
        var copies = members
            .Where(member => member.Counts)
            .CountBy(member => member.Node.Cluster)
            .Select(part => part.Value)
            .Order()
            .ToList();
        var parts = members.Where(member => member.HasPart).DistinctBy(member => member.Node.Cluster).Count();
        int? spare = parts < needed ? null : Math.Max(0, copies.Take(copies.Count - needed + 1).Sum() - 1);
        return new(members, spare, needed == 1 ? "1 in this grid" : $"one in each of {needed} clusters", AddMembers);
    }

    /// <summary>Of a shared key. In every scheme f + 1 holders use the key, and as many repair another's share.</summary>
    public static HolderMargin OfShares(IReadOnlyList<Holder> holders, int faulty)
    {
        var needed = faulty + 1;
        int? spare = holders.Count(holder => holder.HasPart) < needed ? null : Math.Max(0, holders.Count(holder => holder.Counts) - needed);
        return new(holders, spare, $"{needed}", "give it more holders with 'vaultgrid hsm reshare' (docs/more/keys.md)");
    }

    /// <summary>Of a key that the catalogue lacks, whoever has a share of it.</summary>
    public static HolderMargin OfUncatalogued(IReadOnlyList<Holder> holders) =>
        new(holders, null, "the word of f + 1 before the grid lists it again", Restore)
        {
            Revival = "start its holders, publish the authorities, and run 'vaultgrid cluster sync'",
        };

    private static (string Cause, string Step) Words(Lack lack) =>
        lack switch
        {
            Lack.Silent => ("doesn't answer", "start the nodes that don't answer, or run 'vaultgrid node replace' for lost ones"),
            Lack.Held => ("is suspended", "find out why a node is suspended (docs/reference/checks.md)"),
            Lack.Revoked => ("is revoked", "run 'vaultgrid node replace' to its end (docs/operate/recovery.md)"),
            Lack.Expired => ("has an expired certificate", "renew the nodes' certificates (docs/operate/routine.md)"),
            Lack.Lists => (
                "is stopped by expired revocation lists",
                "run 'vaultgrid ca routine' and 'grid routine' (docs/operate/routine.md)"
            ),
            Lack.Replaced => ("is another enclave now", "run 'vaultgrid node replace' to its end (docs/operate/recovery.md)"),
            Lack.NoCopy => ("has no copy", "run 'vaultgrid cluster sync'"),
            Lack.NoShare => ("lacks its share", "run 'vaultgrid hsm repair' (docs/more/keys.md)"),
            Lack.Unrecorded => ("was replaced, and counts after the next refresh", "run 'vaultgrid hsm refresh' (docs/more/keys.md)"),
            _ => throw new ArgumentOutOfRangeException(nameof(lack), lack, "Not a lack."),
        };
}
