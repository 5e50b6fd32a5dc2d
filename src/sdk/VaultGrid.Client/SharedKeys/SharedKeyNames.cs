namespace VaultGrid.Client;

/// <summary>Finds shared keys by their names, on the grid's word.</summary>
public static class SharedKeyNames
{
    /// <summary>The keys in use that a name fits. Names are unique on a node only, so even one cluster can have several.</summary>
    public static async Task<Outcome<IReadOnlyList<SharedKeyStatus>>> InUseAsync(
        this ISharedKeyGrid grid,
        KeyReference.Named named,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(grid);
        ArgumentNullException.ThrowIfNull(named);
        var listed = await grid.ListAsync(new SharedKeyQuery { Name = named.Name }, cancellationToken).ConfigureAwait(false);
        return listed.Then<IReadOnlyList<SharedKeyStatus>>(page => page.Items.Where(Fits).ToList());

        bool Fits(SharedKeyStatus key) =>
            key.KeyId == named.Name
            && key.State == "in-use"
            && (named.Cluster is null || key.Holders.Any(holder => holder.Node.Cluster == named.Cluster));
    }
}
