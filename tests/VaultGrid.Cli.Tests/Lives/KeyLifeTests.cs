using System.Globalization;
using System.Security.Cryptography;
using VaultGrid.Cli.Tests.Pages;
using VaultGrid.Testing.Postgres;

namespace VaultGrid.Cli.Tests.Lives;

/// <summary>
/// Whoever has one backup of a key and a quorum of its administrators has the key. After every mishap the same address signs, no earlier
/// policy has come back, and the backup in the safe opens (<c>promise.sh</c>).
/// </summary>
/// <remarks>
/// <c>VAULTGRID_SEED</c> runs one life with a transcript. <c>VAULTGRID_MISHAPS</c> is its length, or its mishaps with commas between, to
/// narrow a failure down. <c>SOAK=1</c> draws many long lives from new seeds.
/// </remarks>
public sealed class KeyLifeTests(ITestOutputHelper output)
{
    // On PostgreSQL: two of three nodes are stolen, the database is lost, and a CA is rotated.
    private const int UsualSeed = 2;

    private static readonly bool IsSoak = Setting("SOAK") == "1";
    private static readonly int? Chosen = Number(Setting("VAULTGRID_SEED"));
    private static readonly string? Asked = Setting("VAULTGRID_MISHAPS");
    private static readonly int Length = Number(Asked) ?? (IsSoak ? 20 : 3);

    public static TheoryData<int> Seeds =>
        Chosen is { } seed ? [seed]
        : IsSoak ? [.. Enumerable.Range(NewSeed(), 12)]
        : [UsualSeed];

    [Theory, Slow, MemberData(nameof(Seeds), DisableDiscoveryEnumeration = true)]
    public async Task Keys_outlive_what_happens_to_their_grid(int seed)
    {
        var life = Life.Of(seed, Length);
        await using var server = life.IsOnPostgres ? await PostgresServer.StartAsync() : null;
        var database = server is null ? "" : await server.CreateDatabaseAsync("life");
        await LiveAsync(seed, $"{Grid(life.Nodes, database)}\n{Source("life.sh")}", life.Mishaps);
    }

    [Fact, Slow]
    public Task Keys_across_sites_outlive_what_happens_to_the_sites()
    {
        Assert.SkipUnless(IsSoak || Chosen is not null, "SOAK=1 or VAULTGRID_SEED runs this life.");
        var seed = Chosen ?? NewSeed();
        return LiveAsync(seed, Source("sites.sh"), Life.AcrossSites(seed, Length));
    }

    /// <summary>The stored grid is in the file that VAULTGRID_RELEASED_GRID_0_3 names, or beside the checkout.</summary>
    [Fact, Slow]
    public Task Keys_of_a_released_grid_get_a_backup_that_is_enough()
    {
        var stored = Setting("VAULTGRID_RELEASED_GRID_0_3") ?? Repository.PathOf("..", "shared", "released", "cc5aa945", "grid.tgz");
        Assert.SkipUnless(File.Exists(stored), $"There is no stored grid of version 0.3.0 in {stored}.");
        var beginning = $"STORED='{Path.GetFullPath(stored)}' {Grid(nodes: 4, database: "")}\n{Source("released.sh")}";
        return RunAsync([beginning, "reopen_and_back_up", "recover_without_a_grid", "rebuild"], "");
    }

    private static string? Setting(string name) => Environment.GetEnvironmentVariable(name) is { Length: > 0 } text ? text : null;

    private static int? Number(string? text) => int.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : null;

    private static int NewSeed() => RandomNumberGenerator.GetInt32(1_000_000_000);

    private static string Source(string script) => $". \"$REPOSITORY/tests/VaultGrid.Cli.Tests/Lives/{script}\"";

    private static string Grid(int nodes, string database) =>
        $"""
            NODES={nodes} PORT={FreePort.Take()} DATABASE='{database}'
            export VaultGrid__Relay__HealthPort={FreePort.Take()} VaultGrid__Telemetry__Prometheus__Port={FreePort.Take()}
            SILO_PORT={FreePort.Take()}
            """;

    private Task LiveAsync(int seed, string beginning, IReadOnlyList<string> drawn)
    {
        IReadOnlyList<string> mishaps = Asked is not null && Number(Asked) is null ? [drawn[0], .. Asked.Split(',')] : drawn;
        var story = $"VAULTGRID_SEED={seed} VAULTGRID_MISHAPS='{string.Join(',', mishaps.Skip(1))}'\nafter {mishaps[0]}\n";
        output.WriteLine(story);
        return RunAsync(
            [beginning, .. mishaps.Select(mishap => $"{mishap}\npromise_holds\necho \"the promise holds after $SECONDS s\"")],
            story
        );
    }

    private async Task RunAsync(IEnumerable<string> blocks, string story)
    {
        var page = new Page("life", string.Concat(blocks.Select(block => $"```sh\n{block}\n```\n").Prepend("<!-- clock -->\n")));
        if (await new PageRun(page, Chosen is null ? null : output.WriteLine).FirstFaultAsync() is { } fault)
            Assert.Fail(story + fault);
    }
}
