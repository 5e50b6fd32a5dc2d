using System.Diagnostics;
using VaultGrid.Client.Secrets;
using VaultGrid.Demo;
using VaultGrid.Testing.Postgres;

namespace VaultGrid.Operations.Tests.Faults;

/// <summary>
/// Refreshes and resharings without a pause, one holder lying, while enclaves, silos and the database are killed at moments that nobody
/// chose. `make chaos ROUNDS=500` does it for long; VAULTGRID_CHAOS_SEED repeats a run's order of faults.
/// </summary>
[Slow]
public sealed class CeremonyChaosTests(ITestOutputHelper output)
{
    private const int MostQuestionsBeforeAFault = 60;

    // Four times as long as these ceremonies wait before they go on without a member.
    private const int LongestOutageMilliseconds = 800;

    // Shuffled and dealt round by round. Enclaves have the shares, and are back in a moment; a silo takes seconds.
    private static readonly Fault[] Faults =
    [
        .. Enumerable.Repeat(Fault.Enclave, 10),
        .. Enumerable.Repeat(Fault.TwoEnclaves, 6),
        Fault.Silo,
        Fault.Silos,
        Fault.Database,
        Fault.Everything,
    ];

    private static readonly NodeId Liar = NodeId.Parse("1/2");
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(3);

    private enum Fault
    {
        Enclave,
        TwoEnclaves,
        Silo,
        Silos,
        Database,
        Everything,
    }

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Whatever_is_killed_while_shares_are_made_anew_every_key_signs_and_every_holder_holds()
    {
        if (PostgresServer.Programs is null)
            Assert.Skip("PostgreSQL is not installed (eng/setup test)");
        Fault[] faults = ChaosSettings.Rounds is null ? Enum.GetValues<Fault>() : [.. Faults];
        var (rounds, seed) = (ChaosSettings.Rounds ?? faults.Length, ChaosSettings.Seed);
        output.WriteLine($"seed {seed}, {rounds} rounds");
#pragma warning disable CA5394 // reproducible faults, not a secret
        var random = new Random(seed);
        await using var database = await PostgresServer.StartAsync(safe: true);
        var options = new LocalGridOptions
        {
            Nodes = 5,
            Silos = 2,
            Database = await database.CreateDatabaseAsync("grid"),
            StepTimeout = TimeSpan.FromMinutes(2),
            Between = (node, socket) => node == Liar ? socket + ".d" : socket,
            Settings = new Dictionary<string, string> { ["VaultGrid:Grains:SharedKeys:CeremonyPatience"] = "00:00:00.200" },
        };
        await using var grid = LocalVaultGrid.Prepare(options, TimeProvider.System);
        await using var door = new LyingDoor(grid.Node(Liar).Door, grid.Node(Liar).Socket);
        await grid.StartAsync(Token);
        await grid.CertifyAsync(Token);
        await grid.FormClustersAsync(Token);
        VerifiedKey[] keys =
        [
            await grid.SharedKeys.GenerateAsync(KeyId.Parse("one"), KeyKind.Ed25519, grid.SharedKeys.Holders(4, 1), Token),
            await grid.SharedKeys.GenerateAsync(KeyId.Parse("two"), KeyKind.Taproot, grid.SharedKeys.Holders(4, 1), Token),
        ];

        door.Lie();
        var started = Stopwatch.GetTimestamp();
        for (var round = 0; round < rounds; round++)
        {
            if (round % faults.Length == 0)
                random.Shuffle(faults);
            RequestDocument[] requests = [.. keys.Select(key => Next(grid, key, random))];
            var running = requests.Select(request => ExecuteAsync(grid, request)).ToList();
            for (var questions = random.Next(MostQuestionsBeforeAFault); questions > 0; questions--)
                _ = await grid.Client.SharedKeys.GetCeremonyAsync(requests[0].Hash, Token);
            var kind = faults[round % faults.Length];
            await KillAsync(grid, database, kind, random.Next(grid.Nodes.Count), random.Next(grid.Silos.Count));
            await Task.WhenAny(Task.WhenAll(running), Task.Delay(random.Next(LongestOutageMilliseconds), Token));

            if (kind is Fault.Database or Fault.Everything)
                await database.StartAgainAsync();
            await Task.WhenAll(grid.Nodes.Select(node => grid.RestartAsync(node.Id, Token)));
            await grid.StartSiloAsync(Token);
            await Task.WhenAll(running);
            for (var i = 0; i < keys.Length; i++)
            {
                await UntilAsync($"round {round}: {requests[i].Request.Purpose}", async () =>
                    (await ExecuteAsync(grid, requests[i])).Refusal
                );
                Outcome<VerifiedKey> next = default;
                await UntilAsync($"round {round}: its version", async () =>
                    (next = await grid.SharedKeys.Caller.VerifyAsync(keys[i].Key, Token)).Refusal
                );
                keys[i] = next.Value;
                Assert.Equal((uint)round + 2, keys[i].Certified.Version.Number);
                await UntilAsync($"round {round}: a signature", async () =>
                    (await grid.SharedKeys.TrySignAsync(keys[i], "in between"u8.ToArray(), Token)).Refusal
                );
            }

            output.WriteLine($"round {round}, {kind}: {Stopwatch.GetElapsedTime(started).TotalSeconds:0.0} s");
        }
#pragma warning restore CA5394

        // Once nobody lies any more all of them hold, and sign.
        door.BeHonest();
        foreach (var key in keys)
        {
            await UntilAsync($"all holders of {key.Birth.KeyId}", async () =>
            {
                var holders = (await grid.SharedKeys.StatusAsync(key.Key, Token)).Holders;
                return holders.All(holder => holder.State == "held")
                    ? null
                    : new Refusal(
                        RefusalCode.GridUnavailable,
                        string.Join(", ", holders.Select(holder => $"{holder.Node} {holder.State}"))
                    );
            });
            var silent = key.Certified.Version.Holders.Select(holder => holder.Node).ToHashSet();
            await UntilAsync($"signatures of all holders of {key.Birth.KeyId}", async () =>
            {
                silent.ExceptWith((await grid.SharedKeys.SignAsync(key, "afterwards"u8.ToArray(), Token)).Signers);
                return silent.Count == 0 ? null : new Refusal(RefusalCode.GridUnavailable, string.Join(", ", silent));
            });
        }

        output.WriteLine($"{rounds * keys.Length} versions in {Stopwatch.GetElapsedTime(started).TotalSeconds:0} s");
    }

    // New shares for the same holders, or for four of the five.
    private static RequestDocument Next(LocalVaultGrid grid, VerifiedKey key, Random random)
    {
#pragma warning disable CA5394 // reproducible, not a secret
        var without = random.Next(2 * grid.Nodes.Count);
#pragma warning restore CA5394
        return without >= grid.Nodes.Count
            ? grid.SharedKeys.RefreshRequest(key)
            : grid.SharedKeys.ReshareRequest(
                key,
                HolderSet.Of(grid.Nodes.Where((_, place) => place != without).Select(node => node.Id), 1).Value
            );
    }

    private static Task<Outcome<RequestStatus>> ExecuteAsync(LocalVaultGrid grid, RequestDocument request) =>
        grid.Requests.ExecuteAsync(request, null, grid.Requests.Approve(request, 2), Token);

    private static Task KillAsync(LocalVaultGrid grid, PostgresServer database, Fault kind, int node, int silo) =>
        kind switch
        {
            Fault.Enclave => grid.Nodes[node].Process.KillAsync(),
            Fault.TwoEnclaves => Task.WhenAll(
                grid.Nodes[node].Process.KillAsync(),
                grid.Nodes[(node + 1) % grid.Nodes.Count].Process.KillAsync()
            ),
            Fault.Silo => grid.Silos[silo].KillAsync(),
            Fault.Silos => Task.WhenAll(grid.Silos.Select(each => each.KillAsync())),
            Fault.Database => database.CrashAsync(),
            _ => Task.WhenAll([
                database.CrashAsync(),
                .. grid.Silos.Select(each => each.KillAsync()),
                .. grid.Nodes.Select(each => each.Process.KillAsync()),
            ]),
        };

    // What may pass is asked for again; anything else is a loss.
    private static Task UntilAsync(string what, Func<Task<Refusal?>> isMissing) =>
        Wait.WhileFaultyAsync(
            what,
            async () =>
            {
                var missing = await isMissing();
                Assert.True(missing?.Code.IsRetriable() ?? true, $"{what}: {missing}");
                return missing;
            },
            Patience,
            TimeSpan.FromMilliseconds(50)
        );
}
