using VaultGrid.Testing.Postgres;

namespace VaultGrid.Operations.Tests.Faults;

/// <summary>A database that goes and comes back under a running silo and its relay.</summary>
public sealed class DatabaseTests
{
    private const string OutageBegan = "The database is unreachable: ";
    private const string OutageEnded = "The database is reachable again";

    private static readonly ClusterId Cluster = new(1);

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Callers_are_told_to_come_back_and_the_silo_goes_on_when_the_database_does()
    {
        if (PostgresServer.Programs is null)
            Assert.Skip("PostgreSQL is not installed (eng/setup test)");
        await using var database = await PostgresServer.StartAsync(safe: true);
        var options = new LocalGridOptions { Nodes = 2, Database = await database.CreateDatabaseAsync("grid") };
        await using var grid = await LocalVaultGrid.BringUpAsync(options, KeyId.Parse("treasury"), TimeProvider.System, Token);
        var key = (await grid.Client.GetKeyAsync(Cluster, KeyId.Parse("treasury"), Token)).Value;
        var before = await SignAsync(grid, key);
        Assert.Equal("done", before.Outcome.Value.State);

        // What runs in the background when the database goes ends too, and can begin anew.
        var audit = (await grid.Client.StartKeyAuditAsync(Cluster, new KeyAuditOrder(true), Token)).Value;
        IEnumerable<string>[] logs = [LogFromNow(grid.Silo), LogFromNow(grid.Relay)];
        await database.CrashAsync();
        var lost = await SignAsync(grid, key, retries: 0);
        Assert.True(
            lost.Outcome.Refusal?.Code.IsRetriable(),
            lost.Outcome.Refusal?.ToString() ?? "it was stored nowhere, and yet answered"
        );
        Assert.Contains("database", lost.Outcome.Refusal!.Detail, StringComparison.Ordinal);
        using (var client = grid.NewClient(retries: 0))
            Assert.Contains(
                "database",
                (await client.GetSessionAsync(before.Request.Hash, Token)).Refusal!.Detail,
                StringComparison.Ordinal
            );
        Assert.True(grid.Silo.IsRunning);

        // Then long enough for Orleans to miss its membership table again.
        await WaitForAsync(logs, OutageBegan);
        await Task.Delay(TimeSpan.FromSeconds(3), Token);
        await database.StartAgainAsync();
        var again = await grid.Requests.ExecuteAsync(lost.Request, null, grid.Requests.Approve(lost.Request, 2), Token);
        Assert.Equal("done", again.Value.State);
        Assert.NotEqual(audit.Started, (await AuditAsync(grid, audit.Started)).Started);
        var known = (await grid.Client.GetRequestAsync(before.Request.Request.Id, Token)).Value;
        Assert.Equal(before.Outcome.Value.Signature!.Signature.ToArray(), known.Signature!.Signature.ToArray());
        await WaitForAsync(logs, OutageEnded);
        Assert.All(logs, AssertOutageIsTwoLines);
    }

    // Reads the file again whenever it is enumerated.
    private static IEnumerable<string> LogFromNow(LocalProcess server)
    {
        var earlier = File.ReadLines(server.LogFile).Count();
        return Lines();

        IEnumerable<string> Lines()
        {
            foreach (var line in File.ReadLines(server.LogFile).Skip(earlier))
                yield return line;
        }
    }

    private static Task WaitForAsync(IEnumerable<string>[] logs, string text) =>
        Wait.UntilAsync(
            $"every log says '{text}'",
            () => logs.All(log => log.Any(line => line.Contains(text, StringComparison.Ordinal))),
            pause: TimeSpan.FromMilliseconds(100)
        );

    private static void AssertOutageIsTwoLines(IEnumerable<string> log)
    {
        // A busy machine makes Orleans warn of other things.
        string[] words = ["database", "Npgsql", "Exception", "SQL"];
        Assert.Collection(
            log.Where(line => words.Any(word => line.Contains(word, StringComparison.Ordinal))),
            line => Assert.Contains(OutageBegan, line, StringComparison.Ordinal),
            line => Assert.Contains(OutageEnded, line, StringComparison.Ordinal)
        );
    }

    private static async Task<KeyAuditStatus> AuditAsync(LocalVaultGrid grid, DateTimeOffset lost)
    {
        // Starting gives the audit that runs, where one does: the lost one must not be running for ever.
        return await Wait.ForAsync(
            "a new audit",
            async () =>
                (await grid.Client.StartKeyAuditAsync(Cluster, new KeyAuditOrder(true), Token)).Is(out var begun, out _)
                && begun.Started != lost
                    ? begun
                    : null,
            TimeSpan.FromMinutes(1)
        );
    }

    private static async Task<(RequestDocument Request, Outcome<RequestStatus> Outcome)> SignAsync(
        LocalVaultGrid grid,
        KeyStatus key,
        int retries = 2
    )
    {
        using var client = grid.NewClient(retries);
        var request = grid.Requests.Sign(
            key,
            DerivationPath.Parse("m/84'/0'/0'/0/0").Value,
            new SigningSubject.Digest(Hash256.Sha256(Guid.CreateVersion7().ToByteArray())),
            "a payment"
        );
        var approvals = grid
            .Requests.Approve(request, 2)
            .Select(approval => new RequestApproval(approval.Certificate, approval.Signature))
            .ToList();
        return (request, await client.ExecuteApprovedAsync(new RequestSubmission(request.Utf8), approvals, Token));
    }
}
