namespace VaultGrid.Client.Grains;

/// <summary>A statement about a key is for those who see the key.</summary>
internal static class StatementRules
{
    public static async Task<Outcome<DeviceStatement>> StateAsync(GuardedCall call, NodeId node, StateQuery query)
    {
        var denied =
            query.Key is { } key && !call.Rights.Has(Right.See, new RightsScope.OfCluster(node.Cluster))
                ? await call.Access.KeyAsync(Right.See, key, [node.Cluster], call.Cancellation).ConfigureAwait(false)
                : null;
        var answer = await call.Grid.GetNodeStateAsync(node, query, call.Cancellation).ConfigureAwait(false);

        // The grid forgets whose a deleted key was. The statement still has its name.
        return denied is null || (NameIn(answer) is { } name && call.Access.Allows(Right.See, new(query.Key!.Value, name, [node.Cluster])))
            ? answer
            : denied;
    }

    private static KeyId? NameIn(Outcome<DeviceStatement> answer) =>
        answer.Then(signed => StateStatement.Parse(signed.Statement.Span)).Is(out var statement, out _) ? statement.Key?.Birth.KeyId : null;
}
