namespace VaultGrid.Grains.Customers;

/// <summary>Lets a key into a cluster only where its customer's limit has room.</summary>
internal static class KeyAllowance
{
    /// <summary>Carries out an action; one that makes a key takes a place first and gives it back afterwards.</summary>
    public static Task<Outcome<T>> WithinAsync<T>(
        IGrainFactory grains,
        ClusterId cluster,
        Request request,
        Func<Task<Outcome<T>>> carryOut,
        CancellationToken cancellationToken
    )
        where T : notnull =>
        request.NewKey() is { } key
            ? WithinAsync(grains, [new KeyPlace(cluster, request.Id, key)], carryOut, cancellationToken)
            : carryOut();

    /// <summary>
    /// The same for a key that nodes share: the cluster of each has to have room, when the key is made and when it is shared anew. Other
    /// sites see to their own clusters (<see cref="Sites.SitePlaces"/>).
    /// </summary>
    public static async Task<Outcome<T>> WithinHoldersAsync<T>(
        IGrainFactory grains,
        Request request,
        Func<Task<Outcome<T>>> carryOut,
        CancellationToken cancellationToken
    )
        where T : notnull
    {
        ImmutableArray<KeyPlace> Places(HolderSet holders, KeyId name) =>
            [.. holders.Clusters.Select(cluster => new KeyPlace(cluster, request.Id, name))];
        if (request is ISharedKeyBirth birth)
            return await WithinAsync(grains, Places(birth.Holders, birth.KeyId), carryOut, cancellationToken);
        if (request is RestoreSharedKeyRequest restore)
            return await WithinAsync(grains, Places(restore.Holders, restore.KeyId), carryOut, cancellationToken);
        if (request is not ReshareKeyRequest reshare)
            return await carryOut();

        var known = await grains.GetGrain<ISharedKeyGrain>(reshare.Key.ToString()).GetPolicyAsync(cancellationToken);
        if (!known.ToOutcome().Then(news => KeyPolicy.Parse(news.Document.Span)).Is(out var policy, out var refusal))
            return refusal;

        // The others would go on without a node that has another key of this name, and it would never get its share.
        var attached = await grains.GetGrain<IGridGrain>(IGridGrain.Key).GetNodesAsync(cancellationToken);
        var reports = await Task.WhenAll(
            reshare
                .Holders.Nodes.Where(holder => !attached.Of(holder.Cluster).IsEmpty)
                .Select(holder => grains.GetGrain<INodeGrain>(holder.ToString()).GetAsync(cancellationToken))
        );
        if (reports.FirstOrDefault(node => node.Keys.Any(key => key.KeyId == policy.KeyId && key.Key != reshare.Key)) is { } taken)
            return new Refusal(RefusalCode.KeyExists, $"node {taken.Node} has another key named '{policy.KeyId}'");

        return await WithinAsync(grains, Places(reshare.Holders, policy.KeyId), carryOut, cancellationToken);
    }

    private static async Task<Outcome<T>> WithinAsync<T>(
        IGrainFactory grains,
        ImmutableArray<KeyPlace> places,
        Func<Task<Outcome<T>>> carryOut,
        CancellationToken cancellationToken
    )
        where T : notnull
    {
        if (places is not [var place, .. var others])
            return await carryOut();
        var customers = grains.GetGrain<ICustomersGrain>(IGridGrain.Key);
        if ((await customers.EnterAsync(place, cancellationToken)).Refusal is { } refused)
            return refused.ToRefusal();
        try
        {
            return await WithinAsync(grains, others, carryOut, cancellationToken);
        }
        finally
        {
            await customers.LeaveAsync(place, CancellationToken.None);
        }
    }
}
