using VaultGrid.Model.Certificates;

namespace VaultGrid.Client;

// Results of requests. A change counts once all members state it, since a single one that lacks it goes on under the old rules.
public sealed partial class GridVerifier
{
    /// <summary>True for a request whose result <see cref="ConfirmAsync"/> confirms.</summary>
    public static bool CanConfirm(Request request) =>
        request is CreateKeyRequest or DealKeyRequest or ISharedKeyBirth || ExpectedChange.Of(request, default) is not null;

    /// <summary>
    /// Confirms a request that the grid calls done. A new key is confirmed by one member, whose birth record names the request. A change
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
            return await ConfirmBirthAsync(request.Hash, status.Key, clusters, cancellationToken).ConfigureAwait(false);

        var question = new Question(Pins.Current, change.Key) { IgnoresRevocation = request.Request is ChangeRootRequest };
        var answers = new MemberAnswers();
        foreach (var cluster in clusters)
        {
            if (!(await _members.ReadChainsAsync(cluster, cancellationToken).ConfigureAwait(false)).Is(out var chains, out var refusal))
                return refusal;
            if (await answers.AskAllAsync(_members, chains, question, cancellationToken).ConfigureAwait(false) is { } failure)
                return failure;
        }

        foreach (var state in answers.Statements.Select(member => member.State))
        {
            if (state.Key is { Standing: KeyStanding.Held or KeyStanding.Deleted } key)
                Pins.Update(pins => pins.With(pins.For(state.Node.Cluster).Advance(key)));
        }

        var removed = request.Request is ChangeMembershipRequest members ? answers.RemovedBy(members.Membership) : [];
        return answers.Judge(change) with { Removed = removed };
    }

    /// <summary>Confirms that each member has these revocation lists, or newer ones.</summary>
    /// <param name="bundle">The bundle that was published.</param>
    /// <param name="clusters">The clusters that the grid reports. Those in the pins are asked too.</param>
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
        var (answers, skipped) = (new MemberAnswers(), new List<ClusterId>());
        foreach (var cluster in pinned.Union(clusters).OrderBy(cluster => cluster.Number))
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
        };
    }

    private async Task<Outcome<ChangeConfirmation>> ConfirmBirthAsync(
        Hash256 request,
        Hash256? key,
        IReadOnlyList<ClusterId> clusters,
        CancellationToken cancellationToken
    )
    {
        if (key is not { } hash)
            return Unverified.Because("the grid calls the request done, and names no key");
        var stated = await StateAsync(hash, null, clusters, Check, cancellationToken).ConfigureAwait(false);
        return stated.Then<ChangeConfirmation>(state => new ChangeConfirmation([state.Node], []));

        Refusal? Check(StatedKey born) =>
            born.Birth.Request == request ? null : Unverified.Because($"the key {hash} that the grid shows was made by another request");
    }
}
