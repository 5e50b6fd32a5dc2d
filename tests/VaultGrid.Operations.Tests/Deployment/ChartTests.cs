using System.Globalization;
using System.Text.Json.Nodes;
using static VaultGrid.Operations.Tests.Deployment.ManifestParts;

namespace VaultGrid.Operations.Tests.Deployment;

/// <summary>What the chart makes of values other than its defaults.</summary>
public sealed class ChartTests
{
    private const string Pkcs11 = "enclave.adapter=pkcs11,enclave.pkcs11.module=/usr/lib/hsm.so,enclave.pkcs11.token=vault";
    private const string Endpoint = "enclave.pkcs11.endpoints[0].cidr=10.0.8.0/28,enclave.pkcs11.endpoints[0].port=1792";
    private const string Tpm = @"nodes.1/2.enclave.adapter=tpm,nodes.1/2.nodeSelector.kubernetes\.io/hostname=b";

    private const string North =
        "sites[0].name=north,sites[0].clusters={1},sites[0].address=https://north.example:8444,"
        + "sites[0].relays={vaultgrid://relay/north},sites[0].cidrs={192.0.2.0/28}";

    [Theory]
    [InlineData("images.registry=", "images.registry is empty")]
    [InlineData("images.registry=vaultgrid", "names no host")]
    [InlineData("images.tag=latest", "tag")]
    [InlineData("images.tag=latest #", "tag")]
    [InlineData("images.registry=registry.example/other #", "registry")]
    [InlineData("images.registry=https://registry.example/vaultgrid", "registry")]
    [InlineData("images.registry=registry.example/vaultgrid/", "registry")]
    [InlineData("enclave.software.formerSecret=unguarded", "formerSecret")]
    [InlineData("enclave.seccompProfile=a: b", "seccompProfile")]
    [InlineData("enclave.auditLimit=7", "auditLimit")]
    [InlineData("images.pullPolicy=Always", "pullPolicy")]
    [InlineData("relay.replica=2", "replica")]
    [InlineData("enclave.extraArgs={--unsafe-no-sandbox}", "extraArgs")]
    [InlineData("database.maxConnections=53", "9 silos and 3 relays need at least 54")]
    [InlineData("nodes.4/1.nodeSelector.a=b", "nodes has '4/1'")]
    [InlineData("firstCluster=2,nodes.1/1.nodeSelector.a=b", "nodes has '1/1'")]
    [InlineData(North, "site 'north' has cluster 1")]
    [InlineData("enclave.adapter=pkcs11", "set enclave.pkcs11.module")]
    [InlineData($"{Pkcs11},{Endpoint}", "set enclave.seccompProfile")]
    [InlineData("enclave.adapter=tpm", "opens on one host only")]
    [InlineData(Tpm, "set enclave.tpm.resource")]
    [InlineData("relay.route.parentRefs[0].name=edge", "relay.route.hostnames is empty")]
    [InlineData("exchange.enabled=true", "exchange.settings.Exchange.Accounts is empty")]
    [InlineData("platform.enabled=true,platform.name=north", "platform.address is empty")]
    public async Task Unsafe_or_incomplete_values_are_refused(string values, string says)
    {
        var (code, _, error) = await Manifests.HelmAsync(values);
        Assert.NotEqual(0, code);
        Assert.Contains(says, error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_pools_of_all_silos_and_relays_fit_a_default_PostgreSQL()
    {
        var objects = await Manifests.OfAsync(Manifests.Chart);
        var connections = objects
            .Servers()
            .Sum(server =>
            {
                var settings = objects.Settings(server);
                var connection = (string)(settings["Storage"] ?? settings["Relay"]!["Membership"])!["Connection"]!;
                return (int)server["spec"]!["replicas"]!
                    * int.Parse(connection.Split("Maximum Pool Size=")[1], CultureInfo.InvariantCulture);
            });
        Assert.InRange(connections, 54, 90);
    }

    [Theory]
    [InlineData("silo.settings.Grains.CheckEvery=00:00:09", "StatefulSet", 9)]
    [InlineData("relay.settings.Relay.AuthorityRefresh=00:00:09", "Deployment", 1)]
    public async Task A_changed_setting_restarts_only_what_uses_it(string value, string kind, int count)
    {
        var (before, after) = ((await Manifests.OfAsync(Manifests.Chart)).Servers(), (await Manifests.ChartAsync(value)).Servers());
        Assert.Equal(
            Enumerable.Repeat(kind, count),
            after.Where(server => !before.Any(old => JsonNode.DeepEquals(old, server))).Select(Kind)
        );
    }

    [Fact]
    public async Task Silos_of_a_site_call_the_other_sites_and_serve_nobody()
    {
        var objects = await Manifests.ChartAsync("firstCluster=4,clusters=1,nodesPerCluster=1", North);
        var node = Assert.Single(objects.OfKind("StatefulSet"));
        var (pod, relay) = (Pods(node).Single(), objects.Settings(node)["Relay"]!);

        Assert.Contains("VaultGrid:Enclaves:0:Node=4/1", Arguments(Container(pod, "silo")));
        Assert.DoesNotContain(objects, item => item.ToJsonString().Contains("vaultgrid-cluster-1", StringComparison.Ordinal));
        Assert.True((bool)relay["CallsOnly"]!);
        Assert.Equal(
            """[{"Address":"https://north.example:8444","Clusters":[1],"Name":"north","Relays":["vaultgrid://relay/north"]}]""",
            relay["Remotes"]!.ToJsonString()
        );
        Assert.Contains("site-tls", Secrets(pod));
        Assert.Equal("silo", (string?)Assert.Single(Containers(pod), container => Mounts(container).Contains("tls"))["name"]);

        var egress = objects.OfKind("NetworkPolicy").Single(policy => Name(policy) == "silos")["spec"]!["egress"]!.AsArray();
        var outward = Assert.Single(egress, rule => rule!["to"]![0]!["ipBlock"] is not null)!;
        Assert.Equal(("192.0.2.0/28", 8444), ((string?)outward["to"]![0]!["ipBlock"]!["cidr"], (int)outward["ports"]![0]!["port"]!));
    }

    [Fact]
    public async Task One_node_has_a_TPM_and_the_others_a_network_HSM()
    {
        var objects = await Manifests.ChartAsync(
            "clusters=1,enclave.seccompProfile=hsm.json,enclave.tpm.resource=example.org/tpm,enclave.tpm.group=106",
            Pkcs11,
            Endpoint,
            Tpm
        );
        var pods = objects.OfKind("StatefulSet").ToDictionary(node => Name(node)!, node => Pods(node).Single());

        var (withHsm, withTpm) = (Container(pods["node-1"], "enclave"), Container(pods["node-2"], "enclave"));
        Assert.Subset(
            Arguments(withHsm).ToHashSet(),
            new HashSet<string> { "pkcs11", "/usr/lib/hsm.so", "--pkcs11-pin-file", "--pkcs11-network" }
        );
        Assert.Equal(
            ["hsm-1", "hsm-3"],
            objects.OfKind("NetworkPolicy").Select(Name).Where(name => name!.StartsWith("hsm", StringComparison.Ordinal))
        );
        Assert.Null(Container(pods["node-3"], "enclave")["resources"]!["limits"]!["example.org/tpm"]);

        Assert.Contains("device:/dev/tpmrm0", Arguments(withTpm));
        Assert.Equal(1, (int)withTpm["resources"]!["limits"]!["example.org/tpm"]!);
        Assert.Equal(106, (int)pods["node-2"]["securityContext"]!["supplementalGroups"]![0]!);
        Assert.Equal("b", (string?)pods["node-2"]["nodeSelector"]!["kubernetes.io/hostname"]);
        Assert.Equal(["database", "webhook-key"], Secrets(pods["node-2"]));
    }

    [Fact]
    public async Task Monitoring_a_route_and_a_digest_are_there_when_asked_for()
    {
        var digest = $"sha256:{new string('a', 64)}";
        var objects = await Manifests.ChartAsync(
            "monitoring.enabled=true,relay.route.parentRefs[0].name=edge,relay.route.hostnames={vault.example.org}",
            $"images.digests.enclave={digest}"
        );

        var monitor = Assert.Single(objects.OfKind("PodMonitor"))["spec"]!;
        Assert.Equal(
            objects.Servers().Select(Namespace).Distinct().Order(),
            monitor["namespaceSelector"]!["matchNames"]!.AsArray().Select(name => (string?)name).Order()
        );
        var job = (string?)monitor["podMetricsEndpoints"]![0]!["relabelings"]![0]!["replacement"];
        var rules = Assert.Single(objects.OfKind("PrometheusRule"))["spec"]!["groups"]![0]!["rules"]!.AsArray();
        Assert.Contains(rules, rule => (string?)rule!["expr"] == $"up{{job=\"{job}\"}} == 0");

        Assert.Equal("relay", (string?)Assert.Single(objects.OfKind("TLSRoute"))["spec"]!["rules"]![0]!["backendRefs"]![0]!["name"]);
        Assert.All(objects.OfKind("StatefulSet").SelectMany(Pods), pod =>
            Assert.EndsWith($"@{digest}", (string?)Container(pod, "enclave")["image"], StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task A_backend_has_an_agent_beside_it_that_sweeps_and_keeps_the_key_to_itself()
    {
        var all = await Manifests.ChartAsync(
            "backend.enabled=true,backend.sweeps.shop.gasAccount=gas",
            "backend.containers[0].name=shop,backend.containers[0].image=shop:1"
        );
        var objects = all.Where(item => Namespace(item) == "vaultgrid-backend").ToList();

        var pod = Pods(Assert.Single(objects.OfKind("Deployment"))).Single();
        Assert.Contains("shop=/etc/agent-sweeps/shop", Container(pod, "agent")["args"]!.AsArray().GetValues<string>());
        Assert.Equal("""{"gasAccount":"gas"}""", (string?)Assert.Single(objects.OfKind("ConfigMap"))["data"]!["shop"]);
        Assert.Null(Container(pod, "shop")["volumeMounts"]);
        Assert.False((bool)Container(pod, "shop")["securityContext"]!["allowPrivilegeEscalation"]!);
    }

    [Fact]
    public async Task The_screener_only_reads_its_lists_and_has_a_state_that_outlives_it()
    {
        const string Values = "screener.enabled=true,screener.keys[0]=1/hot,screener.volume.persistentVolumeClaim.claimName=ofac";
        var objects = (await Manifests.ChartAsync(Values)).Where(item => Namespace(item) == "vaultgrid-screener").ToList();
        var kept = await Manifests.ChartAsync(Values, "part=kept");

        var screener = Container(Pods(Assert.Single(objects.OfKind("Deployment"))).Single(), "screener");
        Assert.Equal(["screener", "1/hot", "--list=/lists/SDN.XML"], screener["args"]!.AsArray().GetValues<string>().Take(3));
        Assert.True((bool)screener["volumeMounts"]!.AsArray().Single(mount => (string?)mount!["name"] == "lists")!["readOnly"]!);
        Assert.Contains(kept.OfKind("PersistentVolumeClaim"), claim => Namespace(claim) == "vaultgrid-screener");
    }

    [Theory]
    [InlineData(false, "--grid=https://relay.vaultgrid-relays.svc"), InlineData(true, "--grains")]
    public async Task The_load_test_is_a_Job_that_runs_once_and_is_no_part_of_a_release(bool grains, string way)
    {
        var values = $"loadTest.args[0]=--from=hot,loadTest.grains={(grains ? "true" : "false")}";
        var job = Assert.Single((await Manifests.ChartAsync(values, "part=load-test")).OfKind("Job"));

        var pod = Pods(job).Single();
        Assert.Equal((0, "Never"), ((int)job["spec"]!["backoffLimit"]!, (string?)pod["restartPolicy"]));
        Assert.Equal([way, "--from=hot"], Container(pod, "load-test")["args"]!.AsArray().GetValues<string>().TakeLast(2));
        Assert.Equal(grains, Secrets(pod).Contains("database"));
        Assert.DoesNotContain(await Manifests.ChartAsync(values), item => Namespace(item) == Namespace(job));
    }

    [Fact]
    public async Task A_grain_client_reaches_the_gateways_alone_and_is_named_by_namespace_and_labels()
    {
        const string Values = "networkPolicy.grainClients[0].namespace=ledger,networkPolicy.grainClients[0].podLabels.app=payer";
        var policies = (await Manifests.ChartAsync(Values)).OfKind("NetworkPolicy").Where(policy => Name(policy) == "silos").ToList();

        Assert.NotEmpty(policies);
        Assert.All(
            policies.Select(policy =>
                policy["spec"]!["ingress"]!.AsArray().Single(rule => rule!.ToJsonString().Contains("ledger", StringComparison.Ordinal))!
            ),
            rule =>
            {
                Assert.Equal("payer", (string?)Assert.Single(rule["from"]!.AsArray())!["podSelector"]!["matchLabels"]!["app"]);
                Assert.Equal(30000, (int)Assert.Single(rule["ports"]!.AsArray())!["port"]!);
            }
        );
    }

    [Fact]
    public async Task The_sample_exchange_has_a_ledger_that_outlives_it_and_reaches_only_relays()
    {
        const string Values = "exchange.enabled=true,exchange.settings.Exchange.Accounts.ethereum.GasAccount=gas";
        var objects = (await Manifests.ChartAsync(Values)).Where(item => Namespace(item) == "vaultgrid-exchange").ToList();
        var kept = await Manifests.ChartAsync(Values, "part=kept");

        var pod = Pods(Assert.Single(objects.OfKind("Deployment"))).Single();
        Assert.Equal(["exchange"], Secrets(pod));
        Assert.True((bool)Container(pod, "exchange")["securityContext"]!["readOnlyRootFilesystem"]!);
        Assert.Contains(kept.OfKind("PersistentVolumeClaim"), claim => (Namespace(claim), Name(claim)) == ("vaultgrid-exchange", "ledger"));

        var settings = JsonNode.Parse((string)Assert.Single(objects.OfKind("ConfigMap"))["data"]!["exchange.json"]!)!["Exchange"]!;
        Assert.Equal("gas", (string?)settings["Accounts"]!["ethereum"]!["GasAccount"]);
        Assert.Equal("/run/secrets/exchange/token", (string?)settings["TokenFile"]);

        var policies = objects.OfKind("NetworkPolicy").ToList();
        Assert.Equal(["exchange", "nothing"], policies.Select(Name).Order());
        var ports = policies
            .SelectMany(policy => policy["spec"]!["egress"]?.AsArray() ?? [])
            .Select(rule => (int)rule!["ports"]![0]!["port"]!);
        Assert.Equal([8443, 53], ports);
    }
}
