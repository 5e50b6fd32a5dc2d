using System.Text.Json.Nodes;
using static VaultGrid.Operations.Tests.Deployment.ManifestParts;

namespace VaultGrid.Operations.Tests.Deployment;

/// <summary>The chart and the overlays keep what k8s/README.md says that they enforce.</summary>
public sealed class ManifestTests
{
    public static TheoryData<string> Sources => ["development", "production", Manifests.Chart];

    [Fact]
    public async Task A_member_that_no_schema_knows_and_a_wrong_type_are_found()
    {
        var nodes = await File.ReadAllTextAsync(Path.Combine(Manifests.OverlayPath("development"), "cluster-1", "nodes.yaml"));
        var (_, problems) = await Manifests.CheckAsync(
            nodes
                .Replace("runAsNonRoot:", "runAsNotRoot:", StringComparison.Ordinal)
                .Replace("replicas: 1", "replicas: one", StringComparison.Ordinal)
        );
        Assert.Contains("runAsNotRoot is no member of V1PodSecurityContext", problems, StringComparison.Ordinal);
        Assert.Contains("replicas must be integer", problems, StringComparison.Ordinal);
    }

    [Theory, MemberData(nameof(Sources))]
    public async Task Uninstalling_deletes_nothing_that_holds_a_key(string source)
    {
        var (objects, kept) = (await Manifests.OfAsync(source), await Manifests.KeptAsync(source));
        Assert.DoesNotContain(objects, item => Kind(item) is "Namespace" or "PersistentVolumeClaim" or "Secret");
        Assert.Equal(objects.Select(Namespace).OfType<string>().Distinct().Order(), kept.OfKind("Namespace").Select(Name).Order());
        Assert.Equal(
            objects
                .OfKind("StatefulSet")
                .Select(node => (Namespace(node), (string?)Pods(node).Single()["volumes"]![0]!["persistentVolumeClaim"]!["claimName"]))
                .Order(),
            kept.OfKind("PersistentVolumeClaim").Select(claim => (Namespace(claim), Name(claim))).Order()
        );
    }

    [Theory, MemberData(nameof(Sources))]
    public async Task Deleting_what_is_kept_leaves_the_guard_that_refuses_it(string source)
    {
        Assert.DoesNotContain(await Manifests.KeptAsync(source), item => Kind(item) is not ("Namespace" or "PersistentVolumeClaim"));
        var (guard, problems) = await Manifests.CheckAsync(await File.ReadAllTextAsync(Repository.PathOf("k8s", "guard.yaml")));
        Assert.Equal("", problems);
        Assert.Equal("vaultgrid-keys", Name(Assert.Single(guard.OfKind("ValidatingAdmissionPolicyBinding"))));
    }

    [Theory, MemberData(nameof(Sources))]
    public async Task A_host_gets_only_the_sealing_key_and_the_store_of_its_node(string source)
    {
        // The overlays also name the Secret of 0.2.0, which an upgrade ends by deleting.
        string[] former = source == Manifests.Chart ? [] : ["sealing-keys"];
        Assert.All((await Manifests.OfAsync(source)).OfKind("StatefulSet"), node =>
        {
            var (pod, number) = (Pods(node).Single(), (string?)node["metadata"]!["labels"]!["vaultgrid.io/node"]);
            Assert.Equal(1, (int)node["spec"]!["replicas"]!);
            Assert.Equal([$"sealing-key-{number}", .. former, "database", "webhook-key"], Secrets(pod));
            Assert.Equal($"store-node-{number}", (string?)pod["volumes"]![0]!["persistentVolumeClaim"]!["claimName"]);
        });
    }

    [Theory, MemberData(nameof(Sources))]
    public async Task No_secret_is_in_a_variable(string source)
    {
        foreach (var container in (await Manifests.OfAsync(source)).SelectMany(Pods).SelectMany(Containers))
        {
            Assert.Null(container["envFrom"]);
            foreach (var variable in container["env"]?.AsArray() ?? [])
            {
                Assert.Null(variable!["value"]);
                Assert.NotNull(variable["valueFrom"]!["fieldRef"]);
            }
        }
    }

    [Theory, MemberData(nameof(Sources))]
    public async Task Settings_are_there_for_each_server_and_hold_no_password(string source)
    {
        var objects = await Manifests.OfAsync(source);
        foreach (var settings in objects.Servers().Select(server => objects.Settings(server).ToJsonString()))
        {
            Assert.Contains("Passfile=/run/secrets/database/pgpass", settings, StringComparison.Ordinal);
            Assert.DoesNotContain("Password=", settings, StringComparison.OrdinalIgnoreCase);
        }
    }

    [Theory, MemberData(nameof(Sources))]
    public async Task No_pod_has_a_privilege_or_a_writable_root_and_only_the_updater_a_token(string source)
    {
        var objects = await Manifests.OfAsync(source);
        Assert.All(objects.OfKind("ServiceAccount"), account => Assert.False((bool)account["automountServiceAccountToken"]!));
        foreach (var pod in objects.SelectMany(Pods))
        {
            var isUpdater = (string?)pod["serviceAccountName"] == "updater";
            Assert.Equal(isUpdater, (bool)pod["automountServiceAccountToken"]!);
            Assert.Equal(isUpdater, !Secrets(pod).Any());
            Assert.True((bool)pod["securityContext"]!["runAsNonRoot"]!);
            Assert.Equal("RuntimeDefault", (string?)pod["securityContext"]!["seccompProfile"]!["type"]);
            Assert.All((string[])["hostNetwork", "hostPID", "hostIPC"], host => Assert.False((bool)pod[host]!));
            Assert.DoesNotContain(pod["volumes"]!.AsArray(), volume => volume!["hostPath"] is not null);
            foreach (var container in Containers(pod))
            {
                var context = container["securityContext"]!;
                Assert.False((bool)context["allowPrivilegeEscalation"]!);
                Assert.True((bool)context["readOnlyRootFilesystem"]!);
                Assert.Equal("ALL", (string?)context["capabilities"]!["drop"]![0]);
                Assert.Null(context["capabilities"]!["add"]);
                Assert.True((int)context["runAsUser"]! > 0);
                Assert.NotNull(container["resources"]!["limits"]!["memory"]);
            }
        }
    }

    [Theory, MemberData(nameof(Sources))]
    public async Task The_updater_can_neither_read_a_Secret_nor_create_or_delete_a_pod(string source)
    {
        var objects = await Manifests.OfAsync(source);
        var rights =
            from role in objects.OfKind("Role")
            from rule in role["rules"]!.AsArray()
            from resource in rule!["resources"]!.AsArray()
            from verb in rule["verbs"]!.AsArray()
            select $"{verb} {resource} {rule["resourceNames"]?[0]}".TrimEnd();
        Assert.Equal(
            [
                "create pods/eviction",
                "delete statefulsets node",
                "get deployments",
                "get pods",
                "list pods",
                "list statefulsets",
                "patch deployments",
                "patch pods",
                "patch statefulsets/scale node",
            ],
            rights.Distinct().Order(StringComparer.Ordinal)
        );
        Assert.Empty(objects.OfKind("ClusterRoleBinding"));
        Assert.Equal("vaultgrid-updater", Name(Assert.Single(objects.OfKind("ValidatingAdmissionPolicyBinding"))));
    }

    [Theory, MemberData(nameof(Sources))]
    public async Task Store_and_sealing_key_are_the_enclaves_and_its_users_alone(string source)
    {
        foreach (var pod in (await Manifests.OfAsync(source)).OfKind("StatefulSet").SelectMany(Pods))
        {
            var (enclave, silo) = (Container(pod, "enclave"), Container(pod, "silo"));
            Assert.Equal(["store", "run", "sealing"], Mounts(enclave));
            Assert.Empty(Mounts(silo).Intersect(["store", "sealing", "sealing-key"]));
            Assert.Null(enclave["env"]);
            var siloUser = (int)silo["securityContext"]!["runAsUser"]!;
            Assert.NotEqual((int)enclave["securityContext"]!["runAsUser"]!, siloUser);
            var arguments = Arguments(enclave);
            Assert.Equal($"{siloUser}", arguments[arguments.IndexOf("--allow-uid") + 1]);
            Assert.DoesNotContain(arguments, argument => argument.StartsWith("--unsafe", StringComparison.Ordinal));
            Assert.Equal(["preflight", .. arguments.Skip(1)], Arguments(Container(pod, "preflight")));
        }
    }

    [Theory, InlineData("production"), InlineData(Manifests.Chart)]
    public async Task In_production_the_enclave_has_a_profile_of_its_own_and_no_other_node_on_its_host(string source)
    {
        var pods = (await Manifests.OfAsync(source)).OfKind("StatefulSet").SelectMany(Pods).ToList();
        Assert.Equal(9, pods.Count);
        Assert.All(pods, pod =>
        {
            Assert.Equal(
                "vaultgrid/enclave.json",
                (string?)Container(pod, "enclave")["securityContext"]!["seccompProfile"]!["localhostProfile"]
            );
            var apart = pod["affinity"]!["podAntiAffinity"]!["requiredDuringSchedulingIgnoredDuringExecution"]!.AsArray();
            Assert.All(apart, term => Assert.Equal("kubernetes.io/hostname", (string?)term!["topologyKey"]));
            Assert.Equal(
                [null, "separate"],
                apart.Select(term => (string?)term!["namespaceSelector"]?["matchLabels"]!["vaultgrid.io/hosts"])
            );
        });
        Assert.Equal(
            3,
            (await Manifests.KeptAsync(source))
                .OfKind("Namespace")
                .Count(item => (string?)item["metadata"]!["labels"]!["vaultgrid.io/hosts"] == "separate")
        );
    }

    [Theory, MemberData(nameof(Sources))]
    public async Task Images_are_pinned_and_never_asked_of_a_public_registry(string source) =>
        Assert.All((await Manifests.OfAsync(source)).SelectMany(Pods).SelectMany(Containers), container =>
        {
            var image = (string)container["image"]!;
            Assert.Matches(@":\d+\.\d+\.\d+$", image);
            Assert.Equal(
                image.StartsWith("registry.example/", StringComparison.Ordinal) ? "IfNotPresent" : "Never",
                (string?)container["imagePullPolicy"]
            );
        });

    [Theory, MemberData(nameof(Sources))]
    public async Task Every_server_has_probes_and_a_budget_that_lets_exactly_one_pod_go(string source)
    {
        var objects = await Manifests.OfAsync(source);
        foreach (var server in objects.Servers())
        {
            Assert.All(Pods(server).Single()["containers"]!.AsArray(), container =>
            {
                Assert.NotNull(container!["startupProbe"]);
                Assert.NotNull(container["livenessProbe"]);
            });
            var budget = objects.OfKind("PodDisruptionBudget").Single(item => Namespace(item) == Namespace(server))["spec"]!;
            var (label, value) = Assert.Single(budget["selector"]!["matchLabels"]!.AsObject());
            Assert.True(JsonNode.DeepEquals(value, server["spec"]!["selector"]!["matchLabels"]![label]));
            Assert.Equal(
                Kind(server) == "StatefulSet" ? (2, null) : (null, 1),
                ((int?)budget["minAvailable"], (int?)budget["maxUnavailable"])
            );
        }
    }

    [Theory, MemberData(nameof(Sources))]
    public async Task No_server_is_replaced_before_the_updater_says_so(string source) =>
        Assert.All((await Manifests.OfAsync(source)).Servers(), server =>
            Assert.True((string?)server["spec"]!["updateStrategy"]?["type"] == "OnDelete" || (bool?)server["spec"]!["paused"] == true)
        );
}
