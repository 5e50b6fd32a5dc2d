using System.Collections.Concurrent;
using VaultGrid.Enclave.Contracts;
using EnclaveAnswer = VaultGrid.Outcome<System.ReadOnlyMemory<byte>>;

namespace VaultGrid.Testing;

/// <summary>
/// A silo in an attacker's hands: it stands between the real silo and every enclave, and passes on what no lie matches. Where a lie takes
/// a node, null means all of them.
/// </summary>
internal sealed class LyingSilo : IAsyncDisposable
{
    private readonly Lies<SiloCall, EnclaveAnswer> _lies = new();
    private readonly ConcurrentQueue<(SiloCall Call, EnclaveAnswer Answer)> _seen = new();
    private readonly ConcurrentDictionary<NodeId, EnclaveProxy> _proxies = new();

    /// <summary>Every call that reached an enclave through this silo in this test, with the true answer.</summary>
    public IReadOnlyCollection<(SiloCall Call, EnclaveAnswer Answer)> Seen => _seen;

    /// <summary>Steps in front of an enclave, and returns the socket for the real silo.</summary>
    public string Intercept(NodeId node, string enclave) =>
        _proxies
            .GetOrAdd(node, _ => new EnclaveProxy(enclave, (kind, body) => _lies.AnswerAsync(new SiloCall(node, kind, body), PassAsync)))
            .Socket;

    /// <summary>A node's real enclave, for calls that no honest silo would make: <c>Enclave(node).AskAsync(call, …)</c>.</summary>
    public IEnclavePort Enclave(NodeId node)
    {
        var others = _proxies.Where(other => other.Key.Cluster == node.Cluster && other.Key != node);
        return new WitnessedPort(_proxies[node].Enclave, [.. others.Select(other => other.Value.Enclave)]);
    }

    /// <summary>Answers the calls that match in any way; the other lies are made of this one.</summary>
    public void On(string name, Func<SiloCall, bool> matches, Func<SiloCall, Task<EnclaveAnswer>> answer) =>
        _lies.Add(name, matches, answer);

    public void On(NodeId? node, EnclaveCallKind kind, Func<SiloCall, Task<EnclaveAnswer>> answer) =>
        On($"{kind} at {node?.ToString() ?? "any node"}", call => call.Kind == kind && (node is null || call.Node == node), answer);

    /// <summary>Edits calls before the enclave sees them.</summary>
    public void ChangeCall(NodeId? node, EnclaveCallKind kind, Func<SiloCall, SiloCall> edit) =>
        On(node, kind, call => PassAsync(edit(call)));

    /// <summary>Edits an enclave's answers. Refusals pass unchanged.</summary>
    public void ChangeAnswer(NodeId? node, EnclaveCallKind kind, Func<ReadOnlyMemory<byte>, ReadOnlyMemory<byte>> edit) =>
        On(node, kind, async call => (await PassAsync(call)).Then<ReadOnlyMemory<byte>>(answer => edit(answer)));

    /// <summary>Keeps calls of these kinds from a node, as if it were down for them; all calls if no kind is given.</summary>
    public void Withhold(NodeId node, params EnclaveCallKind[] kinds) =>
        On(
            $"calls withheld from {node}",
            call => call.Node == node && (kinds.Length == 0 || kinds.Contains(call.Kind)),
            _ => Task.FromResult<EnclaveAnswer>(new Refusal(RefusalCode.EnclaveDetached, "withheld by the lying silo"))
        );

    /// <summary>Gives a node's last true answer to this kind of call again, whatever is asked.</summary>
    public void Replay(NodeId node, EnclaveCallKind kind)
    {
        var last = _seen.Last(seen => seen.Call.Node == node && seen.Call.Kind == kind).Answer;
        On(node, kind, _ => Task.FromResult(last));
    }

    /// <summary>Has another enclave answer in a node's place: calls of these kinds, or all if none is given.</summary>
    public void Substitute(NodeId node, IEnclavePort other, params EnclaveCallKind[] kinds) =>
        On(
            $"another enclave as {node}",
            call => call.Node == node && (kinds.Length == 0 || kinds.Contains(call.Kind)),
            call => other.CallAsync(call.Kind, call.Body, CancellationToken.None)
        );

    /// <summary>Sends a call to the real enclave.</summary>
    public async Task<EnclaveAnswer> PassAsync(SiloCall call)
    {
        var answer = await Enclave(call.Node).CallAsync(call.Kind, call.Body, CancellationToken.None);
        _seen.Enqueue((call, answer));
        return answer;
    }

    public IReadOnlyList<string> EndLies() => _lies.End();

    public void Forget() => _seen.Clear();

    public async ValueTask DisposeAsync()
    {
        foreach (var proxy in _proxies.Values)
            await proxy.DisposeAsync();
    }
}
