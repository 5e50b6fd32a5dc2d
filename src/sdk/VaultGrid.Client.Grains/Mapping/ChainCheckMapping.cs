namespace VaultGrid.Client.Grains;

internal static class ChainCheckMapping
{
    public static ChainCheck ToStatus(ChainCheckReport check) =>
        new()
        {
            Name = check.Name,
            Chain = check.Chain,
            Status = check.Status,
            CheckedAt = check.CheckedAt,
            Quorum = check.Quorum,
            Nodes = [.. check.Nodes.Select(ToStatus)],
        };

    private static CheckedNode ToStatus(CheckedNodeReport node) =>
        new()
        {
            Name = node.Name,
            Status = node.Status,
            Height = node.Height,
            Problem = node.Problem,
            Methods = [.. node.Methods.Select(ToStatus)],
        };

    private static CheckedMethod ToStatus(CheckedMethodReport method) =>
        new()
        {
            Method = method.Method,
            Use = method.Use,
            Result = method.Result,
            Status = method.Status,
            Detail = method.Detail,
            Consequence = method.Consequence,
        };
}
