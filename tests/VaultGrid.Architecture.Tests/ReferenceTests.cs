namespace VaultGrid.Architecture.Tests;

/// <summary>Who may reference whom (src/README.md): arrows point downwards, and no silo-side process can hold a share.</summary>
public sealed class ReferenceTests
{
    /// <summary>For every project, all that it may reference directly. Adding a line here is a decision about the trust boundary.</summary>
    private static readonly Dictionary<string, string[]> Allowed = new(StringComparer.Ordinal)
    {
        ["VaultGrid.Crypto"] = [],
        ["VaultGrid.Model"] = ["VaultGrid.Crypto"],
        ["VaultGrid.Chain"] = ["VaultGrid.Model"],
        ["VaultGrid.Enclave.Contracts"] = ["VaultGrid.Model"],
        ["VaultGrid.Enclave"] = ["VaultGrid.Enclave.Contracts", "VaultGrid.Protocols"],
        ["VaultGrid.Boot"] = [],
        ["VaultGrid.Protocols"] = ["VaultGrid.Crypto"],
        ["VaultGrid.Tunnels"] = ["VaultGrid.Model"], // apart from Protocols, since platforms end the outer tunnel and must reach no share
        ["VaultGrid.Node"] = ["VaultGrid.Enclave", "VaultGrid.Tunnels"],
        ["VaultGrid.Platform"] = ["VaultGrid.Tunnels", "VaultGrid.Chain", "VaultGrid.Telemetry"],
        ["VaultGrid.Client.Device"] = ["VaultGrid.Tunnels", "VaultGrid.Protocols", "VaultGrid.Client"], // for the key handle
        ["VaultGrid.Device"] = ["VaultGrid.Cli", "VaultGrid.Node"],
        ["VaultGrid.Ceremony"] = ["VaultGrid.Model"],
        ["VaultGrid.Dealer"] = ["VaultGrid.Ceremony", "VaultGrid.Protocols", "VaultGrid.Enclave.Contracts"],
        ["VaultGrid.Grains.Contracts"] = ["VaultGrid.Model"],
        ["VaultGrid.Grains"] = ["VaultGrid.Chain", "VaultGrid.Grains.Contracts", "VaultGrid.Enclave.Contracts"],
        ["VaultGrid.Client"] = ["VaultGrid.Model"],
        ["VaultGrid.Client.Generator"] = [], // it runs in the compiler
        // The user's half of shared keys: it checks what enclaves sign and prove, and combines evaluations that are sealed to the user. No
        // silo or relay reaches it.
        ["VaultGrid.Client.Secrets"] = ["VaultGrid.Client", "VaultGrid.Enclave.Contracts", "VaultGrid.Protocols"],
        ["VaultGrid.Client.Chains"] = ["VaultGrid.Client", "VaultGrid.Chain"], // apart, so that the SDK itself needs no NBitcoin
        ["VaultGrid.Client.Hosting"] = ["VaultGrid.Client"],
        ["VaultGrid.Client.Testing"] = ["VaultGrid.Client", "VaultGrid.Client.Hosting"],
        ["VaultGrid.Client.Grains"] =
        [
            "VaultGrid.Client",
            "VaultGrid.Client.Hosting",
            "VaultGrid.Grains.Contracts",
            "VaultGrid.Enclave.Contracts",
        ],
        ["VaultGrid.Dpk"] = ["VaultGrid.Chain", "VaultGrid.Client"],
        ["VaultGrid.Telemetry"] = [],
        ["VaultGrid.Channels"] = ["VaultGrid.Client"],
        ["VaultGrid.Agent"] = ["VaultGrid.Chain", "VaultGrid.Client", "VaultGrid.Client.Secrets", "VaultGrid.Pkcs11.Contracts"],
        ["VaultGrid.Pkcs11.Contracts"] = [],
        ["VaultGrid.Pkcs11"] = ["VaultGrid.Pkcs11.Contracts"], // it runs inside other people's programs
        ["VaultGrid.WebConsole"] = ["VaultGrid.Client"],
        ["VaultGrid.Relay"] =
        [
            "VaultGrid.WebConsole",
            "VaultGrid.Platform",
            "VaultGrid.Telemetry",
            "VaultGrid.Channels",
            "VaultGrid.Client",
            "VaultGrid.Client.Grains",
            "VaultGrid.Grains.Contracts",
        ],
        ["VaultGrid.Silo"] =
        [
            "VaultGrid.Telemetry",
            "VaultGrid.Grains",
            "VaultGrid.Relay",
            "VaultGrid.Client.Grains",
            "VaultGrid.Enclave.Contracts",
        ],
        ["VaultGrid.LocalGrid"] = ["VaultGrid.Chain", "VaultGrid.Ceremony", "VaultGrid.Client", "VaultGrid.Client.Secrets"],
        ["VaultGrid.Cli"] =
        [
            "VaultGrid.WebConsole",
            "VaultGrid.Agent",
            "VaultGrid.Telemetry",
            "VaultGrid.Dpk",
            "VaultGrid.Client.Device",
            "VaultGrid.Ceremony",
            "VaultGrid.Dealer",
            "VaultGrid.Channels",
            "VaultGrid.Client",
            "VaultGrid.LocalGrid",
            "VaultGrid.Client.Secrets",
        ],
    };

    public static TheoryData<string> Projects => [.. ProjectReferences.Direct.Keys.Order()];

    [Theory, MemberData(nameof(Projects))]
    public void A_project_references_only_what_it_may(string project)
    {
        Assert.True(Allowed.ContainsKey(project), $"{project} is new: say in this test what it may reference");
        var beyond = ProjectReferences.Direct[project].Except(Allowed[project]);
        Assert.Empty(beyond);
    }

    [Theory]
    [InlineData("VaultGrid.Grains")]
    [InlineData("VaultGrid.Grains.Contracts")]
    [InlineData("VaultGrid.Relay")]
    [InlineData("VaultGrid.Silo")]
    public void The_silo_side_reaches_neither_enclave_nor_protocols(string project)
    {
        var reached = ProjectReferences.Reachable(project);
        Assert.DoesNotContain("VaultGrid.Enclave", reached);
        Assert.DoesNotContain("VaultGrid.Protocols", reached);
        Assert.DoesNotContain("VaultGrid.Ceremony", reached);
    }

    [Fact]
    public void The_enclave_reaches_no_engine_and_no_web_server()
    {
        var reached = ProjectReferences.Reachable("VaultGrid.Enclave");
        Assert.DoesNotContain("VaultGrid.Grains", reached);
        Assert.DoesNotContain("VaultGrid.Relay", reached);
        Assert.DoesNotContain("VaultGrid.Client", reached);

        var binaries = Path.GetDirectoryName(typeof(ReferenceTests).Assembly.Location)!;
        var enclave = Path.Combine(
            binaries,
            "..",
            "..",
            "VaultGrid.Enclave",
            Path.GetFileName(binaries),
            "vaultgrid-enclave.runtimeconfig.json"
        );
        Assert.DoesNotContain("Microsoft.AspNetCore.App", File.ReadAllText(enclave), StringComparison.Ordinal);
    }

    [Fact]
    public void Only_what_calls_native_libraries_may_use_unsafe_code()
    {
        var unsafeProjects = Directory
            .GetFiles(Repository.PathOf("src"), "*.csproj", SearchOption.AllDirectories)
            .Where(path => File.ReadAllText(path).Contains("<AllowUnsafeBlocks>true", StringComparison.Ordinal))
            .Select(path => Path.GetFileNameWithoutExtension(path)!)
            .Order();
        Assert.Equal(["VaultGrid.Boot", "VaultGrid.Crypto", "VaultGrid.Enclave", "VaultGrid.Pkcs11"], unsafeProjects);
    }
}
