using System.Text.Json.Nodes;

namespace VaultGrid.Operations.Tests.Deployment;

/// <summary>Finds the parts of Kubernetes' objects.</summary>
internal static class ManifestParts
{
    public static string? Kind(JsonNode item) => (string?)item["kind"];

    public static string? Name(JsonNode item) => (string?)item["metadata"]!["name"];

    public static string? Namespace(JsonNode item) => (string?)item["metadata"]!["namespace"];

    public static List<JsonObject> OfKind(this IEnumerable<JsonObject> objects, string kind) =>
        [.. objects.Where(item => Kind(item) == kind)];

    /// <summary>The nodes and the relays.</summary>
    public static List<JsonObject> Servers(this IEnumerable<JsonObject> objects) =>
        [.. objects.Where(item => Kind(item) == "StatefulSet" || (Kind(item), Name(item)) is ("Deployment", "relay"))];

    public static IEnumerable<JsonNode> Pods(JsonObject item) =>
        (Kind(item) == "Pod" ? item["spec"] : item["spec"]?["template"]?["spec"]) is { } pod ? [pod] : [];

    public static IEnumerable<JsonNode> Containers(JsonNode pod) =>
        (pod["initContainers"]?.AsArray() ?? []).Concat(pod["containers"]!.AsArray()).Select(container => container!);

    public static JsonNode Container(JsonNode pod, string name) => Containers(pod).Single(container => (string?)container["name"] == name);

    public static List<string> Arguments(JsonNode container) => [.. container["args"]!.AsArray().Select(argument => (string)argument!)];

    public static IEnumerable<string> Mounts(JsonNode container) =>
        container["volumeMounts"]!.AsArray().Select(mount => (string)mount!["name"]!);

    /// <summary>The Secrets that a pod's host may read.</summary>
    public static IEnumerable<string> Secrets(JsonNode pod) =>
        pod["volumes"]!
            .AsArray()
            .SelectMany(volume =>
                volume!["projected"]?["sources"]!.AsArray().Select(source => source!["secret"]?["name"])
                ?? [volume["secret"]?["secretName"]]
            )
            .OfType<JsonNode>()
            .Select(name => (string)name!);

    /// <summary>The settings that a node's or relay's pods mount.</summary>
    public static JsonNode Settings(this IEnumerable<JsonObject> objects, JsonObject server)
    {
        var named = Pods(server).Single()["volumes"]!
            .AsArray()
            .Select(volume => (string?)volume!["configMap"]?["name"])
            .OfType<string>()
            .Single();
        var map = objects.OfKind("ConfigMap").Single(item => Namespace(item) == Namespace(server) && Name(item) == named);
        return JsonNode.Parse((string)Assert.Single(map["data"]!.AsObject()).Value!)!["VaultGrid"]!;
    }
}
