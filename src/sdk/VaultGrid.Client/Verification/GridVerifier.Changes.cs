using VaultGrid.Model.Certificates;

namespace VaultGrid.Client;

// Results of requests. A change counts once all members state it, since a single one that lacks it goes on under the old rules.
public sealed partial class GridVerifier
{
    /// <summary>True for a request whose result <see cref="ConfirmAsync"/> confirms.</summary>
    public static bool CanConfirm(Request request) =>
        request is CreateKeyRequest or DealKeyRequest or ISharedKeyBirth || ExpectedChange.Of(request, default) is not null;

    /// <summary>
    /// Confirms a request that the grid calls done. A new key is confirmed by one member, whose creation record names the request. A change
    /// of a policy, shares, administrators, members or the Root, and a deletion, are confirmed by each member of the request's clusters.
    /// </summary>
    /// <param name="request">Your own copy of the request, for which <see cref="CanConfirm"/> holds.</param>
    /// <param name="status">The grid's answer.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    /// <returns>Who confirmed it. The change is complete only if <see cref="ChangeConfirmation.Unconfirmed"/> is empty.</returns>
    public async Task<Outcome<ChangeConfirmation>> ConfirmAsync(
        RequestDocument request,
        RequestStatus status,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(request);
        ArgumentNullException.ThrowIfNull(status);
        if (!CanConfirm(request.Request))
            throw new ArgumentException($"No enclave states the result of '{request.Request.Action}'.", nameof(request));
        if (status.Hash != request.Hash)
            return Unverified.Because($"the grid answered for another request than {request.Hash}");

        // An import is also for the old key's clusters, which needn't hold the new one.
        IReadOnlyList<ClusterId> clusters = (request.Request as ISharedKeyBirth)?.Holders.Clusters
            ?? request.Request.Clusters?.All
            ?? [request.Request.Cluster];
        if (ExpectedChange.Of(request.Request, status.Document ?? default) is not { } change)
            return await ConfirmBirthAsync(request, status.Key, clusters, cancellationToken).ConfigureAwait(false);

        var question = new Question(Pins.Current, change.Key) { IgnoresRevocation = request.Request is ChangeRootRequest };
        var (answers, isAcrossSites) = (new MemberAnswers(), question.Pins.CountSites(clusters) > 1);
        foreach (var cluster in clusters)
        {
            var read = await _members.ReadChainsAsync(cluster, cancellationToken).ConfigureAwait(false);
            var failure = read.Refusal
                ?? await answers.AskAllAsync(_members, read.Value, question, cancellationToken).ConfigureAwait(false);
            if (failure is not null && !isAcrossSites)
                return failure;
            if (failure is not null)
                answers.AddSilent(cluster, question.Pins, failure);
        }

        await PinStatedAsync(answers, question, clusters, cancellationToken).ConfigureAwait(false);
        var removed = request.Request is ChangeMembershipRequest members ? answers.RemovedBy(members.Membership) : [];
        return answers.Judge(change) with { Removed = removed };
    }

    /// <summary>Asks each holder for its receipt of a freeze. The freeze goes into the pins, so that a restore keeps it.</summary>
    /// <param name="freeze">Your own copy of the signed freeze.</param>
    /// <param name="clusters">The clusters that hold the key.</param>
    /// <param name="holders">Those of a verified shared key. With none, every member that doesn't answer counts as one.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public async Task<FreezeReceipts> ConfirmFreezeAsync(
        KeyFreeze freeze,
        IEnumerable<ClusterId> clusters,
        IReadOnlyList<NodeId> holders,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(freeze);
        Pins.Update(pins => pins.WithFreezes(FreezeSet.Of([.. pins.KnownFreezes().All, freeze])));

        var question = new Question(Pins.Current, freeze.Key) { Freezes = true };
        var answers = new MemberAnswers();
        foreach (var cluster in clusters.Distinct())
        {
            var read = await _members.ReadChainsAsync(cluster, cancellationToken).ConfigureAwait(false);
            var failure = read.Refusal
                ?? await answers.AskAllAsync(_members, read.Value, question, cancellationToken).ConfigureAwait(false);
            if (failure is not null)
                answers.AddSilent(cluster, question.Pins, failure);
        }

        return answers.Judge(freeze.Mark, holders);
    }

    /// <summary>Confirms that each member has these revocation lists, or newer ones.</summary>
    /// <param name="bundle">The bundle that was published.</param>
    /// <param name="clusters">The clusters that the grid reports. Those that the pins have of the same site are asked too.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public async Task<Outcome<ChangeConfirmation>> ConfirmListsAsync(
        AuthorityBundle bundle,
        IEnumerable<ClusterId> clusters,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(bundle);
        var lists = new List<StatedList>();
        foreach (var der in bundle.Lists)
        {
            if (!RevocationList.Parse(der.Span).Is(out var list, out var refusal))
                return refusal;
            lists.Add(StatedList.Of(list));
        }

        // Enclaves neither take nor state the list of a CA that is revoked.
        if (TrustedAuthorities.Restore(bundle.ToBytes()).Is(out var whole, out _))
            lists = [.. lists.Intersect(StatedList.AllOf(whole))];

        var question = new Question(Pins.Current);
        var pinned = question.Pins.Clusters.Where(pins => pins.Membership is not null).Select(pins => pins.Cluster).ToList();

        // A site can ask only its own nodes. The pins say which those are, so it can't hide one of its clusters behind another.
        List<ClusterId> reported = [.. clusters];
        var elsewhere = pinned.FindAll(cluster =>
            reported.Count > 0 && reported.TrueForAll(own => question.Pins.CountSites([own, cluster]) > 1)
        );
        var (answers, skipped) = (new MemberAnswers(), new List<ClusterId>());
        foreach (var cluster in pinned.Except(elsewhere).Union(reported).OrderBy(cluster => cluster.Number))
        {
            var read = await _members.ReadChainsAsync(cluster, cancellationToken).ConfigureAwait(false);
            if (!pinned.Contains(cluster) && !(read.Is(out var shown, out _) && shown.Newest?.Devices is not null))
                skipped.Add(cluster);
            else if (
                (read.Refusal ?? await answers.AskAllAsync(_members, read.Value, question, cancellationToken).ConfigureAwait(false)) is
                { } failure
            )
                return Unverified.Because($"no member of cluster {cluster} has confirmed the lists: {failure.Detail}");
        }

        return answers.Judge(ExpectedChange.OfLists(lists)) with
        {
            Skipped = skipped,
            Elsewhere = elsewhere,
        };
    }

    // A site or a holder that lies must not get a deletion or a policy into the pins.
    private async Task PinStatedAsync(
        MemberAnswers answers,
        Question question,
        IReadOnlyList<ClusterId> clusters,
        CancellationToken cancellationToken
    )
    {
        var stated = answers
            .Statements.Select(member => member.State)
            .Where(state => state.Key is { Standing: KeyStanding.Held or KeyStanding.Deleted })
            .ToList();
        if (stated is not [var any, ..])
            return;
        if (await SitesOfAsync(any.Key!.Birth, question.Pins, clusters, cancellationToken).ConfigureAwait(false) is not { } sites)
            return;

        if (sites == 1)
            stated = await AgreedAmongAsync([.. answers.Statements.Select(member => member.State)], cancellationToken)
                .ConfigureAwait(false);
        var agreed = stated
            .GroupBy(state => (state.Key!.Standing, state.Key.Policy, state.Key.PolicyNumber))
            .Where(same => sites == 1 || question.Pins.CountSites(same.Select(state => state.Node.Cluster)) > SiteRefusals.FaultyOf(sites));
        foreach (var state in agreed.SelectMany(same => same))
            Pins.Update(pins => pins.With(state.Key!, [state.Node.Cluster]));
    }

    // How many sites have a say in a key; null if that isn't known. The request may come from a site that left the others out of it.
    private async Task<int?> SitesOfAsync(
        BirthRecord birth,
        PinSet pins,
        IReadOnlyList<ClusterId> asked,
        CancellationToken cancellationToken
    )
    {
        if (!pins.HasSeveralSites || !birth.Kind.IsShared())
            return pins.CountSites(asked);

        var pinned = pins.ClustersOf(birth.Hash()).ToList();
        var sites = pins.CountSites([.. asked, .. pinned]);
        if (sites > 1)
            return sites;
        if ((await CreationAsync(birth.Hash(), cancellationToken).ConfigureAwait(false)).Is(out var creation, out _))
            return pins.CountSites([.. asked, .. ((ISharedKeyBirth)creation).Holders.Clusters]);
        return pinned.Count > 0 ? sites : null;
    }

    private async Task<Outcome<ChangeConfirmation>> ConfirmBirthAsync(
        RequestDocument request,
        Hash256? key,
        IReadOnlyList<ClusterId> clusters,
        CancellationToken cancellationToken
    )
    {
        if (key is not { } hash)
            return Unverified.Because("the grid calls the request done, and names no key");
        var stated = await StateAsync(hash, null, clusters, Check, cancellationToken).ConfigureAwait(false);
        return stated.Then<ChangeConfirmation>(state => new ChangeConfirmation([state.Node], []));

        // Anybody can name the request in a creation record, and for a key that isn't shared one member's word would do.
        Refusal? Check(StatedKey born) =>
            born.Birth.Request == request.Hash && (request.Request is not ISharedKeyBirth shared || shared.Kind == born.Birth.Kind)
                ? null
                : Unverified.Because($"the key {hash} that the grid shows was made by another request");
    }
}
