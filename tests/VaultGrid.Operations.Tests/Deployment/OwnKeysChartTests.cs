using System.Text.Json.Nodes;
using static VaultGrid.Operations.Tests.Deployment.ManifestParts;

namespace VaultGrid.Operations.Tests.Deployment;

/// <summary>The platform and the key manager in the chart.</summary>
public sealed class OwnKeysChartTests
{
    private const string Values =
        "clusters=1,monitoring.enabled=true,dpk.enabled=true,"
        + "platform.enabled=true,platform.name=north,platform.address=north.example.org:443,platform.nodes.alps=card";

    private static readonly Lazy<Task<IReadOnlyList<JsonObject>>> Release = new(() => Manifests.ChartAsync(Values));

    [Fact]
    public async Task Both_are_off_by_default() =>
        Assert.DoesNotContain(await Manifests.OfAsync(Manifests.Chart), item =>
            Namespace(item) is "vaultgrid-platform" or "vaultgrid-dpk" || item.ToJsonString().Contains("dpk", StringComparison.Ordinal)
        );

    [Fact]
    public async Task Their_volumes_outlive_the_release()
    {
        var claims = (await Release.Value)
            .OfKind("Deployment")
            .SelectMany(
                item => Pods(item).Single()["volumes"]!.AsArray().Select(volume => volume!["persistentVolumeClaim"]).OfType<JsonNode>(),
                (item, claim) => $"{Namespace(item)}/{claim["claimName"]}"
            )
            .ToHashSet();
        var kept = (await Manifests.ChartAsync(Values, "part=kept")).OfKind("PersistentVolumeClaim");

        Assert.Equal(2, claims.Count);
        Assert.Subset(kept.Select(claim => $"{Namespace(claim)}/{Name(claim)}").ToHashSet(), claims);
    }

    [Theory]
    [InlineData("platform", "remote", "platform", new[] { 7450, 9464 }, new[] { 8545, 53 })]
    [InlineData("dpk", "dpk", "manager,dpk-link", new[] { 7460, 7465, 9464 }, new[] { 8443, 8545, 53 })]
    public async Task Each_is_probed_watched_and_confined(string part, string rules, string secrets, int[] ingress, int[] egress)
    {
        var all = await Release.Value;
        var objects = all.Where(item => Namespace(item) == $"vaultgrid-{part}").ToList();
        var pod = Pods(Assert.Single(objects.OfKind("Deployment"))).Single();
        Assert.Equal(secrets.Split(','), Secrets(pod));
        Assert.False((bool)pod["automountServiceAccountToken"]!);
        Assert.All(Containers(pod), container => Assert.True((bool)container["securityContext"]!["readOnlyRootFilesystem"]!));

        var server = pod["containers"]![0]!;
        Assert.Contains("--monitor=[::]:9464", Arguments(server));
        Assert.Equal("/health/ready", (string?)server["readinessProbe"]!["httpGet"]!["path"]);
        Assert.Contains($"vaultgrid-{rules}", all.OfKind("PrometheusRule").Select(Name));
        var scraped = Assert.Single(all.OfKind("PodMonitor"))["spec"]!["namespaceSelector"]!["matchNames"]!.AsArray();
        Assert.Contains($"vaultgrid-{part}", scraped.Select(name => (string?)name));

        var policies = objects.OfKind("NetworkPolicy");
        Assert.Equal(2, policies.Count);
        var allowed = policies.Single(policy => Name(policy) != "nothing")["spec"]!;
        Assert.Equal(ingress, allowed["ingress"]!.AsArray().Select(rule => (int)rule!["ports"]![0]!["port"]!));
        Assert.Equal(egress, allowed["egress"]!.AsArray().Select(rule => (int)rule!["ports"]![0]!["port"]!));
        Assert.Single(allowed["ingress"]!.AsArray(), rule => rule!["from"] is null);
    }

    [Fact]
    public async Task Relays_reach_the_managers_socket_over_mutual_TLS_and_lack_its_key()
    {
        var objects = await Release.Value;
        var relay = objects.OfKind("Deployment").Single(item => Name(item) == "relay");
        var socket = (string)objects.Settings(relay)["Relay"]!["DpkSocket"]!;
        var (near, far) = (Pods(relay).Single(), Pods(objects.OfKind("Deployment").Single(item => Name(item) == "manager")).Single());

        Assert.Contains("dpk-socket", Mounts(Container(near, "relay")));
        Assert.DoesNotContain("manager", Secrets(near));
        Assert.Contains($"--socket={socket}", Arguments(Container(far, "manager")));
        Assert.All((JsonNode[])[near, far], pod =>
        {
            var link = Container(pod, "dpk-link");
            Assert.Equal(["dpk-socket", "dpk-link"], Mounts(link));
            Assert.Single(Arguments(link), end => end.Contains($":{socket}", StringComparison.Ordinal));
            Assert.Single(Arguments(link), end => end.Contains("cafile=/run/secrets/dpk-link/tls.crt,verify=1", StringComparison.Ordinal));
        });
    }
}
