using System.Text.RegularExpressions;

namespace VaultGrid.Architecture.Tests;

/// <summary>Loops and caches are not written by hand: src/README.md, "Jobs, caches and shared calls".</summary>
public sealed partial class SharedMechanismTests
{
    /// <summary>Bounded collections that are not caches: a dropped entry can't be computed again, so which one goes matters.</summary>
    private static readonly string[] NotCaches =
    [
        "KeyRing", // secret keys, which are wiped, with a quota for each peer
        "NonceCache", // batches of single-use nonces, oldest first
        "OrderGate", // orders that may hold a nonce, oldest first
        "RecentPayments", // detects repeated payments, and drops the lasting ones last
        "RequestStore", // mirrors files, and drops only signed requests
        "SeenRequests", // the start times of ceremonies, oldest first
        "ToldCounts", // nonces that clients may each use once
        "UnreadList", // merges neighbouring ranges of blocks, and loses none
        "WrittenIds", // raises its floor to each id that it drops
    ];

    // WebhookDispatcher is woken by its workers.
    [Fact]
    public void The_grid_has_one_background_service_beside_the_job_runner() =>
        Assert.Equal(["JobRunner", "WebhookDispatcher"], FilesWith(OwnLoop(), "src/grid/*.cs"));

    [Fact]
    public void No_cache_outside_core_and_enclave_evicts_by_hand() =>
        Assert.Equal(NotCaches, FilesWith(Eviction(), "src/*.cs", ":!src/core", ":!src/enclave"));

    [Theory]
    [InlineData("if (_known.Count >= Limit)\n    _known.Clear();")]
    [InlineData("if (_known.Count == 1024)\n    _known = [];")]
    [InlineData("while (_order.Count > capacity)\n    _known.Remove(_order.Dequeue());")]
    [InlineData("if (Interlocked.Add(ref _bytes, bytes) > MaxBytes)\n{\n    _known.Clear();")]
    public void The_usual_forms_of_eviction_are_recognised(string code) => Assert.Matches(Eviction(), code);

    private static IEnumerable<string> FilesWith(Regex code, params string[] patterns) =>
        TrackedFiles
            .Matching(patterns)
            .Where(file => code.IsMatch(File.ReadAllText(Repository.PathOf(file))))
            .Select(file => Path.GetFileNameWithoutExtension(file))
            .Order(StringComparer.Ordinal);

    [GeneratedRegex(@":\s+BackgroundService\b|\bPeriodicTimer\b")]
    private static partial Regex OwnLoop();

    // A size is compared with a bound, and the next statement drops entries.
    [GeneratedRegex(
        @"\b(if|while) \(.*(Count|[bB]ytes\)?|[sS]ize|[wW]eight) (>=?|==) ([A-Z]|\d\d|_?(capacity|limit|max)).*\n(\s*\{\n)?"
            + @".*(\b(Clear|(Try)?Remove\w*|(Try)?Dequeue|Drop\w*|Evict|Forget)\(|\b_\w+ = (\[\]|new\(\)))"
    )]
    private static partial Regex Eviction();
}
