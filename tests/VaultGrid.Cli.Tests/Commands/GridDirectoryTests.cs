using System.Net;
using System.Net.Sockets;
using VaultGrid.Cli.Grids;
using VaultGrid.LocalGrid;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Commands;

/// <summary>What a start that fails leaves in a directory, and what it says; no process is needed for it.</summary>
public sealed class GridDirectoryTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("vg-up-").FullName;

    private string Grid => Path.Combine(_directory, "grid");

    [Fact]
    public void A_start_on_a_port_that_is_taken_names_it_and_leaves_no_directory()
    {
        using var taken = new TcpListener(IPAddress.Loopback, 0);
        taken.Start();
        var port = ((IPEndPoint)taken.LocalEndpoint).Port;

        Assert.Contains($"port {port}", Refused(new LocalGridOptions { Directory = Grid, Port = port }), StringComparison.Ordinal);
        Assert.False(Path.Exists(Grid));

        Directory.CreateDirectory(Grid);
        Assert.Contains($"port {port}", Refused(new LocalGridOptions { Directory = Grid, MetricsPort = port }), StringComparison.Ordinal);
        Assert.Empty(Directory.EnumerateFileSystemEntries(Grid));
    }

    [Fact]
    public void A_directory_with_other_things_in_it_is_left_as_it_was()
    {
        var note = Path.Combine(_directory, "note.txt");
        File.WriteAllText(note, "mine");

        Assert.Contains("no grid", Refused(new LocalGridOptions { Directory = _directory }), StringComparison.Ordinal);
        Assert.Equal([note], Directory.EnumerateFileSystemEntries(_directory));
    }

    [Fact]
    public async Task What_was_begun_and_never_finished_is_gone_and_another_start_is_refused_meanwhile()
    {
        await using (LocalVaultGrid.Prepare(new LocalGridOptions { Directory = Grid, Nodes = 1 }, TimeProvider.System))
        {
            Assert.True(File.Exists(Path.Combine(Grid, "ceremony", "admins.json")));
            Assert.Null(LeftGrid.Find(Grid));
            Assert.Contains("another process", Refused(new LocalGridOptions { Directory = Grid, Nodes = 1 }), StringComparison.Ordinal);
        }

        Assert.False(Path.Exists(Grid));
    }

    [Fact]
    public async Task A_grid_that_was_left_says_what_it_is_and_contradictions_name_both()
    {
        // As an older version leaves it: without a mark of anything.
        var copy = Path.Combine(_directory, "copy");
        await using (
            LocalVaultGrid.Prepare(
                new LocalGridOptions
                {
                    Directory = Grid,
                    Clusters = 2,
                    Nodes = 2,
                    SmallClusters = 1,
                },
                TimeProvider.System
            )
        )
        {
            Copy(Grid, copy);
            File.Delete(Path.Combine(copy, "unfinished"));
            File.Delete(Path.Combine(copy, "grid.lock"));
        }

        Assert.Equal(
            new LocalGridOptions
            {
                Directory = copy,
                Clusters = 2,
                Nodes = 2,
                SmallClusters = 1,
            },
            LeftGrid.Find(copy)
        );
        var before = Directory.EnumerateFileSystemEntries(copy, "*", SearchOption.AllDirectories).Order().ToList();
        Assert.Contains(
            "--clusters 2, not with --clusters 3",
            Refused(
                new LocalGridOptions
                {
                    Directory = copy,
                    Clusters = 3,
                    Nodes = 2,
                    SmallClusters = 1,
                }
            ),
            StringComparison.Ordinal
        );
        Assert.Equal(
            before,
            Directory
                .EnumerateFileSystemEntries(copy, "*", SearchOption.AllDirectories)
                .Where(path => Path.GetFileName(path) != "grid.lock")
                .Order()
        );
    }

    [Fact]
    public async Task The_printed_commands_write_no_file_that_is_there()
    {
        await using var grid = LocalVaultGrid.Prepare(new LocalGridOptions { Directory = Grid, Nodes = 1 }, TimeProvider.System);
        var (first, again) = (Written(), Written());
        Assert.Equal(["first.json", "admin-1.approval", "admin-2.approval"], first);
        Assert.Equal(first, again);

        File.WriteAllText(Path.Combine(grid.Ceremony.Directory, "admin-2.approval"), "{}");
        Assert.Equal(["first-2.json", "admin-1-2.approval", "admin-2-2.approval"], Written());

        List<string> Written() =>
            [
                .. FirstSignature
                    .Commands(grid.Ceremony, KeyId.Parse("treasury"), KeyCustody.Copied)
                    .Where(line => line.Contains("--out ", StringComparison.Ordinal))
                    .Select(line => line.Split("--out ")[1]),
            ];
    }

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    private static string Refused(LocalGridOptions options) =>
        Assert.Throws<LocalGridException>(() => LocalVaultGrid.Prepare(options, TimeProvider.System)).Message;

    private static void Copy(string from, string to)
    {
        foreach (var directory in Directory.EnumerateDirectories(from, "*", SearchOption.AllDirectories).Prepend(from))
            Directory.CreateDirectory(directory.Replace(from, to, StringComparison.Ordinal));
        foreach (
            var file in Directory
                .EnumerateFiles(from, "*", SearchOption.AllDirectories)
                .Where(file => Path.GetFileName(file) != "grid.lock")
        )
            File.Copy(file, file.Replace(from, to, StringComparison.Ordinal));
    }
}
