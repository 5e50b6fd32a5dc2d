namespace VaultGrid.Grains.Clusters;

/// <summary>
/// The nodes that last signed under a limit over time, as far as this silo saw it. A node counts the same bytes once, so a repetition
/// goes back to it, also where the node that is asked first was down or full then. A hint: losing it costs room in a limit.
/// </summary>
internal sealed class RecentSigners
{
    private const int Limit = 32_768;

    private readonly RecentlyUsed<(Hash256 Key, Hash256 Subject), NodeId> _signers = new(Limit);

    /// <summary>A route that begins with the node that signed these bytes before, where it is on the route.</summary>
    public ImmutableArray<NodeId> Prefer(SignRequest request, ImmutableArray<NodeId> route) =>
        NameOf(request) is { } name && _signers.TryFind(name, out var node) && route.Contains(node)
            ? route.Remove(node).Insert(0, node)
            : route;

    /// <summary>Notes the node that has signed.</summary>
    public void Remember(SignRequest request, NodeId node)
    {
        if (NameOf(request) is { } name)
            _signers.Set(name, node);
    }

    // A transaction has one name, whether it stands in the request or beside it.
    private static (Hash256, Hash256)? NameOf(SignRequest request) =>
        request.Subject switch
        {
            SigningSubject.Document document => (request.Key, document.Hash),
            SigningSubject.EthereumTransaction transaction => (request.Key, Hash256.Sha256(transaction.Unsigned.Span)),
            _ => null,
        };
}
