using System.Runtime.Versioning;
using VaultGrid.Cli.Running;
using VaultGrid.Cli.UserDevices;

namespace VaultGrid.Cli.Tests.Commands;

/// <summary>The device's program installs itself. Scripts stand in for the single file, which takes minutes to publish.</summary>
[SupportedOSPlatform("linux")]
public sealed class DeviceInstallTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("vg-install-").FullName;
    private readonly Installation _installation;

    public DeviceInstallTests() => _installation = new Installation(Prefix);

    private string Prefix => Path.Combine(_folder, "a prefix");

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task An_upgrade_leaves_the_running_version_in_place_and_removes_older_ones()
    {
        Assert.Equal("installed", (string?)Install("echo 1").Json["state"]);
        var first = new FileInfo(_installation.Link).LinkTarget!;
        Assert.Equal("unchanged", (string?)Install("echo 1").Json["state"]);

        Assert.Equal("replaced", (string?)Install("echo 2").Json["state"]);
        Assert.Equal("2\n", (await Command.RunAsync(_installation.ShortLink, [])).Output);
        Assert.Equal("1\n", (await Command.RunAsync(first, [])).Output);

        Install("echo 3");
        Assert.False(File.Exists(first));
    }

    [Fact]
    public void A_version_that_does_not_start_changes_nothing()
    {
        Install("echo 1");
        var before = (_installation.Current, string.Join(' ', Files()));

        var ended = Assert.Throws<CommandEndedException>(() => Install("exit 1"));

        Assert.EndsWith("doesn't start", ended.Message, StringComparison.Ordinal);
        Assert.Equal(before, (_installation.Current, string.Join(' ', Files())));
    }

    [Fact]
    public void A_damaged_copy_is_mended()
    {
        Install("echo 1");
        File.WriteAllText(_installation.Link, "torn");

        Install("echo 1");

        Assert.EndsWith("echo 1\n", File.ReadAllText(_installation.Link), StringComparison.Ordinal);
    }

    [Fact]
    public void Uninstalling_removes_only_what_was_installed()
    {
        Install("echo 1");
        Install("echo 2");
        var key = Path.Combine(Prefix, "lib", Installation.Name, _installation.Current!, "identity.key");
        File.WriteAllText(key, "in the worst place");

        _installation.Uninstall();

        Assert.Equal([key], Files());
    }

    [Fact]
    public void Other_programs_are_neither_replaced_nor_hidden()
    {
        var whole = Directory.CreateDirectory(Path.Combine(_folder, "usr")).FullName;
        File.WriteAllText(Path.Combine(whole, Installation.ShortName), "the whole command line");
        var report = Install("echo 1", $"{_installation.Bin}/:{whole}");
        Assert.True((bool)report.Json["isOnPath"]!);
        Assert.False(_installation.HasShortLink);

        File.WriteAllText(_installation.ShortLink, "mine");
        Assert.False((bool)Install("echo 2").Json["isOnPath"]!);
        _installation.Uninstall();
        Assert.Equal("mine", File.ReadAllText(_installation.ShortLink));

        File.WriteAllText(_installation.Link, "mine too");
        Assert.Throws<CommandEndedException>(() => Install("echo 3"));
        Assert.Equal("mine too", File.ReadAllText(_installation.Link));
    }

    private Report Install(string script, string path = "")
    {
        var download = Path.Combine(_folder, "download");
        File.WriteAllText(download, $"#!/bin/sh\n{script}\n");
        return DeviceInstallCommand.Install(_installation, download, path);
    }

    private string[] Files() => [.. Directory.GetFiles(Prefix, "*", SearchOption.AllDirectories).Order(StringComparer.Ordinal)];
}
