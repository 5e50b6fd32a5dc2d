using System.Text.Json.Nodes;
using VaultGrid.Cli.Tests.Lying;
using VaultGrid.Client;
using VaultGrid.LocalGrid;

namespace VaultGrid.Cli.Tests.Doctor;

/// <summary>A shared key's way from safe to missing, as the doctor, the status, the metrics and the feed tell it.</summary>
public sealed class KeySafetyTests : IAsyncLifetime
{
    private const string Two = "--admin \"$C/admin-1.pem\" --admin \"$C/admin-2.pem\"";
    private const string Three = $"{Two} --admin \"$C/admin-3.pem\"";

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);

    private readonly int _metricsPort = Testing.FreePort.Take();
    private LyingGrid _grid = null!;
    private GridUser _user = null!;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        var settings = new Dictionary<string, string>
        {
            ["VaultGrid:Grains:SafetyEvery"] = "00:00:00.500",
            ["VaultGrid:Grains:Rights:Founder"] = "local",
        };
        _grid = await LyingGrid.StartAsync(new LocalGridOptions { MetricsPort = _metricsPort, Settings = settings });
        _user = new GridUser(_grid);
    }

    public ValueTask DisposeAsync()
    {
        _user?.Dispose();
        return _grid?.DisposeAsync() ?? default;
    }

    [Fact]
    public async Task Every_view_follows_a_shared_keys_backups_and_holders()
    {
        await _user.EnactAsync($"vaultgrid key create funds --custody shared --holders 1/1,1/2,1/3 --faulty 1 --quorum 2 {Two}");
        await _user.FindsAsync("backups", "failed key funds: no backup");
        await ScrapesAsync("spare_holders{key=\"funds\"} 1", "backup_tested{key=\"funds\"} 0", "keys{state=\"at-risk\"} 2");

        await BackupCountsWithEnoughSharesOfOneVersionAsync();
        await ReplacedHolderCountsAfterARefreshAsync();

        await _user.EnactAsync($"vaultgrid key policy funds --quorum 2 {Three}");
        await _user.FindsAsync("backups", "warning key funds: no backup is bound to the policy in force");

        await KeyDeletedWhileAMemberIsDownIsNotMissingAsync();
        await LostHoldersLeaveTheKeyMissingAsync();

        // Many looks have gone by, and each event tells of a change.
        var told = (await EventsAsync("funds")).ConvertAll(news => $"{news.Type} {news.Data.Key!.Spare} {news.Data.Key.Backup}");
        Assert.All(told.Zip(told.Skip(1)), pair => Assert.NotEqual(pair.First, pair.Second));
        Assert.Equal(
            [
                "key.at-risk 1 none",
                "key.at-risk 1 untested",
                "key.safe 1 tested",
                "key.at-risk 0 tested",
                "key.at-risk 1 outdated",
                "key.missing 0 outdated",
            ],
            told.Distinct()
                .Where(line =>
                    line.EndsWith("0 tested", StringComparison.Ordinal) || !line.StartsWith("key.at-risk 0", StringComparison.Ordinal)
                )
        );

        await KeyIsMissedWithoutTheDatabaseAsync();
    }

    private async Task BackupCountsWithEnoughSharesOfOneVersionAsync()
    {
        await _user.RunAsync($"vaultgrid key backup funds {Two} --out first");
        await _user.TestBackupAsync("first/*-share-[12].backup");
        await _user.FindsAsync("backups", "warning key funds: the backup is tested in part: 2 of the 3");
        await _user.TestBackupAsync("first/*-share-3.backup");
        await _user.FindsAsync("backups", "ok key funds:");

        // Neither a refresh, nor a newer backup that is tested in part, takes that away.
        await _user.EnactAsync("vaultgrid hsm refresh funds");
        await _user.RunAsync($"vaultgrid key backup funds {Two} --out second");
        await _user.TestBackupAsync("second/*-share-1.backup");
        await _user.FindsAsync("backups", "ok key funds:");
        Assert.Matches(@"funds +shared +safe +1 +- +tested", (await _user.RunAsync("vaultgrid grid status")).Output);
        await ScrapesAsync("backup_tested{key=\"funds\"} 1", "keys{state=\"safe\"} 1");
    }

    private async Task ReplacedHolderCountsAfterARefreshAsync()
    {
        var node = _grid.Real.Nodes[2];
        await node.Process.KillAsync();
        await _user.FindsAsync(
            "spares",
            "failed key funds: can lose no holder: has 2 of 3, and needs 2; 1/3 doesn't answer",
            "warning key 1/treasury: can lose 1 more holder: has 2 of 3"
        );

        Array.ForEach(Directory.GetFiles(node.Store), File.Delete);
        Array.ForEach(Directory.GetDirectories(node.Store), folder => Directory.Delete(folder, recursive: true));
        await _grid.Real.RestartAsync(node.Id, Cancel);
        await _grid.Real.ReplaceAsync(node.Id, Cancel);
        await _user.RunAsync("vaultgrid cluster sync 1");
        await _user.FindsAsync("spares", "failed key funds: can lose no holder: has 2 of 3, and needs 2; 1/3 is another enclave now");

        await _user.EnactAsync("vaultgrid hsm replace funds --node 1/3");
        var (exit, sites) = await _user.ExamineAsync(DoctorDesk.Only("keys", "spares"));
        sites[0].Has("keys", "ok key funds:");
        sites[0].Has("spares", "failed key funds: can lose no holder: has 2 of 3, and needs 2; 1/3 was replaced");
        Assert.Equal(1, exit);
        Assert.Matches(@"funds +shared +at-risk +0 +1/3 +outdated", (await _user.RunAsync("vaultgrid grid status")).Output);
        await ScrapesAsync("spare_holders{key=\"funds\"} 0");

        await _user.EnactAsync("vaultgrid hsm refresh funds");
        await _user.RunAsync($"vaultgrid doctor {DoctorDesk.Only("keys", "spares")}");
    }

    private async Task KeyDeletedWhileAMemberIsDownIsNotMissingAsync()
    {
        await _user.RunAsync("vaultgrid pins update");
        await _grid.Real.Nodes[2].Process.KillAsync();
        await _user.TryAsync($"vaultgrid request execute {await _user.ApprovedAsync("vaultgrid key delete 1/treasury")}");

        var listed = (await _user.JsonAsync("vaultgrid grid status"))["keys"]!.AsArray();
        Assert.Equal(["funds"], listed.Select(key => (string?)key!["name"]));
        Assert.Equal(EventTypes.KeyRemoved, (await EventsAsync("1/treasury"))[^1].Type);
    }

    private async Task LostHoldersLeaveTheKeyMissingAsync()
    {
        await _user.RunAsync(
            """
            vaultgrid ca revoke "$C/ca" --identity vaultgrid://cluster/1/node/2 --passphrase-file "$C/passphrase" &&
              vaultgrid ca refresh-lists "$C/ca" --without-root --passphrase-file "$C/passphrase" &&
              vaultgrid ca bundle "$C/ca" --out next.pem
            """
        );

        // It fails for the node that is down.
        await _user.TryAsync("vaultgrid ca bundle next.pem --publish");

        // Nobody asks: the silo finds it by itself.
        await ScrapesAsync("spare_holders{key=\"funds\"} -1", "keys{state=\"missing\"} 1");
        await _user.FindsAsync("keys", "failed key funds: missing: has 1 of 3, and needs 2; 1/2 is revoked; 1/3 doesn't answer");
    }

    private async Task KeyIsMissedWithoutTheDatabaseAsync()
    {
        await _grid.Real.Nodes[1].Process.KillAsync();
        await _grid.Real.Silo.KillAsync();
        var settings = JsonNode.Parse(await File.ReadAllTextAsync(_grid.Real.SiloFile, Cancel))!;
        Array.ForEach(Directory.GetFiles((string)settings["VaultGrid"]!["Storage"]!["Directory"]!), file =>
        {
            if (file != _grid.Real.SiloFile)
                File.Delete(file);
        });
        await _grid.Real.StartSiloAsync(Cancel);
        await _user.FindsAsync("keys", "failed key funds: missing: has 1 of 1, and needs the word of f + 1");

        // As after the loss of the last node too, when only the pins know of the key.
        foreach (var listing in (string[])["GET /shared-keys", "GET /clusters/1/keys", "GET /key-safety"])
            _grid.Relay.Change(listing, page => page["items"]!.AsArray().Clear());
        await _user.FindsAsync("pins", "failed key 1/funds: pinned, but the grid doesn't show it");
    }

    private async Task<List<GridEvent>> EventsAsync(string key)
    {
        var page = await _grid.Real.Client.Events.ListAsync(new EventQuery { Types = ["key"], Limit = PageQuery.LimitMax }, Cancel);
        return [.. page.Value.Items.Where(news => news.Data.Key!.Name == key)];
    }

    /// <summary>Waits until one scrape has all these samples of <c>vaultgrid_safety_*</c>.</summary>
    private async Task ScrapesAsync(params string[] samples)
    {
        using var http = new HttpClient();
        await Wait.WhileFaultyAsync(
            $"a scrape has {string.Join(", ", samples)}",
            async () =>
            {
                var text = await http.GetStringAsync(new Uri($"http://127.0.0.1:{_metricsPort}/metrics"), Cancel);
                var found = text.Split('\n')
                    .Where(line => line.StartsWith("vaultgrid_safety_", StringComparison.Ordinal))
                    .Select(line => string.Join(' ', line["vaultgrid_safety_".Length..].Split(' ').Take(2)))
                    .ToHashSet();
                return found.IsSupersetOf(samples) ? null : $"it has\n{string.Join('\n', found)}";
            },
            Patience,
            TimeSpan.FromMilliseconds(100)
        );
    }
}
