namespace VaultGrid.Client;

/// <summary>The statement of each member of some clusters, or why there is none.</summary>
internal sealed class MemberAnswers
{
    private readonly List<(NodeId Node, Outcome<MemberStatement> Answer)> _answers = [];

    public IEnumerable<MemberStatement> Statements => _answers.Where(each => each.Answer.Refusal is null).Select(each => each.Answer.Value);

    /// <summary>Asks the members of one more cluster.</summary>
    /// <returns>A refusal if not even the members are known.</returns>
    public async Task<Refusal?> AskAllAsync(
        MemberQueries members,
        RecordChains chains,
        Question question,
        CancellationToken cancellationToken
    )
    {
        var answers = new Dictionary<NodeId, Outcome<MemberStatement>>();
        VerifiedCluster? newest = null;

        // The grid proposes whom to ask. The newest record that a member states decides, and may add nodes that the grid left out.
        for (var nodes = chains.Candidates.ToList(); nodes.Count > 0; nodes = [.. (newest?.Members ?? []).Except(answers.Keys)])
        {
            var asked = await Task.WhenAll(nodes.Select(node => members.AskAsync(node, chains, question, cancellationToken)))
                .ConfigureAwait(false);
            foreach (var (node, answer) in nodes.Zip(asked))
            {
                answers[node] = answer;
                if (answer.Is(out var member, out _) && member.Cluster.Membership!.Number > (newest?.Membership!.Number ?? 0))
                    newest = member.Cluster;
            }
        }

        if (answers.Count == 0)
            return Unverified.Because($"the grid shows no membership record of cluster {chains.Cluster}");
        foreach (var node in newest?.Members ?? [.. answers.Keys])
        {
            var isReplaced = answers[node].Is(out var member, out _) && !newest!.Names(member.Device);
            _answers.Add((node, isReplaced ? Unverified.Because("a device key that was replaced signed for it") : answers[node]));
        }

        return null;
    }

    /// <summary>Notes a cluster of which nothing is shown, under the members that the pins know, or under its first node.</summary>
    public void AddSilent(ClusterId cluster, PinSet pins, Refusal why)
    {
        var members = pins.For(cluster).Devices.Where(device => device.Member).Select(device => device.Node);
        foreach (var node in members.DefaultIfEmpty(new NodeId(cluster, 1)))
            _answers.Add((node, why));
    }

    public FreezeReceipts Judge(FreezeMark freeze, IReadOnlyList<NodeId> holders) =>
        FreezeReceipts.Of(freeze, holders, _answers.Select(each => (each.Node, each.Answer.Then<StateStatement>(member => member.State))));

    public ChangeConfirmation Judge(ExpectedChange change)
    {
        // Members that hold no share of a shared key have nothing to change. Its holders do, and so does whoever says to be one.
        var keys = Statements.Select(member => member.State.Key).OfType<StatedKey>().ToList();
        var isShared = keys.Exists(key => key.Birth.Kind.IsShared() && key.Standing != KeyStanding.Released);
        var holders = keys.SelectMany(key => key.Holders).ToHashSet();
        var (confirmed, unconfirmed) = (new List<NodeId>(), new List<UnconfirmedNode>());
        foreach (var (node, answer) in _answers)
        {
            if (!answer.Is(out var member, out var refusal))
                unconfirmed.Add(new(node, refusal.Detail));
            else if (isShared && !holders.Contains(node) && member.State.Key is null or { Standing: KeyStanding.Released })
                continue;
            else if (change.Lack(member) is { } lack)
                unconfirmed.Add(new(node, lack));
            else
                confirmed.Add(node);
        }

        var elsewhere = holders.Except(_answers.Select(each => each.Node));
        unconfirmed.AddRange(
            elsewhere.Select(node => new UnconfirmedNode(node, "it holds a share, and is no member of the request's clusters"))
        );
        return new ChangeConfirmation(confirmed, unconfirmed);
    }

    /// <summary>The nodes whose devices a membership record no longer names.</summary>
    public IReadOnlyList<NodeId> RemovedBy(Hash256 membership)
    {
        var steps = Statements.SelectMany(member => member.Cluster.Memberships.Zip(member.Cluster.Memberships.Skip(1)));
        if (steps.FirstOrDefault(step => step.Second.Hash() == membership) is not ({ } before, { } after))
            return [];
        return
        [
            .. before
                .Nodes.Select(index => new NodeId(before.Cluster, index))
                .Where(node =>
                    !after.Nodes.Contains(node.Index) || (before.DeviceOf(node) is { } device && device != after.DeviceOf(node))
                ),
        ];
    }
}
