using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.SharedKeys;

/// <summary>What the holders of a key say of it now.</summary>
/// <param name="Told">
/// What each holder said, in order of their shares; null for one that did not answer, or has never heard of the key.
/// </param>
/// <param name="Statements">The same, as their D keys signed it.</param>
internal sealed record ShareCensus(
    ImmutableArray<(NodeId Node, ShareStatement? Said, bool KnowsNothing)> Told,
    ImmutableArray<NodeStatement> Statements
)
{
    /// <summary>Asks all of them at once.</summary>
    public static async Task<ShareCensus> AskAsync(
        SharedKeyDesk desk,
        IGrainFactory grains,
        KnownKey key,
        CancellationToken cancellationToken
    )
    {
        var call = new DescribeShareCall(key.Version.Key);
        var asked = await desk.AskHoldersAsync(grains, key.Holders, key.Version.Faulty, call, cancellationToken);
        var told = ImmutableArray.CreateBuilder<(NodeId, ShareStatement?, bool)>(asked.Length);
        var statements = ImmutableArray.CreateBuilder<NodeStatement>();
        foreach (var (node, answer) in key.Nodes.Zip(asked))
        {
            var said = answer.Then(signed => ShareStatement.Parse(signed.Statement.Span)).Is(out var read, out _) ? read : null;
            if (said?.Node == node && said.Certified.Version.Key == key.Version.Key)
                statements.Add(new NodeStatement(answer.Value.Statement, answer.Value.Certificate, answer.Value.Signature));
            else
                said = null;
            told.Add((node, said, answer.Refusal?.Code == RefusalCode.KeyUnknown));
        }

        var overdue = key.Nodes.Where((_, place) => asked[place].Refusal?.Code == RefusalCode.RevocationsOverdue).ToHashSet();

        // Relays carry no call under expired lists, so another site's silence then says nothing of its holders.
        if (overdue.Any(desk.Sites.IsLocal))
            overdue.UnionWith(
                key.Nodes.Where((node, place) => !desk.Sites.IsLocal(node) && asked[place].Refusal?.Code.IsRetriable() is true)
            );
        return new ShareCensus(told.ToImmutable(), statements.ToImmutable())
        {
            AwaitLists = [.. overdue],
            Refusals = [.. asked.Select(answer => answer.Refusal).OfType<Refusal>()],
        };
    }

    /// <summary>The holders that can say nothing until there are new revocation lists.</summary>
    public ImmutableArray<NodeId> AwaitLists { get; private init; } = [];

    /// <summary>How many holders say that they have a share.</summary>
    public int SharesHeld => Told.Count(entry => entry.Said is { State: ShareState.Held });

    /// <summary>The answers of the holders that refused or were silent.</summary>
    public ImmutableArray<Refusal> Refusals { get; private init; } = [];

    /// <summary>What is to be heard of a key whose shares are all destroyed: nobody is asked.</summary>
    public static ShareCensus Destroyed(KnownKey key) =>
        new([.. key.Nodes.Select(node => (node, (ShareStatement?)null, false))], []) { IsDestroyed = true };

    private bool IsDestroyed { get; init; }

    /// <summary>The holders as a report has them.</summary>
    public ImmutableArray<ShareReport> ToReports(KeyVersion version) =>
        IsDestroyed
            ? [.. Told.Select((entry, place) => new ShareReport(entry.Node, (byte)(place + 1), ShareReport.Destroyed, version.Number))]
            :
            [
                .. Told.Select(
                    (entry, place) =>
                        new ShareReport(
                            entry.Node,
                            (byte)(place + 1),
                            StateOf(entry.Said, entry.KnowsNothing, version),
                            entry.Said?.Certified.Version.Number ?? 0
                        )
                ),
            ];

    /// <summary>The certificate that a holder's statement came with; empty where it gave none.</summary>
    public ReadOnlyMemory<byte> CertificateOf(NodeId node) =>
        Told.Where(entry => entry.Said is not null).Zip(Statements).FirstOrDefault(told => told.First.Node == node).Second?.Certificate
        ?? default;

    /// <summary>True where more holders than can lie say that a refresh is due.</summary>
    public bool IsRefreshDue(KeyVersion version) => Told.Count(entry => entry.Said is { IsRefreshDue: true }) > version.Faulty;

    private static string StateOf(ShareStatement? said, bool knowsNothing, KeyVersion version) =>
        said switch
        {
            null => knowsNothing ? ShareReport.Behind : ShareReport.Silent,
            { State: ShareState.Deleted } => ShareReport.Destroyed,
            _ when said.Certified.Version.Number < version.Number => ShareReport.Behind,
            { State: ShareState.Held } => ShareReport.Held,
            { State: ShareState.Missing } => ShareReport.Missing,
            { State: ShareState.Released } => ShareReport.Destroyed,
            _ => ShareReport.Silent,
        };
}
