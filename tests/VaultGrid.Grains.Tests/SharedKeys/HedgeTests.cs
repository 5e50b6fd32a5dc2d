using System.Collections.Concurrent;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using VaultGrid.Grains.SharedKeys;

namespace VaultGrid.Grains.Tests.SharedKeys;

/// <summary>Slow holders: a second try begins beside a slow one, and a silent holder is asked last.</summary>
public sealed class HedgeTests
{
    [Fact, OnLoop]
    public async Task Only_holders_that_a_later_try_overtook_are_late()
    {
        var way = new LostMessages();
        using var warnings = new Warnings();
        await using var site = await VaultSite.StartClustersAsync(
            1,
            4,
            services => way.Attach(services.AddSingleton<ILoggerProvider>(warnings)),
            ("VaultGrid:Grains:SharedKeys:HedgeAfter", "00:00:01"),
            ("VaultGrid:Grains:SharedKeys:Pool", "0"),
            ("VaultGrid:Grains:SharedKeys:StepTimeout", "00:00:25")
        );
        var (key, policy) = await site.MakeSharedAsync("hedged");
        Assert.Empty(await BlamedAsync(winner: 0));
        Assert.Equal(["late", "late"], await BlamedAsync(winner: 1));
        Assert.DoesNotContain(warnings.Lines, line => line.Contains("blamed: late", StringComparison.Ordinal));

        // All four are asked, two by each try; those of one try answer.
        async Task<IEnumerable<string>> BlamedAsync(int winner)
        {
            var (asked, all, never) = (
                -1,
                new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously),
                new TaskCompletionSource()
            );
            way.Holds = (_, kind) =>
            {
                if (kind != EnclaveCallKind.OpenSession)
                    return Task.CompletedTask;
                var place = Interlocked.Increment(ref asked);
                if (place == 3)
                    all.SetResult();
                return place / 2 == winner ? all.Task : never.Task;
            };
            return (await SignAsync(site, key, policy)).Blamed.Select(blame => blame.Why);
        }
    }

    [Fact, OnLoop]
    public async Task Where_all_holders_are_slow_only_eight_signatures_get_a_second_try()
    {
        const int Callers = 12;
        const int Openings = 2 * (Callers + 8);
        var way = new LostMessages();
        await using var site = await VaultSite.StartClustersAsync(
            1,
            4,
            way.Attach,
            ("VaultGrid:Grains:SharedKeys:HedgeAfter", "00:00:00.100"),
            ("VaultGrid:Grains:SharedKeys:Pool", "0"),
            ("VaultGrid:Grains:SharedKeys:StepTimeout", "00:00:25"),
            ("VaultGrid:Grains:SharedKeys:Deadline", "00:00:28")
        );
        var (key, policy) = await site.MakeSharedAsync("busy");

        // With the session keys at hand, a try begins with its openings.
        foreach (var enclave in site.Enclaves)
            _ = await site.Service<SharedKeyDesk>().SessionKeyAsync(site.Grains, enclave.Node, VaultSite.Cancellation);
        var (opened, free) = (0, new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously));
        way.Holds = (_, kind) =>
        {
            if (kind != EnclaveCallKind.OpenSession)
                return Task.CompletedTask;
            Interlocked.Increment(ref opened);
            return free.Task;
        };

        var signed = Task.WhenAll(Enumerable.Range(0, Callers).Select(_ => SignAsync(site, key, policy)));
        await VaultSite.UntilAsync("the second tries begin", () => Task.FromResult(Volatile.Read(ref opened) >= Openings));

        // Time for tries that must not begin. A slow machine can only hide them.
        await Task.Delay(TimeSpan.FromMilliseconds(500), TestClock.Current, VaultSite.Cancellation);
        var whileSlow = Volatile.Read(ref opened);
        free.SetResult();

        Assert.All(await signed, Assert.NotNull);
        Assert.Equal(Openings, whileSlow);
    }

    [Fact, OnLoop]
    public async Task Refused_certificate_of_one_holder_is_not_final_while_the_others_are_slow()
    {
        var way = new LostMessages();
        await using var site = await VaultSite.StartClustersAsync(
            1,
            4,
            way.Attach,
            ("VaultGrid:Grains:SharedKeys:HedgeAfter", "00:00:00.100"),
            ("VaultGrid:Grains:SharedKeys:Pool", "0"),
            ("VaultGrid:Grains:SharedKeys:StepTimeout", "00:00:25"),
            ("VaultGrid:Grains:SharedKeys:Deadline", "00:00:28")
        );
        var (key, policy) = await site.MakeSharedAsync("refused");
        var (bad, peer) = (site.Enclaves[0].Node, site.Enclaves[1].Node);
        var sessions = new ConcurrentDictionary<Hash256, SessionPlan>();
        way.SeesSession = plan => sessions[plan.Session] = plan;
        way.Changes = (_, answer) =>
            answer.Packets is [var sent, ..] && FaultySignerTests.SignersOf(sessions[sent.Session]).Contains(bad)
                ? new Refusal(RefusalCode.CertificateMalformed, "a signer's certificate can't be read")
                : answer;

        // The first two are asked first. While the others are slow, only those two are left for a try beside theirs.
        way.Holds = (node, kind) =>
            kind == EnclaveCallKind.OpenSession && node != bad && node != peer
                ? Task.Delay(TimeSpan.FromSeconds(1), TestClock.Current, VaultSite.Cancellation)
                : Task.CompletedTask;

        var signed = await SignAsync(site, key, policy);
        Assert.NotNull(signed);
        Assert.DoesNotContain(bad, signed.Signers);
        Assert.Single(sessions.Values, plan => FaultySignerTests.SignersOf(plan).SequenceEqual([bad, peer]));
    }

    [Fact]
    public async Task Holder_that_stays_silent_is_asked_last_beyond_the_grudge()
    {
        var clock = new ClockAhead();
        await using var site = await VaultSite.StartClustersAsync(
            1,
            4,
            services => services.AddSingleton<TimeProvider>(clock),
            ("VaultGrid:Grains:SharedKeys:Grudge", "00:05:00"),
            ("VaultGrid:Grains:SharedKeys:TendEvery", "01:00:00"),
            ("VaultGrid:Grains:SharedKeys:HedgeAfter", "00:00:10"),
            ("VaultGrid:Grains:SharedKeys:StepTimeout", "00:00:25"),
            ("VaultGrid:Grains:SharedKeys:Pool", "0")
        );
        var (key, policy) = await site.MakeSharedAsync("silent");
        var silent = site.Enclaves[0];
        await silent.KillAsync();
        Assert.Contains(silent.Node, await BlamedInTurnsAsync());

        clock.Lead = TimeSpan.FromMinutes(3);
        await site.Grains.GetGrain<ISharedKeyGrain>(key.ToString()).TendAsync(VaultSite.Cancellation);
        clock.Lead = TimeSpan.FromMinutes(6);
        Assert.DoesNotContain(silent.Node, await BlamedInTurnsAsync());

        // Each holder's turn to be asked first comes once.
        async Task<List<NodeId>> BlamedInTurnsAsync()
        {
            var blamed = new List<NodeId>();
            for (var turn = 0; turn < site.Enclaves.Length; turn++)
                blamed.AddRange((await SignAsync(site, key, policy)).Blamed.Select(blame => blame.Node));
            return blamed;
        }
    }

    private static async Task<MessageSignatureReport> SignAsync(VaultSite site, Hash256 key, KeyPolicy policy)
    {
        var approved = site.Admins.Approved(site.SignShared(key, policy));
        var order = new SignMessage(
            approved.Request,
            [.. approved.Approvals.Select(one => new GivenApproval(one.Certificate, one.Signature))]
        );
        return (await site.Grains.GetGrain<ISharedKeyGrain>(key.ToString()).SignAsync(order, VaultSite.Cancellation)).Value!;
    }

    private sealed class ClockAhead : TimeProvider
    {
        public TimeSpan Lead { get; set; }

        public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + Lead;
    }

    private sealed class Warnings : ILoggerProvider, ILogger
    {
        public ConcurrentQueue<string> Lines { get; } = new();

        public ILogger CreateLogger(string categoryName) => this;

        public bool IsEnabled(LogLevel logLevel) => logLevel >= LogLevel.Warning;

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter
        )
        {
            if (IsEnabled(logLevel))
                Lines.Enqueue(formatter(state, exception));
        }

        public void Dispose() { }
    }
}
