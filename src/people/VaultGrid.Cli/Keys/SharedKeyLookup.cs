using VaultGrid.Client;

namespace VaultGrid.Cli.Keys;

/// <summary>Finds shared keys as the grid reports them. Commands go on with the report's hash and name, so both are checked here.</summary>
internal static class SharedKeyLookup
{
    public static async Task<Outcome<SharedKeyStatus>> GetAsync(
        this ISharedKeyGrid grid,
        KeyReference.Shared key,
        CancellationToken cancellationToken
    )
    {
        var answer = await grid.GetAsync(key.Hash, cancellationToken);
        return answer.Is(out var status, out _) && status.Key != key.Hash
            ? new Refusal(RefusalCode.KeyUnknown, $"the grid answered for another key than {key}")
            : answer;
    }

    /// <summary>The keys in use that a name fits. Names are unique on a node only, so even one cluster can have several.</summary>
    public static async Task<Outcome<List<SharedKeyStatus>>> InUseAsync(
        this ISharedKeyGrid grid,
        KeyReference.Named named,
        CancellationToken cancellationToken
    )
    {
        var listed = await grid.ListAsync(new SharedKeyQuery { Name = named.Name }, cancellationToken);
        return listed.Then<List<SharedKeyStatus>>(page => page.Items.Where(Fits).ToList());

        bool Fits(SharedKeyStatus key) =>
            key.KeyId == named.Name
            && key.State == "in-use"
            && (named.Cluster is null || key.Holders.Any(holder => holder.Node.Cluster == named.Cluster));
    }

    public static CommandEndedException Ambiguous(KeyReference.Named named, IEnumerable<KeyReference> choices) =>
        CommandEndedException.Refused(
            new Refusal(RefusalCode.InputMalformed, $"several keys are named '{named}': give one of {string.Join(", ", choices)}")
        );
}
