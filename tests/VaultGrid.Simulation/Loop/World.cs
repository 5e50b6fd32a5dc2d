namespace VaultGrid.Simulation;

/// <summary>All that the programs of one life share: a clock, a network, disks, and the record of what happened.</summary>
internal sealed class World : IDisposable
{
    private static readonly DateTimeOffset Start = new(2030, 1, 7, 9, 0, 0, TimeSpan.Zero);

    private readonly TaskCompletionSource<Failure> _failure = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public World(int seed)
    {
        if (!Loop.IsOn)
            throw new InvalidOperationException("A world needs a process that eng/on-loop has started.");
        Dice = new Dice((ulong)seed);

        // Seeded anew for each instant: a cache that saves a draw must not change all later keys.
        var secrets = Dice.For("secrets");
        Clock = new SimulatedClock(Start, now => SeededOpenSsl.DrawFrom(secrets.For(now)));
        SeededOpenSsl.DrawFrom(secrets);
        (Trace, Network) = (new Trace(Clock), new Network(Dice.For("network")));
        Clock.Start();
    }

    /// <summary>An enclave or a database has just done something that its caller doesn't know yet. Mishaps aim at such moments.</summary>
    public event Action? Acted;

    public event Action? Ended;

    public Dice Dice { get; }

    public SimulatedClock Clock { get; }

    public Trace Trace { get; }

    public Network Network { get; }

    public DirectoryInfo Folder { get; } = Directory.CreateTempSubdirectory("vg-simulation-");

    /// <summary>Ends with the first broken promise that isn't known to break.</summary>
    public Task<Failure> Failure => _failure.Task;

    public IReadOnlySet<Promise> KnownToBreak { get; set; } = new HashSet<Promise>();

    public List<Failure> KnownFailures { get; } = [];

    public Dictionary<Mark, int> Marks { get; } = [];

    public Dictionary<string, int> Allowances { get; } = [];

    public TimeSpan Now => Clock.Elapsed;

    public Task SleepAsync(double seconds) => Task.Delay(TimeSpan.FromSeconds(seconds), Clock);

    public void OnActed() => Acted?.Invoke();

    /// <summary>Waits for so many enclave calls and commits, but for two seconds at most.</summary>
    public async Task AwaitActsAsync(int count)
    {
        var reached = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        Acted += CountDown;
        await Task.WhenAny(reached.Task, SleepAsync(2));
        Acted -= CountDown;

        void CountDown()
        {
            if (--count == 0)
                reached.SetResult();
        }
    }

    public void Reach(Mark mark, bool isReached = true)
    {
        if (isReached)
            Marks[mark] = Marks.GetValueOrDefault(mark) + 1;
    }

    public void Allow(Allowance allowance)
    {
        Allowances[allowance.Name] = Allowances.GetValueOrDefault(allowance.Name) + 1;
        Trace.Call($"the judge allows for {allowance.Name}");
    }

    public void Break(Promise promise, string how)
    {
        if (Failure.IsCompleted || KnownFailures.Exists(known => known.Promise == promise))
            return;
        Trace.Tell($"BROKEN {promise}: {how}");
        if (KnownToBreak.Contains(promise))
            KnownFailures.Add(new(promise, how));
        else
            _failure.SetResult(new(promise, how));
    }

    /// <summary>Runs work that nobody may await. An exception breaks a promise.</summary>
    public async Task WatchAsync(Func<Task> work)
    {
        try
        {
            await work();
        }
        catch (Exception fault) when (fault is not OutOfMemoryException)
        {
            Break(Promise.NoFault, fault.ToString());
        }
    }

    public void Dispose()
    {
        Clock.Stop();
        Ended?.Invoke();
        Folder.Delete(recursive: true);
    }
}
