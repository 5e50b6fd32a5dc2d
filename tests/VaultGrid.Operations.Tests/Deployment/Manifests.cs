using System.Collections.Concurrent;
using System.Text.Json.Nodes;

namespace VaultGrid.Operations.Tests.Deployment;

/// <summary>The objects that k8s/ yields, rendered by kubectl or Helm and held against Kubernetes' schemas by tests/kubernetes.</summary>
internal static class Manifests
{
    /// <summary>Stands for the chart with its default values, where an overlay's name is expected.</summary>
    public const string Chart = "chart";

    private static readonly ConcurrentDictionary<string, Lazy<Task<IReadOnlyList<JsonObject>>>> Rendered = new(StringComparer.Ordinal);

    /// <summary>What `kubectl apply -k` applies of an overlay, or what the chart's release holds.</summary>
    public static Task<IReadOnlyList<JsonObject>> OfAsync(string source) =>
        Rendered.GetOrAdd(source, _ => new(() => source == Chart ? ChartAsync() : KustomizeAsync(OverlayPath(source)))).Value;

    /// <summary>What is applied once, and outlives the rest.</summary>
    public static Task<IReadOnlyList<JsonObject>> KeptAsync(string source) =>
        Rendered
            .GetOrAdd($"{source}/kept", _ => new(() => source == Chart ? ChartAsync("part=kept") : ValidAsync(KeptFiles(source))))
            .Value;

    public static string OverlayPath(string overlay) => Repository.PathOf("k8s", "overlays", overlay);

    public static async Task<IReadOnlyList<JsonObject>> KustomizeAsync(string folder)
    {
        SkipWithoutTools();
        var (code, output, error) = await Command.RunAsync("kubectl", ["kustomize", folder]);
        Assert.True(code == 0, error);
        return await ValidAsync(output);
    }

    public static async Task<IReadOnlyList<JsonObject>> ChartAsync(params string[] values)
    {
        var (code, output, error) = await HelmAsync(values);
        Assert.True(code == 0, error);
        return await ValidAsync(output);
    }

    public static Task<CommandResult> HelmAsync(params string[] values)
    {
        SkipWithoutTools();
        string[] all = ["images.registry=registry.example/vaultgrid", .. values];
        return Command.RunAsync(
            "helm",
            ["template", Repository.PathOf("k8s", "chart"), "--kube-version=1.30.0", .. all.Select(value => $"--set={value}")]
        );
    }

    /// <summary>The objects of a YAML text, or what in them doesn't fit the schemas.</summary>
    public static async Task<(IReadOnlyList<JsonObject> Objects, string Problems)> CheckAsync(string text)
    {
        var file = Path.GetTempFileName();
        await File.WriteAllTextAsync(file, text);
        var (code, output, error) = await Command.RunAsync("node", ["check.mjs", file], Repository.PathOf("tests", "kubernetes"));
        File.Delete(file);
        return code == 0 ? ([.. JsonNode.Parse(output)!.AsArray().Select(item => item!.AsObject())], "") : ([], error);
    }

    public static void SkipWithoutTools() =>
        Assert.SkipUnless(Tool.Has("helm") && Tool.Has("kubectl"), "helm or kubectl is missing: see eng/setup");

    private static string KeptFiles(string overlay) =>
        string.Join("---\n", Directory.GetFiles(Path.Combine(OverlayPath(overlay), "kept")).Select(File.ReadAllText));

    private static async Task<IReadOnlyList<JsonObject>> ValidAsync(string text)
    {
        var (objects, problems) = await CheckAsync(text);
        Assert.True(problems.Length == 0, problems);
        return objects;
    }
}
