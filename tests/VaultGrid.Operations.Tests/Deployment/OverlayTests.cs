using System.Text.Json.Nodes;
using static VaultGrid.Operations.Tests.Deployment.ManifestParts;

namespace VaultGrid.Operations.Tests.Deployment;

public sealed class OverlayTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("vg-k8s-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task The_overlays_are_what_the_chart_renders()
    {
        Manifests.SkipWithoutTools();
        var copy = await CopyAsync();
        var (code, _, error) = await Command.RunAsync(Repository.PathOf("eng", "manifests"), [copy]);
        Assert.True(code == 0, error);

        var (differs, differences, _) = await Command.RunAsync("diff", ["-r", Repository.PathOf("k8s"), copy]);
        Assert.True(differs == 0, $"run 'make manifests':\n{differences}");
    }

    [Fact]
    public async Task A_setting_that_a_kustomization_changes_restarts_the_nodes_and_not_the_relays()
    {
        await CopyAsync();
        await File.WriteAllTextAsync(
            Path.Combine(_folder, "kustomization.yaml"),
            """
            resources: [k8s/overlays/development]
            patches:
              - patch: '{ apiVersion: v1, kind: ConfigMap, metadata: { name: silo, namespace: vaultgrid-cluster-1 }, data: { silo.json: "{}" } }'
            """
        );

        var (before, after) = ((await Manifests.OfAsync("development")).Servers(), (await Manifests.KustomizeAsync(_folder)).Servers());
        Assert.Equal(
            ["node-1", "node-2", "node-3"],
            after.Where(server => !before.Any(old => JsonNode.DeepEquals(old, server))).Select(Name)
        );
    }

    private async Task<string> CopyAsync()
    {
        Assert.Equal(0, (await Command.RunAsync("cp", ["-r", Repository.PathOf("k8s"), _folder])).ExitCode);
        return Path.Combine(_folder, "k8s");
    }
}
