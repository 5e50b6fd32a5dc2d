using System.Diagnostics;
using System.Text;
using System.Text.Json.Nodes;

namespace VaultGrid.Operations.Tests.Sites;

/// <summary><c>vaultgrid grid up --sites</c>, as a process with processes below it.</summary>
[Slow]
public sealed class SitesUpTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("vg-up-").FullName;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Sites_that_were_left_go_on_with_their_own_administrators_and_their_addresses()
    {
        var first = await UpAsync("--sites", "2", "--port", "0");
        var pins = await File.ReadAllTextAsync((string)first["VAULTGRID_PINS"]!, Token);
        var clusters = JsonNode.Parse(pins)!["clusters"]!.AsArray();
        Assert.Equal(2, clusters.Select(cluster => (string?)cluster!["admins"]!["hash"]).Distinct().Count());
        Assert.All(clusters, cluster => Assert.Single(cluster!["devices"]!.AsArray()));
        Assert.Equal(2, ((string)first["VAULTGRID_GRID"]!).Split(',').Distinct().Count());

        Assert.Equal(first.ToJsonString(), (await UpAsync()).ToJsonString());
        Assert.Equal(pins, await File.ReadAllTextAsync((string)first["VAULTGRID_PINS"]!, Token));

        var more = new LocalSitesOptions { Sites = 3, Directory = _directory };
        var refused = await Assert.ThrowsAsync<LocalGridException>(() => LocalSites.PrepareAsync(more, TimeProvider.System));
        Assert.Contains("made with --sites 2, not with --sites 3", refused.Message, StringComparison.Ordinal);
    }

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    // Brings the sites up, stops them, and gives the variables that the command printed.
    private async Task<JsonNode> UpAsync(params string[] options)
    {
        string[] arguments = ["grid", "up", "--directory", _directory, "--json", .. options];
        using var up = Process.Start(
            new ProcessStartInfo(LocalProgram.Find(LocalProgram.Cli), arguments) { RedirectStandardOutput = true }
        )!;
        var text = new StringBuilder();
        while (await up.StandardOutput.ReadLineAsync(Token) is { } line)
        {
            text.AppendLine(line);
            if (line == "}")
                _ = await Command.RunAsync("kill", [$"{up.Id}"]);
        }

        await up.WaitForExitAsync(Token);
        Assert.Equal(0, up.ExitCode);
        return JsonNode.Parse(text.ToString())!["environment"]!;
    }
}
