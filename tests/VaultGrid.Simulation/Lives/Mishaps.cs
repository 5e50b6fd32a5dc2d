namespace VaultGrid.Simulation;

/// <summary>What befalls machines. Each mishap tells the story what it has drawn, and one that passes ends by itself.</summary>
internal sealed class Mishaps(Estate estate)
{
    private readonly List<(Site Site, string Folder, TimeSpan Taken)> _databases = [];
    private readonly Dictionary<NodeId, (Hash256 Device, DirectorySnapshot Disk)> _disks = [];
    private readonly List<string> _lasting = [];
    private TaskCompletionSource _calm = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>The steps of all mishaps so far.</summary>
    public List<Task> Begun { get; } = [];

    private World World => estate.World;

    /// <summary>Cuts short all that still lasts.</summary>
    public async Task EndAsync()
    {
        _calm.SetResult();
        foreach (var enclave in estate.Enclaves)
            enclave.Intercept = null;
        await Task.WhenAll(Begun);
        _calm = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }

    /// <summary>Switches something on, and after a drawn time off, unless the same mishap of another step still lasts.</summary>
    public async Task LastAsync(string what, Dice dice, Action<bool> set)
    {
        var seconds = dice.Of(1, 5, 20, 60);
        World.Trace.Tell($"{what}, for up to {seconds} s");
        _lasting.Add(what);
        set(true);
        await Task.WhenAny(World.SleepAsync(seconds), _calm.Task);
        _lasting.Remove(what);
        if (!_lasting.Contains(what))
            set(false);
    }

    /// <summary>Takes the copies that databases and disks can go back to.</summary>
    public async Task CopyAsync()
    {
        foreach (var enclave in estate.Enclaves.Except(estate.Lost))
            _disks[enclave.Node] = (estate.Devices[enclave.Node], enclave.CopyDisk());
        foreach (var site in estate.Sites)
            await site.WhileUpAsync(() => _databases.Add((site, site.Database.Copy(), World.Clock.Elapsed)));
    }

    public Task KillNodesAsync(Dice dice, int count) =>
        Task.WhenAll(
            dice.Some(count, estate.Enclaves)
                .Select(enclave => LastAsync($"node {enclave.Node} is down", dice, isDown =>
                    {
                        if (isDown)
                            enclave.Kill();
                        else if (!estate.Lost.Contains(enclave))
                            enclave.Start();
                    }))
        );

    public Task PauseNodeAsync(Dice dice)
    {
        var enclave = dice.Of(estate.Enclaves);
        return LastAsync($"node {enclave.Node} hangs", dice, hangs => (hangs ? (Action)enclave.Pause : enclave.Resume)());
    }

    public Task LieAsync(Dice dice) =>
        LastAsync($"node {estate.Liar.Node} lies", dice, lies => estate.Liar.Liar = lies ? new Liar(dice) : null);

    /// <summary>Stops and starts the nodes in good order, as an upgrade does.</summary>
    public void RestartNodes()
    {
        foreach (var enclave in estate.Enclaves.Where(enclave => enclave.IsRunning))
        {
            enclave.Stop();
            enclave.Start();
        }
    }

    public void LoseNodes(Dice dice, int count) => dice.Some(count, estate.Enclaves).ForEach(Lose);

    public void LoseAtWord(Dice dice)
    {
        var enclave = dice.Of(estate.Enclaves);
        LastWord.Await(enclave, dice, stage =>
        {
            World.Trace.Tell($"node {enclave.Node} says its last word: {stage}");
            Lose(enclave);
        });
    }

    public void Lose(SimulatedEnclave enclave)
    {
        World.Trace.Tell($"node {enclave.Node} is lost with its disk");
        estate.Lost.Add(enclave);
        estate.Troubles.OnNodeLost(enclave.Node);
        estate.Troubles.CountsLost.IsSet |= !estate.Setup.IsShared;
        enclave.Kill();
    }

    // Nothing notices a node that goes back together with its witnesses (threat-model.md). So it happens once, beside the same peers.
    public bool PutDiskBack(SimulatedEnclave enclave)
    {
        if (estate.Lost.Count > 0 || estate.Devices.Any(node => _disks.GetValueOrDefault(node.Key).Device != node.Value))
        {
            World.Trace.Tell("no disk goes back, since a node was lost after the copy");
            return false;
        }

        World.Trace.Tell($"node {enclave.Node} starts from a copy of its disk");
        estate.Lost.Add(enclave);
        enclave.PutBack(_disks[enclave.Node].Disk);
        enclave.Start();
        estate.Troubles.OnNodeLost(enclave.Node);
        estate.Troubles.CountsLost.IsSet = true;
        _disks.Clear();
        return true;
    }

    /// <summary>A disk goes back. Its witnesses notice, and the administrators let the node go on all the same.</summary>
    public async Task RestoreNodeAsync(SimulatedEnclave enclave)
    {
        if (!PutDiskBack(enclave))
            return;
        var losses = estate.Troubles.Losses;
        await World.SleepAsync(12);
        var status = await estate.Home.Grid.GetNodeAsync(enclave.Node, default).OrSetback();
        if (status is not { Phase: "held", VersionedPart: { } part })
            return;
        estate.Judge.Forget(estate.Devices[enclave.Node]);
        estate.NodesRestored++;
        await estate.Admins.EnactAsync(
            estate.Home,
            estate.Admins.Papers.Restore(enclave.Node.Index, part) with
            {
                Freezes = estate.Admins.PinnedFreezes,
            }
        );
        World.Reach(Mark.NodeRestored);
        if (estate.Troubles.Losses == losses)
            estate.Lost.Remove(enclave);
    }

    public Task KillSiloAsync(Dice dice)
    {
        var site = dice.Of(estate.Sites);
        return site.RestartAsync(() => World.Trace.Tell($"the silo of {site.Name} is killed"), dice.Of(0, 2, 10));
    }

    public Task FailCommitsAsync(Dice dice) => AtDatabaseAsync(dice, "fails commits", (database, on) => database.Outage = on ? dice : null);

    public Task FillDiskAsync(Dice dice) => AtDatabaseAsync(dice, "has a full disk", (database, on) => database.IsFull = on);

    public Task FailOverAsync(Dice dice)
    {
        var site = dice.Of(estate.Sites);
        return site.WhileUpAsync(() => GoBack(_databases.FindLast(copy => copy.Site == site), "under its running silo"));
    }

    public Task RestoreDatabaseAsync(Dice dice)
    {
        var copy = dice.Of(_databases);
        return copy.Site.RestartAsync(() => GoBack(copy, "and its silo starts again"));
    }

    public Task LoseDatabaseAsync(Dice dice)
    {
        var site = dice.Of(estate.Sites);
        return site.RestartAsync(() =>
        {
            World.Trace.Tell($"{site.Name} starts with an empty database");
            estate.OnForgetting(site, copied: null);
            estate.Troubles.OnDatabaseLost();
            site.Database.Wipe();
        });
    }

    private async Task AtDatabaseAsync(Dice dice, string what, Action<SimulatedDatabase, bool> set)
    {
        var (site, outage) = (dice.Of(estate.Sites), Task.CompletedTask);
        await site.WhileUpAsync(() => outage = LastAsync($"the database of {site.Name} {what}", dice, on => set(site.Database, on)));
        await outage;
    }

    private void GoBack((Site Site, string Folder, TimeSpan Taken) copy, string how)
    {
        World.Trace.Tell($"the database of {copy.Site.Name} goes back to {Trace.Format(copy.Taken)}, {how}");
        estate.OnForgetting(copy.Site, copy.Taken);
        copy.Site.Database.GoBackTo(copy.Folder);
    }
}
