using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Clusters.Synchronisation;

/// <summary>What each node of a cluster lacks, by what all of them say; pure.</summary>
internal static class SyncPlan
{
    /// <summary>The nodes that can be brought anything: they have a certificate and answer.</summary>
    public static bool Takes(NodeReport report) => report.Phase is NodeReport.Member or NodeReport.Certified or NodeReport.Held;

    /// <summary>True where a node's lists are behind those that the grid hands out.</summary>
    /// <param name="report">The node.</param>
    /// <param name="lists">The newest number of each issuer's lists.</param>
    public static bool LacksLists(NodeReport report, IReadOnlyDictionary<string, ulong> lists) =>
        lists.Any(newest => !report.RevocationLists.Any(known => known.Issuer == newest.Key && known.Number >= newest.Value));

    /// <summary>True where some node has come further in a chain than another that should have come as far.</summary>
    public static bool LacksRecords(ImmutableArray<NodeReport> reports)
    {
        var answering = reports.Where(Takes).ToList();
        if (answering.Count == 0)
            return false;
        var (admins, membership) = (answering.Max(report => report.AdminsNumber), answering.Max(report => report.MembershipNumber));
        return answering.Exists(report => report.AdminsNumber < admins || report.MembershipNumber < membership)
            || answering.Exists(source => NewerPolicies(source, reports).Count > 0);
    }

    /// <summary>The keys of which a node has a newer policy than one of these that answers.</summary>
    public static IReadOnlySet<Hash256> NewerPolicies(NodeReport source, ImmutableArray<NodeReport> reports)
    {
        var known = reports.Where(Takes).SelectMany(report => report.Keys).ToLookup(key => key.Key, key => key.PolicyNumber);
        return source.Keys.Where(key => known[key.Key].Any(number => number < key.PolicyNumber)).Select(key => key.Key).ToHashSet();
    }

    /// <summary>The cluster's own records that a node lacks, in runs of one chain, each in order and each document once.</summary>
    public static IEnumerable<IReadOnlyList<ApprovedRecord>> RecordsFor(NodeReport report, IEnumerable<PlacedRecord> records)
    {
        // Two nodes may have carried out the same change: one record of each document is enough.
        var missing = records
            .Where(record => record.Chain is not (RecordChain.KeyPolicy or RecordChain.Root) && record.IsMissingFrom(report))
            .DistinctBy(record => (record.Chain, Hash256.Sha256(record.Record.Document.Span)))
            .OrderBy(record => record.Number)
            .ToList();

        // A change of administrators needs the membership record that names its witness, and that record needs the administrators who
        // approved it. So each membership record comes as soon as its administrators are known.
        var admins = missing.Where(record => record.Chain == RecordChain.Admins).ToList();
        int Stage(PlacedRecord record) =>
            record.Chain switch
            {
                RecordChain.Admins => admins.IndexOf(record) + 1,
                RecordChain.Membership => admins.FindIndex(record.IsApprovedUnder) + 1,
                _ => int.MaxValue,
            };
        return missing
            .GroupBy(record => (Stage: Stage(record), record.Chain, record.Key), record => record.Record)
            .OrderBy(run => (run.Key.Stage, run.Key.Chain))
            .Select(run => (IReadOnlyList<ApprovedRecord>)[.. run]);
    }

    /// <summary>
    /// The records of a node's next Root, and those that it must learn first. A node takes a Root only under the administrators in force,
    /// so their later changes are left out.
    /// </summary>
    public static (IEnumerable<ApprovedRecord> Before, IEnumerable<ApprovedRecord> Offers) NextRootFor(
        NodeReport report,
        IReadOnlyList<PlacedRecord> records
    )
    {
        var offers = records.Where(record => record.Chain == RecordChain.Root && record.Number == report.RootChanges + 2).ToList();
        var admins = records.FirstOrDefault(record =>
            record.Chain == RecordChain.Admins && offers.Exists(root => root.IsApprovedUnder(record))
        );
        var before = records.Where(record =>
            record.Chain == RecordChain.Membership || (record.Chain == RecordChain.Admins && record.Number <= admins?.Number)
        );
        return (RecordsFor(report, before).SelectMany(run => run), offers.Select(record => record.Record));
    }

    /// <summary>A chain in parts that each fit one call.</summary>
    public static IEnumerable<IReadOnlyList<ApprovedRecord>> InBatches(IReadOnlyList<ApprovedRecord> chain) =>
        chain.Chunk(Math.Clamp(EnclaveLimits.Frame / 2 / chain.Max(PolicyHistory.SizeOf), 1, EnclaveLimits.Records));

    /// <summary>
    /// The policies that a node lacks: for each key, the changes that each source offers, the newest offer first. Offers are not merged,
    /// because each source leaves its own gaps.
    /// </summary>
    public static IEnumerable<IGrouping<Hash256, IReadOnlyList<ApprovedRecord>>> PoliciesFor(
        NodeReport report,
        IEnumerable<IReadOnlyList<PlacedRecord>> sources
    ) =>
        sources
            .SelectMany(records =>
                records
                    .Where(record => record.Chain == RecordChain.KeyPolicy && record.IsMissingFrom(report))
                    .GroupBy(record => record.Key!.Value)
            )
            .OrderByDescending(offer => offer.Last().Number)
            .GroupBy(offer => offer.Key, offer => (IReadOnlyList<ApprovedRecord>)[.. offer.Select(one => one.Record)]);

    /// <summary>The keys that each member lacks, with the members that hold them.</summary>
    public static IReadOnlyList<MissingKey> KeysLacking(ImmutableArray<NodeReport> reports)
    {
        var members = reports.Where(report => report.Phase == NodeReport.Member).ToList();
        return
        [
            .. from key in members.SelectMany(report => report.Keys).GroupBy(key => key.KeyId)
            let holders = members.Where(report => report.Keys.Any(held => held.KeyId == key.Key)).Select(report => report.Node)
            from joiner in members
            where !joiner.Keys.Any(held => held.KeyId == key.Key)
            select new MissingKey(joiner.Node, key.Key, [.. holders]),
        ];
    }
}

/// <summary>A key that a node lacks.</summary>
/// <param name="Joiner">The node.</param>
/// <param name="KeyId">The key.</param>
/// <param name="Holders">Who has it.</param>
internal sealed record MissingKey(NodeId Joiner, KeyId KeyId, ImmutableArray<NodeId> Holders);
