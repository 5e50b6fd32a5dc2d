using System.Text;

namespace VaultGrid.Testing.Chains;

/// <summary>A JSON-RPC endpoint of a <see cref="MemoryChain"/>, and what is wrong with it.</summary>
public sealed class MemoryNode
{
    private readonly MemoryChain _chain;
    private readonly IRpcMethods _methods;
    private readonly List<(WrongAnswer Kind, int After)> _due = [];
    private ulong? _stalledAt;

    internal MemoryNode(MemoryChain chain, Uri url)
    {
        (_chain, Url) = (chain, url);
        _methods = chain.MethodsOf(this);
    }

    /// <summary>Names each method after it has acted, and before its caller has the answer.</summary>
    public event Action<string>? Called;

    /// <summary>Its address for a <see cref="MemoryNodeHandler"/>. No name server knows the host.</summary>
    public Uri Url { get; }

    /// <summary>
    /// How many of the newest blocks it lacks; for this node, their transactions still wait. Raising this takes its height back, as when a
    /// gateway turns to a slower node.
    /// </summary>
    public int Lag
    {
        get => field + (int)(_chain.Height - _stalledAt ?? 0);
        set;
    }

    /// <summary>While true, it takes no new blocks, so its <see cref="Lag"/> grows.</summary>
    public bool IsStalled
    {
        get => _stalledAt is not null;
        set => _stalledAt = value ? _stalledAt ?? _chain.Height : null;
    }

    /// <summary>While true, it takes no connection.</summary>
    public bool IsDown { get; set; }

    /// <summary>Makes a mistake in one answer that it would change, once <paramref name="after"/> such answers were right.</summary>
    public void AnswerWronglyOnce(WrongAnswer kind, int after = 0)
    {
        if (!_chain.WrongAnswers.Contains(kind))
            throw new ArgumentOutOfRangeException(nameof(kind), kind, "Nodes of this family don't make that mistake.");
        lock (_chain.Gate)
            _due.Add((kind, after));
    }

    /// <summary>Ends its outage and its lag, and calls off the mistakes that it hasn't made yet.</summary>
    public void Recover()
    {
        lock (_chain.Gate)
        {
            (IsDown, IsStalled, Lag) = (false, false, 0);
            _due.Clear();
        }
    }

    /// <summary>Answers one request. On Bitcoin, the path may name a wallet.</summary>
    /// <exception cref="HttpRequestException">The node is down.</exception>
    public byte[] Answer(string path, ReadOnlySpan<byte> body)
    {
        if (IsDown)
            throw new HttpRequestException(HttpRequestError.ConnectionError, $"{Url.Host} is down.");

        var request = JsonNode.Parse(body)!;
        var method = request["method"].Text();
        var answer = new JsonObject { ["jsonrpc"] = "2.0", ["id"] = request["id"]?.DeepClone() };
        try
        {
            lock (_chain.Gate)
                answer["result"] = _methods.Call(path, method, request["params"]?.AsArray() ?? []);
        }
        catch (RpcException error)
        {
            answer["error"] = new JsonObject { ["code"] = error.Code, ["message"] = error.Message };
        }

        Called?.Invoke(method);
        return Encoding.UTF8.GetBytes(answer.ToJsonString());
    }

    /// <summary>True while it has this mistake still to make.</summary>
    public bool IsDue(WrongAnswer kind) => _due.Exists(due => due.Kind == kind);

    /// <summary>True where this mistake is due, which uses it up.</summary>
    internal bool Errs(WrongAnswer kind)
    {
        var place = _due.FindIndex(due => due.Kind == kind);
        if (place < 0)
            return false;
        _due[place] = (kind, _due[place].After - 1);
        return _due.RemoveAll(due => due.After < 0) > 0;
    }

    /// <summary>Passes on a transaction that this node finds valid.</summary>
    internal void Relay(Action admit, Func<RpcException> spent)
    {
        if (Errs(WrongAnswer.LostAfterAccepting))
            return;
        try
        {
            admit();
        }
        catch (RpcException) when (Lag > 0)
        {
            // A block that this node lacks rules the transaction out, and its sender isn't told.
        }

        if (Errs(WrongAnswer.ErrorAfterTaking))
            throw RpcException.Internal();
        if (Errs(WrongAnswer.SpentAfterTaking))
            throw spent();
    }
}
