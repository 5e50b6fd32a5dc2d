using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.SharedKeys;

/// <summary>What the holders of a key state of its policy, their devices and its deletion.</summary>
/// <param name="Told">The statements that count, in the order of the shares.</param>
/// <param name="Faulty">How many holders may lie.</param>
internal sealed record HoldingCensus(ImmutableArray<HoldingStatement> Told, int Faulty)
{
    /// <summary>The holders that state the newest policy that more than f of them state; none where there is no such policy.</summary>
    public IReadOnlyList<HoldingStatement> OfAgreedPolicy =>
        Told.GroupBy(said => (said.Policy, said.PolicyNumber))
            .Where(same => same.Count() > Faulty)
            .MaxBy(same => same.Key.PolicyNumber)
            ?.ToList()
        ?? [];

    /// <summary>Asks all of them at once.</summary>
    public static async Task<HoldingCensus> AskAsync(
        SharedKeyDesk desk,
        IGrainFactory grains,
        KeyVersion version,
        IReadOnlyList<KeyHolder> holders,
        CancellationToken cancellationToken
    )
    {
        var asked = await desk.AskHoldersAsync(grains, holders, version.Faulty, new DescribeHoldingCall(version.Key), cancellationToken);
        var told = ImmutableArray.CreateBuilder<HoldingStatement>();
        foreach (var (holder, answer) in holders.Zip(asked))
        {
            if (
                answer.Then(signed => HoldingStatement.Parse(signed.Statement.Span)).Is(out var said, out _)
                && (said.Node, said.Key) == (holder.Node, version.Key)
            )
                told.Add(said);
        }

        return new HoldingCensus(told.ToImmutable(), version.Faulty);
    }

    /// <summary>Each replacement and deletion that a holder states, the oldest first, with all who state it.</summary>
    public IEnumerable<IReadOnlyList<(NodeId Node, ApprovedRecord Record)>> Changes() =>
        Told.SelectMany(said => said.Records, (said, record) => (said.Node, said.Key, Record: record))
            .Where(one => RequestIn(one.Record) is (RepairShareRequest or DeleteKeyRequest) and var asked && asked.ExistingKey() == one.Key)
            .GroupBy(one => Hash256.Sha256(one.Record.Request.Span))
            .OrderBy(same => same.Select(one => one.Record.Time).Order().ElementAt(same.Count() / 2))
            .Select(same => same.DistinctBy(one => one.Node).Select(one => (one.Node, one.Record)).ToList());

    /// <summary>The newest resharing or restore that each holder took part in.</summary>
    public IEnumerable<ApprovedRecord> Resharings() =>
        Told.Select(said => said.Records.FirstOrDefault(record => RequestIn(record).IsResharing())).OfType<ApprovedRecord>();

    private static Request? RequestIn(ApprovedRecord record) =>
        RequestDocument.Parse(record.Request.Span).Is(out var document, out _) ? document.Request : null;
}
