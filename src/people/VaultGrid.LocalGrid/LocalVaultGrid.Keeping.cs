namespace VaultGrid.LocalGrid;

/// <content>What a grid needs that stays up, and one that goes on after it was left.</content>
public sealed partial class LocalVaultGrid
{
    private static readonly TimeSpan ListsAreLookedAt = TimeSpan.FromHours(6);
    private static readonly TimeSpan Again = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan StartsAreAwaited = TimeSpan.FromSeconds(15);

    /// <summary>Starts every process again that dies, and renews revocation lists in time, until it is told to stop.</summary>
    /// <exception cref="LocalGridException">
    /// A process dies at once whenever it is started; the message says which, and how its log ends.
    /// </exception>
    /// <exception cref="OperationCanceledException">It was told to stop.</exception>
    public Task KeepUpAsync(CancellationToken cancellationToken) =>
        Together.UntilFirstEndsAsync(end => [.. Keepers().Select(keeper => keeper.KeepAsync(end)), KeepListsAsync(end)], cancellationToken);

    /// <summary>The keys of the first cluster, the oldest first.</summary>
    public async Task<IReadOnlyList<KeyId>> KeysAsync(CancellationToken cancellationToken)
    {
        var page = await Client
            .ListKeysAsync(Clusters.First(), new PageQuery { Limit = PageQuery.LimitMax }, cancellationToken)
            .ConfigureAwait(false);
        return [.. Steps.Done(page, "listing the keys").Items.OrderBy(key => key.Created).Select(key => key.KeyId)];
    }

    /// <summary>Waits until no node of a cluster is held for its start. It doesn't wait while one of them or a silo is down.</summary>
    public async Task WitnessStartsAsync(ClusterId cluster, CancellationToken cancellationToken)
    {
        if (!_options.HasWitnesses || NodesOf(cluster) == 1)
            return;
        var needed = Nodes.Where(node => node.Id.Cluster == cluster).Select(node => node.Process).ToList();
        if (_options.Inside is null)
            needed.AddRange(Silos);

        using var once = NewClient(retries: 0);
        var began = _time.GetTimestamp();
        while (needed.TrueForAll(process => process.IsRunning))
        {
            // A silo carries the witnesses' statements when it finds a node held. One that has just started may be too slow to say so.
            if (!(await once.GetClusterAsync(cluster, cancellationToken).ConfigureAwait(false)).Is(out var status, out _))
                return;
            if (status.Nodes.FirstOrDefault(node => node.Phase is "held" or "detached") is not { } waiting)
                return;
            if (_time.GetElapsedTime(began) > StartsAreAwaited)
            {
                Say($"node {waiting.Node} is still {waiting.Phase}: if a member is retired or lost, start with --without-witnesses");
                return;
            }

            await Task.Delay(LocalProcess.AskEvery, _time, cancellationToken).ConfigureAwait(false);
        }
    }

    private async Task MakeAsync(KeyId? key, CancellationToken cancellationToken)
    {
        await CertifyAsync(cancellationToken).ConfigureAwait(false);
        await FormClustersAsync(cancellationToken).ConfigureAwait(false);
        if (key is { } name)
            await CreateKeysAsync(name, cancellationToken).ConfigureAwait(false);
        if (_options.Database is not null)
            LeftGrid.MarkOutsideDatabase(Directory);
        if (_options.Directory is not null)
            _directory.Keep();
    }

    private async Task GoOnAsync(KeyId? key, CancellationToken cancellationToken)
    {
        await Task.WhenAll(Clusters.Select(cluster => WitnessStartsAsync(cluster, cancellationToken))).ConfigureAwait(false);
        await RenewListsAsync(cancellationToken).ConfigureAwait(false);
        if (key is not { } name)
            return;
        var keys = await KeysAsync(cancellationToken).ConfigureAwait(false);
        if (!keys.Contains(name))
            throw new LocalGridException(
                $"the grid in {Directory} has the keys {string.Join(", ", keys)}, but not '{name}': leave --key out, or name another directory"
            );
    }

    private IEnumerable<Keeper> Keepers()
    {
        foreach (var node in Nodes)
            yield return Keep(node.Processes, cancel => RestartAsync(node.Id, cancel));
        foreach (var silo in Silos)
            yield return Keep([silo], cancel => StartSiloAsync(silo, cancel));
        if (!IsOneProcess)
            yield return Keep([Relay], StartSiloAsync);
        if (_ownDatabase is { } database)
            yield return Keep([database.Server], cancel => database.StartAsync(_options.StepTimeout, cancel));
    }

    private Keeper Keep(IReadOnlyList<LocalProcess> processes, Func<CancellationToken, Task> startAgain) =>
        new(processes, startAgain, Say, _time);

    private async Task KeepListsAsync(CancellationToken cancellationToken)
    {
        for (var pause = ListsAreLookedAt; ; )
        {
            await Task.Delay(pause, _time, cancellationToken).ConfigureAwait(false);
            try
            {
                await RenewListsAsync(cancellationToken).ConfigureAwait(false);
                pause = ListsAreLookedAt;
            }
            catch (LocalGridException failed)
            {
                // The silo is being started again, perhaps: no reason to end all.
                pause = Again;
                Say($"{failed.Message}: it is tried again in {pause.TotalSeconds:0} s");
            }
        }
    }

    // Enclaves refuse approvals under lists that are overdue. What was written by an earlier try, and never reached the grid, is told too.
    private async Task RenewListsAsync(CancellationToken cancellationToken)
    {
        Ceremony.RenewLists();
        var told = await Client.PublishAuthoritiesAsync(Ceremony.Bundle(), cancellationToken).ConfigureAwait(false);
        if (told.Refusal is not { Code: RefusalCode.RevocationsStale })
            _ = Steps.Done(told, "publishing the revocation lists");
    }
}
