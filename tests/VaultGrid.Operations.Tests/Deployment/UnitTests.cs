namespace VaultGrid.Operations.Tests.Deployment;

/// <summary>The units of silo-config/systemd, as systemd itself judges them.</summary>
public sealed class UnitTests : IDisposable
{
    // Tenths: what `systemd-analyze security` calls safe is below 2, and .NET's compiler costs a few tenths.
    private const string MostExposed = "10",
        MostExposedOfOthers = "20";

    // An isolated node's switch confines its parts with namespaces, which systemd counts against it.
    private const string MostExposedWithNamespaces = "25";

    private readonly string _folder = Directory.CreateTempSubdirectory("vg-units-").FullName;

    public UnitTests()
    {
        foreach (var file in Directory.GetFiles(Repository.PathOf("silo-config", "systemd"), "*.service"))
        {
            var instance = file.EndsWith("agent@.service", StringComparison.Ordinal) ? "@www-data." : "@1-2.";
            File.Copy(file, Path.Combine(_folder, Path.GetFileName(file).Replace("@.", instance, StringComparison.Ordinal)));
        }
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData("vaultgrid-enclave@1-2.service", MostExposed)]
    [InlineData("vaultgrid-silo.service", MostExposedOfOthers)]
    [InlineData("vaultgrid-relay.service", MostExposedOfOthers)]
    [InlineData("vaultgrid-agent@www-data.service", MostExposedOfOthers)]
    [InlineData("vaultgrid-approver.service", MostExposedOfOthers)]
    [InlineData("vaultgrid-screener.service", MostExposedOfOthers)]
    [InlineData("vaultgrid-platform.service", MostExposedOfOthers)]
    [InlineData("vaultgrid-dpk-manager.service", MostExposedOfOthers)]
    [InlineData("vaultgrid-node-watcher@1-2.service", MostExposedOfOthers)]
    [InlineData("vaultgrid-node@1-2.service", MostExposedWithNamespaces)]
    public async Task Systemd_understands_each_setting_and_calls_it_safe(string unit, string threshold)
    {
        if (!Tool.Has("systemd-analyze"))
            Assert.Skip("systemd-analyze is not installed (package systemd)");
        var (_, _, error) = await Command.RunAsync("systemd-analyze", ["verify", "--man=no", $"./{unit}"], _folder);
        var complaints = error
            .Split('\n')
            .Where(line => line.Contains(unit, StringComparison.Ordinal) && !line.Contains("is not executable", StringComparison.Ordinal));
        Assert.Empty(complaints);

        var (code, output, _) = await Command.RunAsync(
            "systemd-analyze",
            ["security", "--offline=true", $"--threshold={threshold}", $"./{unit}"],
            _folder
        );
        Assert.True(code == 0, output);
    }

    [Fact]
    public async Task Drop_in_for_a_TEE_is_understood_and_keeps_the_unit_safe()
    {
        const string Unit = "vaultgrid-enclave@1-2.service";
        var dropIn = await File.ReadAllTextAsync(Repository.PathOf("silo-config", "systemd", "tee.conf"));

        // In the unit's own file, since complaints are found by its name.
        await File.AppendAllTextAsync(Path.Combine(_folder, Unit), dropIn);
        await Systemd_understands_each_setting_and_calls_it_safe(Unit, MostExposed);
    }

    // `make systemd` starts the units; this keeps an ordinary run from undoing what that found.
    [Theory]
    [InlineData("vaultgrid-silo.service")]
    [InlineData("vaultgrid-relay.service")]
    [InlineData("vaultgrid-agent@www-data.service")]
    [InlineData("vaultgrid-approver.service")]
    [InlineData("vaultgrid-screener.service")]
    [InlineData("vaultgrid-platform.service")]
    [InlineData("vaultgrid-dpk-manager.service")]
    [InlineData("vaultgrid-node-watcher@1-2.service")]
    [InlineData("vaultgrid-node@1-2.service")]
    public void A_servers_filter_ends_by_allowing_what_the_runtime_needs(string unit) =>
        Assert.Equal(
            "SystemCallFilter=sched_setaffinity",
            File.ReadLines(Path.Combine(_folder, unit)).Last(line => line.StartsWith("SystemCallFilter=", StringComparison.Ordinal))
        );

    [Fact]
    public void The_enclaves_unit_forbids_what_its_own_sandbox_forbids()
    {
        var unit = File.ReadAllLines(Path.Combine(_folder, "vaultgrid-enclave@1-2.service"));
        string[] wanted =
        [
            "NoNewPrivileges=yes",
            "PrivateNetwork=yes",
            "RestrictAddressFamilies=AF_UNIX",
            "ProtectSystem=strict",
            "ProtectHome=yes",
            "CapabilityBoundingSet=",
            "RestrictNamespaces=yes",
            "LimitCORE=0",
            "SystemCallArchitectures=native",
            "StateDirectoryMode=0700",
        ];
        Assert.All(wanted, setting => Assert.Contains(setting, unit));
        Assert.DoesNotContain(unit, line =>
            line.StartsWith("Environment=", StringComparison.Ordinal) || line.StartsWith("ReadWritePaths=", StringComparison.Ordinal)
        );
    }
}
