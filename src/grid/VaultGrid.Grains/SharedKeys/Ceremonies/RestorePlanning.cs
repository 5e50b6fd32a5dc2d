using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.SharedKeys;

/// <summary>
/// Plans the restore of a shared key. Its new holders refuse what is older than they know; this asks those who take no part in it, and
/// the catalogue.
/// </summary>
internal sealed class RestorePlanning(SharedKeyDesk desk, IGrainFactory grains)
{
    public async Task<Outcome<(CeremonyPlan Plan, byte[] Document)>> PlanAsync(CeremonyOrder order, CancellationToken cancellationToken)
    {
        if (!RequestDocument.Parse(order.Request.Span).Is(out var document, out var refusal))
            return refusal;
        if (document.Request is not RestoreSharedKeyRequest request)
            return new Refusal(RefusalCode.RequestAction, "this request asks for no restore");
        if (!SharedRestore.Of(request, order.Document.Span).Is(out var restore, out refusal))
            return refusal;

        refusal = await AskCatalogueAsync(restore, cancellationToken) ?? await AskNodesAsync(restore, cancellationToken);
        return refusal is null ? (CeremonyPlan.OfRestore(request, document.Hash), order.Document.ToArray()) : refusal;
    }

    private static Refusal Deleted(SharedRestore restore, string who) =>
        new(RefusalCode.KeyUnknown, $"{who} knows that '{restore.Policy.KeyId}' was deleted, and no restore undoes that");

    private static Refusal? Superseded(SharedRestore restore, string who, ulong number, Hash256 policy) =>
        number < restore.Policy.Number || policy == restore.Request.KeyPolicy
            ? null
            : new Refusal(
                RefusalCode.PolicySuperseded,
                $"{who} knows policy {number} of '{restore.Policy.KeyId}', which the restore's, number {restore.Policy.Number}, "
                    + "doesn't follow: take a backup that was made under the newest policy"
            );

    // The last honest holder and a liar look alike here, so people decide. A node that doesn't answer has no say.
    private static Refusal OnWordOf(NodeId node, Refusal objection) =>
        new(objection.Code, $"{objection.Detail}. If the administrators never enacted that, node {node} lies: stop it, and replace it");

    private async Task<Refusal?> AskCatalogueAsync(SharedRestore restore, CancellationToken cancellationToken)
    {
        var key = grains.GetGrain<ISharedKeyGrain>(restore.Request.Key.ToString());
        if ((await key.GetKnownAsync(cancellationToken)).Value is not { } known)
            return null;
        return known.IsDeleted
            ? Deleted(restore, "the grid")
            : Superseded(restore, "the grid", KeyPolicy.Parse(known.PolicyDocument.Span).Value.Number, known.Policy);
    }

    private async Task<Refusal?> AskNodesAsync(SharedRestore restore, CancellationToken cancellationToken)
    {
        var attached = await grains.GetGrain<IGridGrain>(IGridGrain.Key).GetNodesAsync(cancellationToken);

        // Another site that lies here can stop only a restore that names it as a holder.
        var nodes = attached.Nodes.Union(restore.Request.Holders.Nodes).ToList();
        var shares = await Task.WhenAll(nodes.Select(node => desk.ShareAsync(grains, node, restore.Request.Key, cancellationToken)));
        if (Array.FindIndex(shares, told => told.Is(out var share, out _) && share.State == ShareState.Deleted) is >= 0 and var place)
            return OnWordOf(nodes[place], Deleted(restore, $"node {nodes[place]}"));

        var statuses = await Task.WhenAll(nodes.Select(node => desk.AskAsync(grains, node, new StatusCall(), cancellationToken)));
        var objections =
            from told in nodes.Zip(statuses)
            from key in told.Second.Refusal is null ? told.Second.Value.Keys : []
            where key.Key == restore.Request.Key
            let objection = Superseded(restore, $"node {told.First}", key.PolicyNumber, key.Policy)
            where objection is not null
            select OnWordOf(told.First, objection);
        return objections.FirstOrDefault();
    }
}
