namespace VaultGrid.Simulation;

/// <summary>Everybody and everything in one life, and the operator's round.</summary>
internal sealed class Scene
{
    private readonly List<NodeReplacing> _replacing;
    private Task _attending = Task.CompletedTask;

    public Scene(World world, Setup setup)
    {
        var dice = world.Dice.For("setup");
        Estate = new Estate(world, setup.Sites, setup.Nodes);
        Mishaps = new Mishaps(Estate);
        _replacing = [.. Estate.Sites.Select(site => new NodeReplacing(Estate, site))];
        if (setup.HasWallet)
            Business = new Business(new Desk(Estate, new SimulatedChain(world, Estate.Home, setup.IsBitcoin, dice), setup, dice));
        var policy = Business?.Desk.FirstPolicy() ?? PlainPolicy(setup.Kind);
        Key = setup.Kind.IsShared() ? new SharedKey(Estate, policy, setup.Kind, setup.Holders) : new CopiedKey(Estate, policy);
    }

    public Estate Estate { get; }

    public World World => Estate.World;

    public Mishaps Mishaps { get; }

    public KeptKey Key { get; }

    /// <summary>Null in the life of a key alone.</summary>
    public Business? Business { get; }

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

    /// <summary>The first day. Answers the programs that run from then on.</summary>
    public async Task<IReadOnlyList<Task>> OpenAsync()
    {
        await FoundAsync();
        if (Business is null)
            await Key.SignAsync(Estate.Home);
        var programs = Business is null ? [] : await Business.OpenAsync(Key.Key);
        await Mishaps.CopyAsync();
        if (Business is null || World.Dice.For("first payment").OneIn(2))
            return programs;

        // So that even an early loss of the database has something to forget.
        var paying = Business.Withdrawals.FollowAsync(Business.Withdrawals.AddPlain(Desk.Hot));
        await World.SleepAsync(6);
        return [.. programs, paying];
    }

    /// <summary>The operator does what the manual says about all that has happened. There is one operator, so rounds are shared.</summary>
    public Task AttendAsync() => _attending.IsCompleted ? _attending = MendAsync() : _attending;

    public Task RepeatOrdersAsync() => Business?.Withdrawals.RepeatAsync() ?? Task.CompletedTask;

    private async Task MendAsync()
    {
        await ReplaceNodesAsync();
        await Key.MendAsync();
        if (Business is not null)
            await Business.RepairAsync(mayAcceptLacks: 2 * Estate.Replaced >= Estate.Home.Enclaves.Count);
        if (Business is not null && Estate is { HasForgotten: true, Replaced: > 0 })
            await Business.AdoptAsync();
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
