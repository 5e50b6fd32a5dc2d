using System.Security.Cryptography;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Client;

/// <summary>The holders that have signed that they store a freeze, and what follows from that.</summary>
/// <param name="Confirmed">The holders whose receipts were verified.</param>
/// <param name="Unconfirmed">The others, each with the reason.</param>
/// <param name="OthersAreTooFew">True where the others can't sign by themselves.</param>
public sealed record FreezeReceipts(IReadOnlyList<NodeId> Confirmed, IReadOnlyList<UnconfirmedNode> Unconfirmed, bool OthersAreTooFew)
{
    /// <summary>True with every holder's receipt. With one less, that holder and f who lie could sign.</summary>
    public bool StopsSigning => OthersAreTooFew && Unconfirmed is [];

    /// <summary>Whether the receipts are enough, in one line for people.</summary>
    public string Summary =>
        (StopsSigning, OthersAreTooFew) switch
        {
            (true, _) when Client is not null =>
                $"every holder has signed a receipt: that is enough to stop client '{Client}'; the key itself isn't frozen by this",
            (true, _) => "every holder has signed a receipt: that is enough to stop every signature",
            (_, true) => "the other holders are too few to sign, but that is not enough against a hostile silo with holders that lie",
            _ => "that is not enough: the holders without a receipt could sign for a hostile silo",
        };

    private string? Client { get; init; }

    /// <summary>
    /// Asks for receipts without pins, so any certified enclave counts for its node. With pins, use
    /// <see cref="GridVerifier.ConfirmFreezeAsync"/>.
    /// </summary>
    public static async Task<FreezeReceipts> AskAsync(
        IVaultGrid grid,
        KeyFreeze freeze,
        IEnumerable<NodeId> holders,
        KnownAuthorities authorities,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(freeze);
        var query = new StateQuery(RandomNumberGenerator.GetBytes(Hash256.Length)) { Key = freeze.Key, Freezes = true };
        return Of(freeze.Mark, certified: [], await Task.WhenAll(holders.Distinct().Select(AskOneAsync)).ConfigureAwait(false));

        async Task<(NodeId, Outcome<StateStatement>)> AskOneAsync(NodeId node)
        {
            var answer = await grid.GetNodeStateAsync(node, query, cancellationToken).ConfigureAwait(false);
            if (!answer.Then(signed => MemberStatement.VerifySignature(signed, node, query)).Is(out var said, out var refusal))
                return (node, refusal);
            return (
                node,
                authorities.Verify(said.Device, CertificateRole.Device, now, OverdueLists.Tolerated).Then<StateStatement>(_ => said.State)
            );
        }
    }

    // Where statements differ, the most holders and the lowest threshold count.
    internal static FreezeReceipts Of(
        FreezeMark mark,
        IReadOnlyList<NodeId> certified,
        IEnumerable<(NodeId Node, Outcome<StateStatement> Answer)> asked
    )
    {
        var answers = asked.ToDictionary();
        var keys = answers
            .Values.Select(answer => answer.Is(out var state, out _) ? state.Key : null)
            .OfType<StatedKey>()
            .Where(key => key.Standing is KeyStanding.Held or KeyStanding.Missing)
            .ToList();
        var lacks = HoldersOf(keys, certified, answers).ToLookup(node => LackOf(node) is not null);
        List<NodeId> confirmed = [.. lacks[false]];
        List<NodeId> others = [.. lacks[true]];
        return new(confirmed, others.ConvertAll(node => new UnconfirmedNode(node, LackOf(node)!)), AreTooFew(others, confirmed.Count, keys))
        {
            Client = mark.Client,
        };

        string? LackOf(NodeId node)
        {
            if (!answers.TryGetValue(node, out var answer))
                return "this grid doesn't reach it";
            if (!answer.Is(out var state, out var refusal))
                return refusal.Detail;
            return state.Freezes.Any(one => one.Covers(mark)) ? null : "it has not stored the freeze, or waits for its witnesses";
        }
    }

    // All who answer may be liars, and leave holders out. So only a certified version shows that a silent member holds no share.
    private static IEnumerable<NodeId> HoldersOf(
        List<StatedKey> keys,
        IReadOnlyList<NodeId> certified,
        Dictionary<NodeId, Outcome<StateStatement>> answers
    )
    {
        var named = certified.Union(keys.SelectMany(key => key.Holders));
        if (certified is not [])
            return named;

        var isShared = keys.Exists(key => key.Birth.Kind.IsShared());
        var members = answers.Keys.Where(node => !isShared || answers[node].Refusal is not null);
        var unreached = keys.SelectMany(key => key.Clusters).Except(answers.Keys.Concat(named).Select(node => node.Cluster));
        return named.Union(members).Concat(unreached.Select(cluster => new NodeId(cluster, 1)));
    }

    private static bool AreTooFew(List<NodeId> others, int confirmed, List<StatedKey> keys)
    {
        if (keys is not [var any, ..] || confirmed == 0)
            return false;
        var needed = keys.Min(key => key.Needed);
        return any.Birth.Kind.IsShared()
            ? others.Count < needed && others.Count < confirmed
            : others.DistinctBy(node => node.Cluster).Count() < needed;
    }
}
