namespace VaultGrid.Chain;

/// <summary>What the nodes have answered to one question, and what follows from it.</summary>
internal sealed class Poll<T>(int quorum)
    where T : notnull
{
    private readonly List<(string Node, T Value)> _values = [];
    private readonly List<(string Node, Refusal Refusal)> _refusals = [];

    public IEnumerable<T> Values => _values.Select(answer => answer.Value);

    public bool HasQuorum => _values.Count >= quorum;

    /// <summary>True where a quorum has answered, and the nodes that are still to answer have fallen silent before.</summary>
    public bool IsAllHeard(IEnumerable<RpcNode> open) => HasQuorum && open.All(node => node.IsSilent);

    public void Add(RpcNode node, Outcome<T> answer)
    {
        if (answer.Is(out var value, out var refusal))
            _values.Add((node.Name, value));
        else
            _refusals.Add((node.Name, refusal));
    }

    /// <summary>
    /// What a quorum says: a value, or a refusal that is about the chain and not about a node. Null where there is neither.
    /// </summary>
    public Outcome<T>? Agreed(Func<T, object> identity)
    {
        if (Values.GroupBy(identity).FirstOrDefault(same => same.Count() >= quorum) is { } values)
            return (Outcome<T>)values.First();
        var verdicts = _refusals.Select(answer => answer.Refusal).Where(IsVerdict).GroupBy(refusal => refusal.Code);
        return verdicts.FirstOrDefault(same => same.Count() >= quorum) is { } refusals
            ? (Outcome<T>)refusals.First()
            : default(Outcome<T>?);
    }

    /// <summary>What a quorum says of one part of the answers. A node that has null there says nothing.</summary>
    public TPart? AgreedOn<TPart>(Func<T, TPart?> part)
        where TPart : class
    {
        var said = _values.ConvertAll(answer => part(answer.Value));
        return said.Find(one => one is not null && said.Count(other => ReferenceEquals(one, other) || one.Equals(other)) >= quorum);
    }

    /// <summary>The highest value that a quorum reaches: fewer nodes can't raise it.</summary>
    public TValue AtLeast<TValue>(Func<T, TValue> of) => Values.Select(of).OrderDescending().ElementAt(quorum - 1);

    /// <summary>The lowest value that a quorum stays within: fewer nodes can't lower it.</summary>
    public TValue AtMost<TValue>(Func<T, TValue> of) => Values.Select(of).Order().ElementAt(quorum - 1);

    /// <summary>Why there is no answer, node by node.</summary>
    public Refusal Failure(Func<T, object> identity)
    {
        var sides = _values
            .GroupBy(answer => identity(answer.Value), answer => answer.Node)
            .Select((side, index) => $"{string.Join(", ", side.Order())}: {(index == 0 ? "one" : "another")} answer");
        var heard = string.Join("; ", sides.Concat(_refusals.Select(answer => $"{answer.Node}: {answer.Refusal.Detail}").Order()));
        return new Refusal(Cause(), quorum == 1 ? heard : $"{quorum} blockchain nodes must agree ({heard})");
    }

    private static bool IsVerdict(Refusal refusal) => refusal.Code is RefusalCode.ChainReverted or RefusalCode.ChainFunds;

    private RefusalCode Cause()
    {
        var spoken = _refusals.Select(answer => answer.Refusal).Where(refusal => refusal.Code != RefusalCode.ChainUnavailable).ToList();
        if (_values.Count + spoken.Count(IsVerdict) >= quorum)
            return RefusalCode.ChainDisputed;

        // A lasting cause is named only where the nodes that are merely down couldn't make up the quorum.
        if (_values.Count + _refusals.Count - spoken.Count(refusal => !IsVerdict(refusal)) >= quorum)
            return RefusalCode.ChainUnavailable;
        return spoken.Where(refusal => !IsVerdict(refusal)).CountBy(refusal => refusal.Code).MaxBy(code => code.Value).Key;
    }
}
