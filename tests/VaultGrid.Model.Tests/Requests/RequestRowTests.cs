using System.Text.Json.Nodes;

namespace VaultGrid.Model.Tests;

public sealed class RequestRowTests
{
    public static TheoryData<string> Samples => [.. RequestSamples.All.Keys];

    [Theory, MemberData(nameof(Samples))]
    public void Row_has_the_key_and_the_nodes_that_the_approved_bytes_name(string sample)
    {
        var request = RequestSamples.All[sample];
        var members = JsonNode.Parse(RequestSamples.Json(request))!;
        var makesKey = members["firstPolicy"] is not null;
        var holders = members["f"] is null ? null : members["nodes"]!.AsArray().GetValues<string>();
        var node = members["node"]?.ToString();
        if (node is not null && !node.Contains('/', StringComparison.Ordinal))
            node = $"{request.Cluster}/{node}";

        Assert.Equal((string?)members["key"], request.ExistingKey()?.ToString());
        Assert.Equal(makesKey ? (string?)members["keyId"] : null, request.NewKey()?.ToString());
        Assert.Equal(holders, request.NewHolders()?.Nodes.Select(holder => holder.ToString()));
        Assert.Equal(node, request.NamedNode()?.ToString());
    }
}
