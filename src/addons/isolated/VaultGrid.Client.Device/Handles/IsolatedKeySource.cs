namespace VaultGrid.Client.Device;

/// <summary>A user's keys, as the pinned nodes report them through their tunnels.</summary>
internal sealed class IsolatedKeySource(UserDevice device) : IKeySource
{
    public IReadOnlyList<KeyCustody> Custodies => [KeyCustody.Isolated];

    public async Task<Outcome<List<KeyDescription>>> ListAsync(CancellationToken cancellationToken)
    {
        var views = await Task.WhenAll(device.Nodes.Select(node => device.ListAsync(node, cancellationToken)));
        if (views.Select(view => view.Refusal).FirstOrDefault(refusal => refusal is not null) is { } silent)
            return silent;
        return RemoteKey
            .All(device.Home, device.Nodes)
            .Where(key => key.View.IsReady)
            .Select(key => IsolatedKeyHandle.Describe(key.View))
            .ToList();
    }

    public async Task<Outcome<List<KeyHandle>>> FindAsync(KeyReference reference, CancellationToken cancellationToken)
    {
        var found = new List<KeyHandle>();
        var name = reference switch
        {
            KeyReference.Isolated isolated => isolated.Name,
            KeyReference.Named { Cluster: null } named => named.Name.ToString(),
            _ => null,
        };
        if (name is null)
            return found;

        // The device finds a key in what it remembers; another device may have destroyed it since.
        var outcome = await device.FindAsync(name, null, cancellationToken);
        if (outcome.Is(out var remembered, out _))
            outcome = await device.ConfirmAsync(remembered, cancellationToken);
        if (!outcome.Is(out var key, out var refusal))
            return refusal.Code == RefusalCode.KeyUnknown ? found : refusal;
        found.Add(new IsolatedKeyHandle(device, key));
        return found;
    }
}
