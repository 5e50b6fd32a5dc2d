using System.Collections.Concurrent;
using System.Security.Cryptography;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Client;

/// <summary>Asks a cluster's members for statements, verifies them, and advances the cluster's pins. Safe from any thread.</summary>
internal sealed class MemberQueries(IVaultGrid grid, GridPins pins, KnownAuthorities authorities, TimeProvider time)
{
    private static readonly TimeSpan HedgingDelay = TimeSpan.FromSeconds(1);

    private readonly ConcurrentDictionary<ClusterId, RecordChains> _chains = new();
    private readonly ConcurrentDictionary<ClusterId, NodeId> _lastAnswered = new();
    private readonly AttestedMembers _attested = new(grid, time);

    /// <summary>True for a refusal that another member, or another cluster, would repeat.</summary>
    public static bool IsFinal(Refusal refusal) => refusal.Code is RefusalCode.PolicyPath or RefusalCode.CallerRate;

    /// <summary>Reads a cluster's records from the grid.</summary>
    public async Task<Outcome<RecordChains>> ReadChainsAsync(ClusterId cluster, CancellationToken cancellationToken) =>
        (await grid.GetClusterRecordsAsync(cluster, cancellationToken).ConfigureAwait(false)).Then<RecordChains>(records =>
            _chains[cluster] = new RecordChains(cluster, records)
        );

    /// <summary>The first statement of a member that passes a check.</summary>
    public async Task<Outcome<MemberStatement>> AnyAsync(
        ClusterId cluster,
        Question question,
        Func<MemberStatement, Refusal?> check,
        CancellationToken cancellationToken
    )
    {
        // Records that were read before are good until the cluster changes, and then its statements don't fit them.
        if (_chains.TryGetValue(cluster, out var known))
        {
            var answer = await FirstAsync(known, question, check, cancellationToken).ConfigureAwait(false);
            if (answer.Refusal is not { } failure || IsFinal(failure))
                return answer;
        }

        return (await ReadChainsAsync(cluster, cancellationToken).ConfigureAwait(false)).Is(out var chains, out var refusal)
            ? await FirstAsync(chains, question, check, cancellationToken).ConfigureAwait(false)
            : refusal;
    }

    /// <summary>
    /// The first statement of a pinned device that passes a check. It may be old, so it proves only what never changes. In return it takes
    /// one call that is the same in every run, whose answer people can carry across an air gap.
    /// </summary>
    public Task<Outcome<StateStatement>> AnyPinnedAsync(
        ClusterId cluster,
        Question question,
        Func<StateStatement, Refusal?> check,
        CancellationToken cancellationToken
    )
    {
        var devices = question.Pins.For(cluster).Devices.Where(device => device.Member).ToList();
        var query = new StateQuery(new byte[32]) { Key = question.Key, Path = question.Path };
        return FirstAsync(cluster, devices.Select(device => device.Node), AskPinnedAsync, check, cancellationToken);

        async Task<Outcome<StateStatement>> AskPinnedAsync(NodeId node, CancellationToken cancel)
        {
            var answer = await grid.GetNodeStateAsync(node, query, cancel).ConfigureAwait(false);
            if (!answer.Then(signed => MemberStatement.VerifySignature(signed, node, query)).Is(out var said, out var refusal))
                return refusal;
            if (!devices.Contains(new DevicePin(node, said.Device.Key.Hash, Member: true)))
                return Unverified.Because($"the device key that signed for node {node} isn't pinned");
            return await DistrustAsync(node, said.Device, question, cancel).ConfigureAwait(false) is { } distrusted
                ? distrusted
                : said.State;
        }
    }

    /// <summary>The statement of one node.</summary>
    public async Task<Outcome<MemberStatement>> AskAsync(
        NodeId node,
        RecordChains chains,
        Question question,
        CancellationToken cancellationToken
    )
    {
        var query = new StateQuery(RandomNumberGenerator.GetBytes(32))
        {
            Key = question.Key,
            Path = question.Path,
            Freezes = question.Freezes,
        };
        if (!(await grid.GetNodeStateAsync(node, query, cancellationToken).ConfigureAwait(false)).Is(out var signed, out var refusal))
            return refusal;
        if (!MemberStatement.Verify(signed, node, query, chains, question.Pins).Is(out var statement, out refusal))
            return refusal;
        if (!(await RootsUpToAsync(statement, chains, question, cancellationToken).ConfigureAwait(false)).Is(out var roots, out refusal))
            return refusal;
        if (await DistrustAsync(node, statement.Device, question, cancellationToken).ConfigureAwait(false) is { } distrusted)
            return distrusted;
        pins.Update(current => current.With(current.For(node.Cluster).Advance(statement.Cluster)));
        return statement with { Roots = roots };
    }

    private async Task<Refusal?> DistrustAsync(
        NodeId node,
        RoleCertificate device,
        Question question,
        CancellationToken cancellationToken
    ) =>
        !question.IgnoresRevocation && await CheckCertificateAsync(device, cancellationToken).ConfigureAwait(false) is { } revoked
            ? Unverified.Because(revoked.Detail)
            : await _attested.CheckAsync(node, device.Key.Hash, question.Pins, cancellationToken).ConfigureAwait(false);

    // The member's Root must be one of the client's that hasn't ended, or follow the client's newest by approved records.
    private async Task<Outcome<List<Hash256>>> RootsUpToAsync(
        MemberStatement member,
        RecordChains chains,
        Question question,
        CancellationToken cancellationToken
    )
    {
        var stated = member.State.Root;
        if (!authorities.Current.Roots.Any(IsStated) && chains.FollowRoots(member.State, authorities.Current, question.Pins) is { } later)
        {
            _ = authorities.PinLaterRoots(later);
            await TakePublishedAsync(cancellationToken).ConfigureAwait(false);
        }

        var known = authorities.Current;
        return known.Roots.FirstOrDefault(IsStated) is { } root && known.EndedSince(root) is null
            ? known.Roots.Take(known.Roots.IndexOf(root) + 1).Select(each => new Hash256(each.Thumbprint.Span)).ToList()
            : Unverified.Because($"node {member.State.Node} has another Root than the client's CA bundle");

        bool IsStated(RoleCertificate each) => new Hash256(each.Thumbprint.Span) == stated;
    }

    private async Task TakePublishedAsync(CancellationToken cancellationToken)
    {
        var published = await grid.GetAuthoritiesAsync(cancellationToken).ConfigureAwait(false);
        _ = published.Then(file => AuthorityBundle.ParsePem(file.Pem)).Then(bundle => authorities.Take(bundle, time.GetUtcNow()));
    }

    private Task<Outcome<MemberStatement>> FirstAsync(
        RecordChains chains,
        Question question,
        Func<MemberStatement, Refusal?> check,
        CancellationToken cancellationToken
    ) =>
        FirstAsync(chains.Cluster, chains.Candidates, (node, cancel) => AskAsync(node, chains, question, cancel), check, cancellationToken);

    // A node that is silent for a moment is not given up: the next one is asked beside it.
    private async Task<Outcome<T>> FirstAsync<T>(
        ClusterId cluster,
        IEnumerable<NodeId> nodes,
        Func<NodeId, CancellationToken, Task<Outcome<T>>> ask,
        Func<T, Refusal?> check,
        CancellationToken cancellationToken
    )
        where T : notnull
    {
        var preferred = _lastAnswered.GetValueOrDefault(cluster);
        var waiting = new Queue<NodeId>(nodes.OrderBy(node => node != preferred));
        var (running, refusals) = (new List<(NodeId Node, Task<Outcome<T>> Call)>(), new List<Refusal>());
        using var rest = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        try
        {
            while (waiting.Count + running.Count > 0)
            {
                if (waiting.TryDequeue(out var node))
                    running.Add((node, ask(node, rest.Token)));
                var hedge = Task.Delay(waiting.Count > 0 ? HedgingDelay : Timeout.InfiniteTimeSpan, time, rest.Token);
                await Task.WhenAny([.. running.Select(each => each.Call), hedge]).ConfigureAwait(false);
                cancellationToken.ThrowIfCancellationRequested();
                if (running.Find(each => each.Call.IsCompleted) is not (var asked, { } ended))
                    continue;

                running.Remove((asked, ended));
                var answer = await ended.ConfigureAwait(false);
                if ((answer.Refusal ?? check(answer.Value)) is not { } refusal)
                {
                    _lastAnswered[cluster] = asked;
                    return answer;
                }

                if (IsFinal(refusal))
                    return refusal;
                refusals.Add(refusal);
            }
        }
        finally
        {
            await rest.CancelAsync().ConfigureAwait(false);
        }

        return refusals.Count == 0
            ? Unverified.Because($"the grid shows no membership record of cluster {cluster}")
            : refusals.Find(refusal => refusal.Code == RefusalCode.GridUnverified)
                ?? refusals.Find(refusal => !refusal.Code.IsRetriable())
                ?? new Refusal(RefusalCode.GridUnavailable, $"no member of cluster {cluster} answers: {refusals[0].Detail}");
    }

    // A CA can't name a device, but it can revoke one. The client's bundle may be older than the CA that issued the certificate.
    private async Task<Refusal?> CheckCertificateAsync(RoleCertificate device, CancellationToken cancellationToken)
    {
        var refusal = Check();
        if (refusal?.Code is not (RefusalCode.CertificateUntrusted or RefusalCode.RevocationsMissing))
            return refusal;
        await TakePublishedAsync(cancellationToken).ConfigureAwait(false);
        return Check();

        Refusal? Check() => authorities.Verify(device, CertificateRole.Device, time.GetUtcNow(), OverdueLists.Tolerated).Refusal;
    }
}

/// <summary>A question to members.</summary>
/// <param name="Pins">The pins as they were before anybody was asked: no honest answer is older, while later pins may be newer.</param>
/// <param name="Key">The hash of a key's creation record.</param>
/// <param name="Path">A path of that key.</param>
internal sealed record Question(PinSet Pins, Hash256? Key = null, DerivationPath? Path = null)
{
    /// <summary>True to confirm a change of the Root: the members' certificates may have ended with the old one.</summary>
    public bool IgnoresRevocation { get; init; }

    /// <summary>True to have the key's freezes stated.</summary>
    public bool Freezes { get; init; }
}
