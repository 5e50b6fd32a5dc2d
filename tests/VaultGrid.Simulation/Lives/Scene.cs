namespace VaultGrid.Simulation;

/// <summary>Everybody and everything in one life, and the operator's round.</summary>
internal sealed class Scene
{
    // The revocation lists last six days, and the repair may have to wait for a total.
    private static readonly TimeSpan LongestStorm = TimeSpan.FromDays(4.5);

    private readonly List<NodeReplacing> _replacing;
    private readonly LimitedKey? _limited;
    private Task _attending = Task.CompletedTask;

    public Scene(World world, Setup setup)
    {
        Estate = new Estate(world, setup);
        Mishaps = new Mishaps(Estate);
        Freezing = new Freezing(this);
        Domain = setup.Has(Feature.Domain) ? new DomainServices(Estate) : null;
        _replacing = [.. Estate.Sites.Select(site => new NodeReplacing(Estate, site))];
        if (setup.HasWallet)
            Business = new Business(this, new Desk(Estate));
        else if (setup.Has(Feature.Total))
            _limited = new LimitedKey(this);
        var policy = Business?.Desk.FirstPolicy() ?? PlainPolicy(setup.Kind);
        if (_limited is not null)
            policy = LimitedKey.Limiting(policy);
        Key = setup.IsShared ? new SharedKey(Estate, policy, setup.Kind, setup.Holders) : new CopiedKey(Estate, policy);
    }

    public Estate Estate { get; }

    public World World => Estate.World;

    public Mishaps Mishaps { get; }

    public Freezing Freezing { get; }

    public KeptKey Key { get; }

    /// <summary>Null in the life of a key alone.</summary>
    public Business? Business { get; }

    public DomainServices? Domain { get; }

    /// <summary>Starts the grid, and makes the key and its backup.</summary>
    public async Task FoundAsync()
    {
        foreach (var site in Estate.Sites)
            await site.RestartAsync();
        await World.SleepAsync(1);
        await ReplaceNodesAsync();
        await Key.CreateAsync();
        await World.SleepAsync(6);
        await Key.BackUpAsync();
    }

    /// <summary>The first day.</summary>
    public async Task OpenAsync()
    {
        await FoundAsync();
        await (Business?.OpenAsync(Key.Key) ?? SignAsync(Estate.Home));
        await (Domain?.OpenAsync() ?? Task.CompletedTask);
        await Mishaps.CopyAsync();
        if (Business is null || World.Dice.For("first payment").OneIn(2))
            return;

        // So that even an early loss of the database has something to forget.
        Business.Withdrawals.Follow(Business.Orders.Small(Business.Desk.Hot));
        await World.SleepAsync(6);
    }

    /// <summary>Has a key without a wallet sign. Under a total, dice choose the amounts.</summary>
    public async Task SignAsync(Site site, Dice? dice = null)
    {
        if (_limited is not null)
        {
            await (dice is null ? _limited.SignAsync(1) : _limited.SpendAsync(dice));
            return;
        }

        var asked = World.Now;
        await Key.SignAsync(site);
        Freezing.OnSigned("a signature", isOwnCall: false, asked);
    }

    /// <summary>Ends the mishaps that pass by themselves.</summary>
    public async Task CalmAsync()
    {
        await Mishaps.EndAsync();
        foreach (var node in Business?.Desk.Chains.SelectMany(chain => chain.Ledger.Nodes) ?? [])
            node.Recover();
        Estate.Troubles[Part.Chain].IsSet = false;
    }

    /// <summary>Hours without work.</summary>
    public async Task IdleAsync(TimeSpan time)
    {
        await World.SleepAsync(2);
        if (World.Now + time < LongestStorm)
            Leap(time);
    }

    /// <summary>Calls that are under way may expire by it, so it counts as trouble.</summary>
    public void Leap(TimeSpan time)
    {
        World.Clock.Leap(time);
        Estate.Troubles.Leaps.Add((World.Now, time));
        World.Trace.Tell($"{time.TotalHours} hours have passed");
        World.Reach(Mark.ThirdDay, World.Now.Days >= 2);
        Estate.Troubles[Part.Grid].Touch();
    }

    /// <summary>The operator does what the manual says about all that has happened. There is one operator, so rounds are shared.</summary>
    public Task AttendAsync() => _attending.IsCompleted ? _attending = MendAsync() : _attending;

    public Task RepeatOrdersAsync() => Business?.Withdrawals.RepeatAsync() ?? Task.CompletedTask;

    private async Task MendAsync()
    {
        var losses = Estate.Troubles.Losses;
        await ReplaceNodesAsync();
        await Key.MendAsync();
        if (Business is not null)
            await Business.Operator.RepairAsync(mayAcceptLacks: 2 * (Estate.Replaced + Estate.NodesRestored) >= Estate.Home.Enclaves.Count);
        if (Business is not null && Estate is { HasForgotten: true, Replaced: > 0 })
            await Business.Operator.AdoptAsync();
        if (Estate.Troubles.Losses == losses)
            Estate.Troubles.OnMended();
    }

    private async Task ReplaceNodesAsync()
    {
        foreach (var site in _replacing)
            await site.RunAsync();
    }

    private KeyPolicy PlainPolicy(KeyKind kind) =>
        TestGrid.Policy(KeptKey.Name, 2, Estate.Admins.Papers.Admins, null, "m") with
        {
            Algorithms = [kind.Algorithm() ?? SigningAlgorithm.EcdsaSecp256k1],
        };
}
