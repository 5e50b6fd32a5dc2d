namespace VaultGrid.Simulation;

/// <summary>A key with f = 1 that the first nodes generate together.</summary>
internal sealed class SharedKey(Estate estate, KeyPolicy first, KeyKind kind, int holders) : KeptKey(estate, first)
{
    // Holders that lag and a database that was emptied both look like a loss for some seconds.
    private static readonly TimeSpan BeforeRestoring = TimeSpan.FromSeconds(30);

    private SharedBackup? _backup;
    private TimeSpan? _beyondRepairSince;

    /// <summary>A new machine has its share, and the refresh that voids the lost one is still to come.</summary>
    public event Action? HolderReplaced;

    /// <summary>The relay lists a rejected policy in the history that the next restore reads.</summary>
    public bool HasForgedHistory { get; set; }

    private Site Home => Estate.Home;

    private IEnumerable<NodeId> AllNodes => Estate.Enclaves.Select(enclave => enclave.Node);

    public override async Task CreateAsync()
    {
        var nodes = AllNodes.Take(holders).ToList();
        var request = Admins.Papers.Generate(First, kind, nodes) with { Devices = Estate.DevicesOf(nodes) };
        Key = (await Admins.EnactAsync(Home, Admins.Across(request, nodes), First.ToUtf8())).Key!.Value;
    }

    public override async Task BackUpAsync() => _backup = await SharedBackup.TakeAsync(Estate, Key);

    /// <summary>The yearly test, which ends with a new backup if the safe's is outdated.</summary>
    public async Task TestBackupAsync()
    {
        if (await _backup!.TestAsync(Estate))
            return;
        await BackUpAsync();
        await _backup.TestAsync(Estate);
    }

    public async Task RefreshAsync(Site site)
    {
        var told = await ToldKey.AskAsync(site, Key);
        await Admins.EnactAsync(site, Admins.Across(Admins.Papers.Refresh(told.Version), told.Nodes));
    }

    public Task ReshareAsync(Site site, Dice dice) => ReshareAsync(site, DrawHolders(dice));

    public async Task ReshareAsync(Site site, List<NodeId> nodes)
    {
        var told = await ToldKey.AskAsync(site, Key);
        var request = Admins.Papers.Reshare(told.Version, nodes) with { Devices = Estate.DevicesOf(nodes) };
        if (told.Nodes.Except(nodes).Any())
            Estate.HolderChanges.Add(Estate.World.Now);
        await Admins.EnactAsync(site, Admins.Across(request, nodes.Union(told.Nodes)));
        Estate.World.Reach(Mark.Reshared);
        await BackUpAsync();
    }

    /// <summary>A site signs only while it is a holder.</summary>
    public async Task TakeSitesBackAsync()
    {
        if (Estate.Sites.Except((await ToldKey.AskAsync(Home, Key)).Nodes.Select(Estate.SiteOf)).Any())
            await ReshareAsync(Home, [.. AllNodes.Take(holders)]);
    }

    /// <summary>Restores the key to other holders, from just enough of its files.</summary>
    public Task RestoreAsync(Dice dice) => RestoreAsync(_backup! with { Files = dice.Some(2, _backup.Files) }, DrawHolders(dice));

    /// <summary>Restores the key to the nodes that are not away.</summary>
    public Task RestoreWithoutAsync(NodeId away) => RestoreAsync(_backup!, [.. AllNodes.Where(node => node != away).TakeLast(holders)]);

    public override async Task MendAsync()
    {
        var told = await ToldKey.FindAsync(Home, Key);
        if (told is null || await NeedsRestoreAsync())
        {
            await RestoreInTimeAsync(told?.Nodes ?? _backup!.Holders);
            return;
        }

        try
        {
            await RepairAsync(told);
            _beyondRepairSince = null;
        }
        catch (SetbackException setback) when (setback.Message.Contains("if that lasts, restore the key", StringComparison.Ordinal))
        {
            await RestoreInTimeAsync(told.Nodes);
        }
        catch (SetbackException)
        {
            _beyondRepairSince = null;
            throw;
        }

        await ReplaceKeeperAsync();
    }

    private async Task RepairAsync(ToldKey told)
    {
        foreach (var (node, lost) in told.Holders.Where(holder => holder.Device != Estate.Devices[holder.Node]))
        {
            await Admins.EnactAsync(Home, Admins.Across(Admins.Papers.ReplaceHolder(Key, node, lost, Estate.Devices[node]), told.Nodes));
            Estate.World.Trace.Tell($"the new machine of node {node} is a holder");
            HolderReplaced?.Invoke();
        }

        foreach (var share in (await StatusAsync()).Holders.Where(share => share.State != "held"))
            await EndsAsync($"the repair of {share.Node}", Home.Grid.SharedKeys.RepairAsync(Key, share.Node, default));
        if ((await ToldKey.AskAsync(Home, Key)).Version.Holders.Any(holder => holder.Device != Estate.Devices[holder.Node]))
            await VoidLostSharesAsync();
    }

    /// <summary>The holders have the version in force, and nobody keeps another share.</summary>
    public async Task DemandWholeAsync()
    {
        var (version, shares) = ((await ToldKey.AskAsync(Home, Key)).Version, (await StatusAsync()).Holders);
        if (version.Holders.FirstOrDefault(holder => holder.Device != Estate.Devices[holder.Node]) is { } lost)
            throw new SetbackException($"the share of the lost machine of node {lost.Node} still counts");
        if (shares.FirstOrDefault(share => share.State != "held") is { } lacking)
            throw new SetbackException($"node {lacking.Node} is {lacking.State}");

        var question = new Model.Wire.WireWriter();
        new BindingCeremonyCall(Key, null).Write(question);
        if (
            Estate.Enclaves.FirstOrDefault(one => one.Answer(EnclaveCallKind.BindingCeremony, question.Written).Refusal is null) is
            { } bound
        )
            throw new SetbackException($"node {bound.Node} is still bound by a ceremony");

        if (await FindKeeperAsync(Estate.Enclaves, version) is { } keeper)
            throw new SetbackException($"node {keeper.Node} has left the holders, and keeps its share");
    }

    protected override async Task UpdateBackupAsync(Site site)
    {
        var told = await ToldKey.AskAsync(site, Key);
        _backup = _backup! with { Later = told.Evidence.Changes, Voucher = told.Voucher };
    }

    public override async Task<(KeyPolicy Policy, IReadOnlyList<NodeId> Holders)> DescribeAsync(Site site)
    {
        var told = await ToldKey.AskAsync(site, Key);
        return (KeyPolicy.Parse(told.Evidence.Policy.Span).Value, told.Nodes);
    }

    // As the guide's KeySurvey.
    private async Task<bool> NeedsRestoreAsync()
    {
        var asked = Home.Grid.SharedKeys.GetAsync(Key, default);
        if ((await asked).Refusal?.Code == RefusalCode.KeyUnknown)
            return true;
        var key = await asked.OrSetback();
        return key.Holders.Count(share => share.State == "held") <= key.Faulty || key.Binding is { CanEnd: false };
    }

    private static async Task EndsAsync(string what, Task<Outcome<CeremonyStatus>> call)
    {
        if (!(await call).Is(out var ceremony, out var refusal) || ceremony.State != "done")
            throw new SetbackException($"{what}: {refusal?.ToString() ?? ceremony!.Refusal?.Detail ?? "it goes on"}");
    }

    // Often those that are furthest from the first holders, which chance alone would hardly give.
    private List<NodeId> DrawHolders(Dice dice) => dice.OneIn(3) ? [.. AllNodes.TakeLast(holders)] : dice.Some(holders, AllNodes);

    private Task<SharedKeyStatus> StatusAsync() => Home.Grid.SharedKeys.GetAsync(Key, default).OrSetback();

    // A node that is no holder of the version, and has a share.
    private async Task<SimulatedEnclave?> FindKeeperAsync(IEnumerable<SimulatedEnclave> among, KeyVersion version)
    {
        foreach (var outsider in among.ExceptBy(version.Holders.Select(holder => holder.Node), enclave => enclave.Node))
        {
            var status = await Estate.SiteOf(outsider.Node).Grid.GetNodeAsync(outsider.Node, default).OrSetback();
            if (status.Keys.Any(held => held.Key == Key))
                return outsider;
        }

        return null;
    }

    // As the manual advises, but only once a grid that has lost data has long tried in vain. Any other keeper must stay a fault.
    private async Task ReplaceKeeperAsync()
    {
        const int InVain = 100;
        var doubters = Estate.Enclaves.Where(enclave => Estate.HasForgotten && enclave.UnprovenVersions > InVain).ToList();
        if (doubters is [] || await FindKeeperAsync(doubters, (await ToldKey.AskAsync(Home, Key)).Version) is not { } keeper)
            return;
        keeper.Kill();
        Estate.Lost.Add(keeper);
        throw new SetbackException($"node {keeper.Node} can't verify that it has left the holders, so it is replaced");
    }

    // As the guide's KeyRefreshes: administrators approve a refresh only after the holders have refused the one that needs no request.
    private async Task VoidLostSharesAsync()
    {
        var held = Home.Grid.SharedKeys.RefreshAsync(Key, default);
        var isRefused = (await held).Is(out var ceremony, out _) && ceremony.Refusal?.Code == RefusalCode.StateConflict.Name();
        if (isRefused && (await StatusAsync()).Binding is null)
        {
            Estate.World.Trace.Tell($"the operator has a refresh approved: {ceremony!.Refusal!.Detail}");
            await RefreshAsync(Home);
            return;
        }

        await EndsAsync("the refresh that voids the lost share", held);
    }

    private async Task RestoreInTimeAsync(IReadOnlyList<NodeId> nodes)
    {
        var now = Estate.World.Clock.Elapsed;
        if (now - (_beyondRepairSince ??= now) < BeforeRestoring)
            throw new SetbackException("too few holders have their shares, or are free");
        await RestoreAsync(_backup!, nodes, Estate.Sites.Count > 1 ? await FindBestInformedAsync() : Home);
        _beyondRepairSince = null;
    }

    // As docs/more/sites.md says: a restore comes from a site that knows the newest policy.
    private async Task<Site> FindBestInformedAsync()
    {
        var told = await Task.WhenAll(Estate.Sites.Select(site => ToldKey.FindAsync(site, Key)));
        var numbers = told.Select(key => key is null ? 0 : KeyPolicy.Parse(key.Evidence.Policy.Span).Value.Number);
        return Estate.Sites.Zip(numbers).MaxBy(one => one.Second).First;
    }

    private async Task RestoreAsync(SharedBackup backup, IReadOnlyList<NodeId> nodes, Site? site = null)
    {
        site ??= Home;
        var told = await ToldKey.FindAsync(site, Key);
        if (HasForgedHistory && told is not null && Rejected is not null)
            told = told with { Evidence = ForgedHistory.With(told.Evidence, Rejected, Admins.Papers) };
        HasForgedHistory = false;
        await backup.RestoreAsync(Estate, site, told, nodes);
        Estate.World.Reach(Mark.KeyRestored);
    }
}
