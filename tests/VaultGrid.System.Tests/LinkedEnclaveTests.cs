using System.Diagnostics;
using System.Runtime.Versioning;
using System.Security.Cryptography;
using System.Text.Json.Nodes;
using VaultGrid.Boot;
using VaultGrid.LocalGrid;
using VaultGrid.Model;

namespace VaultGrid.System.Tests;

/// <summary>An enclave that its silo reaches over TCP, as one in a machine of its own is reached.</summary>
[SupportedOSPlatform("linux")]
public sealed class LinkedEnclaveTests
{
    [Fact]
    public async Task A_node_that_is_moved_from_its_socket_to_a_port_signs_on()
    {
        await using var grid = await LocalVaultGrid.BringUpAsync(new LocalGridOptions { Nodes = 1 }, null, TimeProvider.System, default);
        var node = grid.Nodes[0];
        var key = await grid.CreateKeyAsync(node.Id.Cluster, grid.DefaultPolicy(KeyId.Parse("treasury")), default);
        await grid.Silo.DisposeAsync();
        await node.Process.DisposeAsync();

        var (home, address) = (Path.GetDirectoryName(node.Store)!, $"127.0.0.1:{FreePort.Take()}");
        await File.WriteAllBytesAsync($"{home}/link.key", RandomNumberGenerator.GetBytes(32));
        File.SetUnixFileMode($"{home}/link.key", UnixFileMode.UserRead);
        var settings = JsonNode.Parse(await File.ReadAllTextAsync(grid.SiloFile))!;
        settings["VaultGrid"]!["Enclaves"]![0] = new JsonObject
        {
            ["Node"] = "1/1",
            ["Address"] = address,
            ["LinkKeyFile"] = $"{home}/link.key",
        };
        await File.WriteAllTextAsync(grid.SiloFile, settings.ToJsonString());

        string[] arguments =
        [
            "run",
            "--store",
            "store",
            "--sealing-key-file",
            "sealing.key",
            "--listen",
            address,
            "--link-key-file",
            "link.key",
        ];
        var start = new ProcessStartInfo(LocalProgram.Find(LocalProgram.Enclave), arguments)
        {
            WorkingDirectory = home,
            RedirectStandardOutput = true,
        };
        using var enclave = Process.Start(start)!;
        try
        {
            Assert.Equal("ready", await enclave.StandardOutput.ReadLineAsync());
            await grid.StartSiloAsync(grid.Silo, default);
            await GridSigning.SignAsync(grid, key);
        }
        finally
        {
            enclave.Kill();
            await enclave.WaitForExitAsync();
        }
    }

    [Fact]
    public void The_image_reads_its_settings_as_people_write_them()
    {
        var settings = NodeSettings.Of("# node 1/2\r\naddress = 192.168.7.5/26\r\n\r\ngateway=192.168.7.1 # the host\r\nport=9000");
        Assert.Equal("192.168.7.5 26 192.168.7.1 9000", $"{settings.Address} {settings.PrefixLength} {settings.Gateway} {settings.Port}");
    }

    [Theory]
    [InlineData("options=--unsafe-no-sandbox")]
    [InlineData("port=7443 --unsafe-no-sandbox")]
    [InlineData("port=443")]
    [InlineData("address=10.0.0.5")]
    [InlineData("address=10.5/24")]
    [InlineData("address=10.0.0.5/33")]
    [InlineData("gateway=::1")]
    public void The_host_can_set_nothing_in_the_image_but_its_place_on_the_network(string line) =>
        Assert.StartsWith("line 2 ", Assert.Throws<FormatException>(() => NodeSettings.Of($"\n{line}")).Message, StringComparison.Ordinal);
}
