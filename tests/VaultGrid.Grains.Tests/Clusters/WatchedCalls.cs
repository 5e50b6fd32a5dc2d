using System.Collections.Concurrent;
using Microsoft.Extensions.DependencyInjection;
using VaultGrid.Grains.Enclaves;

namespace VaultGrid.Grains.Tests.Clusters;

/// <summary>The silo's real attachments, which note each call with its size, and refuse those that a test names.</summary>
internal sealed class WatchedCalls
{
    public ConcurrentQueue<(NodeId Node, EnclaveCallKind Kind, int Bytes)> Passed { get; } = new();

    /// <summary>The refusal that is answered in place of a call; null lets it pass.</summary>
    public Func<NodeId, EnclaveCallKind, RefusalCode?>? Refuses { get; set; }

    /// <summary>What a call waits for on its way to the enclave; null lets it pass.</summary>
    public Func<NodeId, EnclaveCallKind, Task?>? Delays { get; set; }

    /// <summary>Changes what a node says of itself.</summary>
    public Func<NodeId, EnclaveStatus, EnclaveStatus>? Misreports { get; set; }

    /// <summary>True for answers whose last byte is changed.</summary>
    public Func<NodeId, EnclaveCallKind, bool>? Garbles { get; set; }

    public void Attach(IServiceCollection services) => services.WrapEnclaves(inner => new Attachments(this, inner));

    private sealed class Attachments(WatchedCalls owner, IEnclaveAttachments inner) : IEnclaveAttachments
    {
        public IEnclavePort? Find(NodeId node) => inner.Find(node) is { } port ? new Port(owner, node, port) : null;
    }

    private sealed class Port(WatchedCalls owner, NodeId node, IEnclavePort inner) : IEnclavePort
    {
        public async Task<Outcome<ReadOnlyMemory<byte>>> CallAsync(
            EnclaveCallKind kind,
            ReadOnlyMemory<byte> body,
            CancellationToken cancellationToken
        )
        {
            if (owner.Refuses?.Invoke(node, kind) is { } code)
                return new Refusal(code, "not now");
            if (owner.Delays?.Invoke(node, kind) is { } delay)
                await delay;
            var answer = await inner.CallAsync(kind, body, cancellationToken);
            owner.Passed.Enqueue((node, kind, body.Length + (answer.Is(out var said, out _) ? said.Length : 0)));
            if (kind == EnclaveCallKind.Status && owner.Misreports is { } change && answer.Refusal is null)
                return Wire.Write(change(node, Wire.Read(said, EnclaveStatus.Read)).Write);
            if (answer.Refusal is null && owner.Garbles?.Invoke(node, kind) is true)
                return new ReadOnlyMemory<byte>([.. said.Span[..^1], (byte)(said.Span[^1] ^ 1)]);
            return answer;
        }
    }
}
