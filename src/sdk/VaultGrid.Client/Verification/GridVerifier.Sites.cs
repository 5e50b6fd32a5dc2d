using System.Collections.Concurrent;

namespace VaultGrid.Client;

// Keys across sites: a site may lie together with its enclaves, so no single member's statement is enough.
public sealed partial class GridVerifier
{
    private readonly ConcurrentDictionary<Hash256, Request> _creations = new();

    private static Refusal? KeyMissing(StateStatement state, Question question) =>
        state.Key is null or { Standing: KeyStanding.Released } || (question.Path is not null && state.Account is null)
            ? Unverified.Because($"node {state.Node} doesn't hold the key {question.Key}")
            : null;

    // Whether a key is across sites is not the grid's to say: the pins and its creation request know it too.
    private async Task<Outcome<StateStatement>> AmongSitesAsync(
        Question question,
        IReadOnlyList<ClusterId> clusters,
        Func<StatedKey, Refusal?> check,
        CancellationToken cancellationToken
    )
    {
        var (hash, pins) = (question.Key!.Value, question.Pins);
        Task<Outcome<StateStatement>>? asked = null;
        if (pins.CountSites(clusters) == 1 && !await IsSharedAsync().ConfigureAwait(false))
            return await AloneAsync().ConfigureAwait(false);

        // Only a shared key has such evidence.
        if (!(await CreationAsync(hash, cancellationToken).ConfigureAwait(false)).Is(out var creation, out var refusal))
            return await IsSharedAsync().ConfigureAwait(false) ? refusal : await AloneAsync().ConfigureAwait(false);

        List<ClusterId> known = [.. clusters.Union(pins.ClustersOf(hash)).Union(((ISharedKeyBirth)creation).Holders.Clusters)];
        if (pins.CountSites(known) == 1)
            return await AloneAsync().ConfigureAwait(false);

        var agreed = await AgreedAsync(question, known, new SiteAgreement(pins, creation, known), Check, cancellationToken)
            .ConfigureAwait(false);
        if (agreed.Is(out var state, out _))
            Pins.Update(current => current.With(state.Key!, state.Key!.Clusters.Union(pins.ClustersOf(hash)).Append(clusters[0])));
        return agreed;

        Task<Outcome<StateStatement>> OneAsync() => asked ??= OneMemberAsync(question, clusters, check, cancellationToken);

        async Task<Outcome<StateStatement>> AloneAsync() =>
            await AtOneSiteAsync(await OneAsync().ConfigureAwait(false), question, clusters, check, cancellationToken)
                .ConfigureAwait(false);

        async Task<bool> IsSharedAsync() =>
            (await OneAsync().ConfigureAwait(false)).Is(out var alone, out _) && alone.Key!.Birth.Kind.IsShared();

        Refusal? Check(StateStatement stated) =>
            stated.Key is { Standing: not KeyStanding.Deleted } held && !held.Clusters.Contains(clusters[0])
                ? Unverified.Because($"cluster {clusters[0]} holds no share of the key {hash}")
                : known
                    .Select(cluster => KeyChecks.AgainstPin(stated.Key!, pins.For(cluster).Find(hash), stated.Node))
                    .FirstOrDefault(older => older is not null)
                    ?? check(stated.Key!);
    }

    // All clusters are asked at once, and nobody waits for a site that isn't needed.
    private async Task<Outcome<StateStatement>> AgreedAsync(
        Question question,
        List<ClusterId> clusters,
        SiteAgreement agreement,
        Func<StateStatement, Refusal?> check,
        CancellationToken cancellationToken
    )
    {
        using var rest = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var running = clusters.ConvertAll(cluster => _members.AnyAsync(cluster, question, Take, rest.Token));
        var refusals = new List<Refusal>();
        try
        {
            while (running.Count > 0)
            {
                var ended = await Task.WhenAny(running).ConfigureAwait(false);
                running.Remove(ended);
                if ((await ended.ConfigureAwait(false)).Refusal is { } refusal)
                    refusals.Add(refusal);
                if (Passing() is { } state)
                    return state;
            }
        }
        finally
        {
            await rest.CancelAsync().ConfigureAwait(false);
        }

        if (agreement.Agreed is [var contradicting, ..])
            return check(contradicting)!;
        var few = $"too few holders of the key {question.Key} state the same; {agreement.Count} answered";
        return refusals.Find(MemberQueries.IsFinal)
            ?? (
                refusals.Exists(refusal => refusal.Code.IsRetriable())
                    ? new Refusal(RefusalCode.GridUnavailable, few)
                    : Unverified.Because(refusals is [var first, ..] ? $"{few}: {first.Detail}" : few)
            );

        StateStatement? Passing() => agreement.Agreed.FirstOrDefault(state => check(state) is null);

        Refusal? Take(MemberStatement member) =>
            KeyMissing(member.State, question)
            ?? (
                agreement.Take(member.State) || Passing() is not null
                    ? null
                    : new Refusal(RefusalCode.GridUnavailable, $"other holders of cluster {member.State.Node.Cluster} don't answer")
            );
    }

    private async Task<Outcome<Request>> CreationAsync(Hash256 key, CancellationToken cancellationToken)
    {
        if (_creations.TryGetValue(key, out var known))
            return known;

        var told = await _grid.SharedKeys.GetEvidenceAsync(key, cancellationToken).ConfigureAwait(false);
        return told.Then(evidence => CreationEvidence.In(evidence, key)).Then<Request>(creation => _creations[key] = creation.Request);
    }
}
