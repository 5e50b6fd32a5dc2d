using System.Text.Json;
using System.Text.Json.Nodes;

namespace VaultGrid.Operations.Tests.Deployment;

/// <summary>The step that the updater chooses. `make kubernetes` has it take the steps.</summary>
public sealed class UpdaterTests
{
    // Each word is a node; a bar separates clusters. A node is `old`, has a new `silo`, is `new`, or is the `former` StatefulSet's with a
    // new silo. After a colon comes what is wrong with its pod.
    [Theory]
    [InlineData("old old old", "paused", "node 1/3: changing its silo to new")]
    [InlineData("old old silo", "paused", "node 1/2: changing its silo to new")]
    [InlineData("old old silo:stopping", "paused", "waiting for node 1/3")]
    [InlineData("old old silo:down", "paused", "waiting for node 1/3")]
    [InlineData("silo:down silo silo", "paused", "waiting for the new silo of node 1/1")]
    [InlineData("silo silo silo | old silo silo", "paused", "node 2/1: changing its silo to new")]
    [InlineData("silo silo silo", "paused", "relays: rolling out")]
    [InlineData("silo silo silo", "rolling", "waiting for the old relays to be replaced")]
    [InlineData("silo silo silo", "done", "node 1/3: replacing its pod")]
    [InlineData("old old old", "other", "waiting for all manifests of one version")]
    [InlineData("new:down silo silo", "done", "waiting for node 1/1")]
    [InlineData("new:gone silo silo", "done", "waiting for node 1/1")]
    [InlineData("new:down new new | silo silo silo", "done", "waiting for node 1/1")]
    [InlineData("silo:down silo silo", "done", "node 1/1: replacing its pod")]
    [InlineData("silo:down silo:down silo", "done", "waiting for node 1/1, 1/2")]
    [InlineData("old:pending old:pending old:pending", "paused", "node 1/1: replacing its pod")]
    [InlineData("new:pending new:pending new:pending", "paused", "relays: rolling out")]
    [InlineData("former former former", "done", "node 1/3: handing its volume to its own StatefulSet")]
    [InlineData("former former new:pending", "done", "waiting for node 1/3")]
    [InlineData("former:down former former", "done", "waiting for node 1/1")]
    [InlineData("new new new", "done", "3 nodes and the relays serve, and are up to date")]
    public async Task Silos_go_before_relays_and_enclaves_and_no_second_node_is_taken_down(string nodes, string relays, string says) =>
        Assert.Equal(says, (string?)(await NextStepAsync(nodes, relays))["say"]);

    [Fact]
    public async Task Nodes_on_one_host_are_warned_of()
    {
        var step = await NextStepAsync("new | new new", "done");
        Assert.Equal("nodes 1/1, 2/1 share the host host-1", (string?)Assert.Single(step["warnings"]!.AsArray()));
    }

    private static async Task<JsonNode> NextStepAsync(string nodes, string relays)
    {
        object[] objects = [Relays(relays), .. nodes.Split(" | ").SelectMany((words, index) => Cluster(index + 1, words.Split(' ')))];
        var file = Path.GetTempFileName();
        await File.WriteAllTextAsync(file, JsonSerializer.Serialize(objects));
        var (code, output, error) = await Command.RunAsync("jq", ["-f", Repository.PathOf("k8s", "chart", "files", "next-step.jq"), file]);
        File.Delete(file);
        Assert.True(code == 0, error);
        return JsonNode.Parse(output)!;
    }

    private static object Relays(string state) =>
        new
        {
            kind = "Deployment",
            metadata = new { labels = new JsonObject { ["app.kubernetes.io/version"] = state == "other" ? "2" : "1" } },
            spec = new { replicas = 1, paused = state == "paused" },
            status = new
            {
                replicas = state == "rolling" ? 2 : 1,
                updatedReplicas = 1,
                availableReplicas = 1,
            },
        };

    private static IEnumerable<object> Cluster(int cluster, string[] nodes)
    {
        var space = $"vaultgrid-cluster-{cluster}";
        if (nodes.Count(node => node.StartsWith("former", StringComparison.Ordinal)) is > 0 and var replicas)
            yield return new
            {
                kind = "StatefulSet",
                metadata = new { name = "node", @namespace = space },
                spec = new { replicas },
            };
        for (var number = 1; number <= nodes.Length; number++)
        {
            var labels = new JsonObject
            {
                ["app.kubernetes.io/version"] = "1",
                ["vaultgrid.io/cluster"] = $"{cluster}",
                ["vaultgrid.io/node"] = $"{number}",
            };
            yield return new
            {
                kind = "StatefulSet",
                metadata = new
                {
                    name = $"node-{number}",
                    @namespace = space,
                    labels,
                },
                spec = new { template = new { spec = new { containers = new[] { new { name = "silo", image = "new" } } } } },
                status = new { updateRevision = "new" },
            };
            var words = nodes[number - 1].Split(':');
            if (words is not [_, "gone"])
                yield return Pod(space, number, words[0], words.ElementAtOrDefault(1));
        }
    }

    private static object Pod(string space, int number, string age, string? trouble) =>
        new
        {
            kind = "Pod",
            metadata = new
            {
                name = age == "former" ? $"node-{number}" : $"node-{number}-0",
                @namespace = space,
                labels = new JsonObject { ["controller-revision-hash"] = age == "new" ? "new" : "old" },
                annotations = age is "silo" or "former"
                    ? new JsonObject { ["vaultgrid.io/silo-image"] = "new", ["vaultgrid.io/replaced-silo"] = "first" }
                    : null,
            },
            spec = new { nodeName = $"host-{number}", containers = new[] { new { name = "silo", image = age == "old" ? "old" : "new" } } },
            status = new
            {
                phase = trouble == "pending" ? "Pending" : "Running",
                conditions = new[] { new { type = "Ready", status = trouble is null or "stopping" ? "True" : "False" } },
                containerStatuses = new[] { new { name = "silo", containerID = trouble == "stopping" ? "first" : "second" } },
            },
        };
}
