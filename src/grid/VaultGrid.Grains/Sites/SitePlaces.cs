using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Wire;

namespace VaultGrid.Grains.Sites;

/// <summary>Holds the keys that other sites bring to a node to its cluster's limit, which only this site knows.</summary>
internal sealed class SitePlaces(NodeId node, ICustomersGrain customers)
{
    /// <summary>The place that a ceremony takes; null unless it gives the node a key. The enclave refuses a false name.</summary>
    public KeyPlace? Of(CeremonyPlan plan, OpenCeremonyCall opening)
    {
        if (!plan.Receivers.Any(place => place < plan.Members.Count && plan.Members[place].Node == node))
            return null;
        if (!RequestDocument.Parse(opening.Request.Span).Is(out var document, out _))
            return null;
        var name = document.Request switch
        {
            ReshareKeyRequest => NameIn(opening.Document.Span),
            RestoreSharedKeyRequest restore => restore.KeyId,
            var other => (other as ISharedKeyBirth)?.KeyId,
        };
        return name is { } key ? new KeyPlace(node.Cluster, document.Request.Id, key) : null;
    }

    /// <summary>Null where the cluster has room.</summary>
    public async Task<Refusal?> TakeAsync(KeyPlace place, CancellationToken cancellationToken) =>
        (await customers.EnterAsync(place, cancellationToken)).Refusal?.ToRefusal() switch
        {
            // The customer and the number are this site's own business.
            { Code: RefusalCode.KeyLimit } => new Refusal(RefusalCode.KeyLimit, $"cluster {place.Cluster} takes no more keys"),
            var other => other,
        };

    /// <summary>Gives a place back. That of a ceremony which never ends is free again after some minutes.</summary>
    public void Leave(KeyPlace? place)
    {
        if (place is not null)
            customers.LeaveAsync(place, CancellationToken.None).Ignore();
    }

    // What a new holder is given begins with the key's evidence.
    private static KeyId? NameIn(ReadOnlySpan<byte> document)
    {
        var reader = new WireReader(document);
        var evidence = KeyEvidence.Read(ref reader);
        return !reader.Failed && KeyPolicy.Parse(evidence.FirstPolicy.Span).Is(out var policy, out _) ? policy.KeyId : null;
    }
}
