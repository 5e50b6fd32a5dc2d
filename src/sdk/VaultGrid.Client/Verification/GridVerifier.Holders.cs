namespace VaultGrid.Client;

// Shared keys at one site: a policy that isn't pinned yet takes the statements of more holders than can lie.
public sealed partial class GridVerifier
{
    private static readonly TimeSpan HolderPatience = TimeSpan.FromSeconds(1);

    // Pins what one member has stated, once that is enough.
    private async Task<Outcome<StateStatement>> AtOneSiteAsync(
        Outcome<StateStatement> stated,
        Question question,
        IReadOnlyList<ClusterId> clusters,
        Func<StatedKey, Refusal?> check,
        CancellationToken cancellationToken
    )
    {
        var pin = question.Pins.For(clusters[0]).Find(question.Key!.Value);
        if (stated.Is(out var state, out _) && HolderAgreement.IsNeeded(state.Key!, pin))
        {
            var heard = await HearHoldersAsync(state.Key!, question, clusters[0], cancellationToken).ConfigureAwait(false);

            // The first to answer may be the one that lies.
            if (!heard.Agree(state.Key!))
            {
                Refusal? Check(StatedKey key) => HolderAgreement.IsNeeded(key, pin) && !heard.Agree(key) ? heard.TooFew(key) : check(key);
                var other = await OneMemberAsync(question, clusters, Check, cancellationToken).ConfigureAwait(false);
                stated = other.Refusal is null ? other : heard.TooFew(state.Key!);
            }
        }

        if (stated.Is(out state, out _))
            Pins.Update(pins => pins.With(state.Key!, [clusters[0]]));
        return stated;
    }

    // All members are asked at once. Nobody waits for one that isn't needed.
    private async Task<HolderAgreement> HearHoldersAsync(StatedKey key, Question about, ClusterId home, CancellationToken cancellationToken)
    {
        var (question, heard) = (about with { Path = null }, new HolderAgreement(Pins, home));
        var running = new List<Task<Outcome<MemberStatement>>>();
        using var rest = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        try
        {
            List<ClusterId> stated = [.. key.Clusters.Union([home]).Where(cluster => question.Pins.CountSites([home, cluster]) == 1)];
            await AskAsync(stated).ConfigureAwait(false);
            await HearAsync(() => heard.Agree(key), Task.Delay(HolderPatience, Time, rest.Token)).ConfigureAwait(false);
            if (!heard.AgreeOnAny())
            {
                heard.First = await FirstHoldersAsync(key, cancellationToken).ConfigureAwait(false);
                if (!heard.AgreeOnAny())
                    await AskAsync([.. heard.SiteClusters.Except(stated)]).ConfigureAwait(false);
                await HearAsync(heard.AgreeOnAny, Task.Delay(Timeout.InfiniteTimeSpan, Time, rest.Token)).ConfigureAwait(false);
            }

            return heard;
        }
        finally
        {
            await rest.CancelAsync().ConfigureAwait(false);
        }

        async Task AskAsync(List<ClusterId> clusters)
        {
            foreach (var cluster in clusters)
            {
                if ((await _members.ReadChainsAsync(cluster, cancellationToken).ConfigureAwait(false)).Is(out var chains, out var refusal))
                    running.AddRange(chains.Candidates.Select(node => _members.AskAsync(node, chains, question, rest.Token)));
                else
                    heard.Add(refusal);
            }
        }

        async Task HearAsync(Func<bool> isOver, Task patience)
        {
            while (running.Count > 0 && !isOver() && !patience.IsCompleted)
            {
                await Task.WhenAny([.. running, patience]).ConfigureAwait(false);
                foreach (var ended in running.FindAll(call => call.IsCompleted))
                {
                    running.Remove(ended);
                    heard.Add((await ended.ConfigureAwait(false)).Then<StateStatement>(member => member.State));
                }
            }

            cancellationToken.ThrowIfCancellationRequested();
        }
    }

    // Of the statements that confirm a change, those whose policy may be pinned.
    private async Task<List<StateStatement>> AgreedAmongAsync(List<StateStatement> stated, CancellationToken cancellationToken)
    {
        var agreed = new List<StateStatement>();
        foreach (var state in stated.Where(state => state.Key is { Standing: KeyStanding.Held or KeyStanding.Deleted }))
        {
            var (key, heard) = (state.Key!, new HolderAgreement(Pins, state.Node.Cluster));
            stated.ForEach(other => heard.Add(other));
            var isNeeded = HolderAgreement.IsNeeded(key, Pins.Current.For(state.Node.Cluster).Find(key.Birth.Hash()));
            if (isNeeded && !heard.AgreeOnAny())
                heard.First = await FirstHoldersAsync(key, cancellationToken).ConfigureAwait(false);
            if (!isNeeded || heard.Agree(key))
                agreed.Add(state);
        }

        return agreed;
    }

    private async Task<HolderSet?> FirstHoldersAsync(StatedKey key, CancellationToken cancellationToken) =>
        (await CreationAsync(key.Birth.Hash(), cancellationToken).ConfigureAwait(false)).Is(out var creation, out _)
            ? ((ISharedKeyBirth)creation).Holders
            : null;
}
