using Microsoft.Extensions.DependencyInjection;
using VaultGrid.Grains.Enclaves;
using VaultGrid.Model.Wire;

namespace VaultGrid.Grains.Tests.SharedKeys;

/// <summary>
/// The silo's real attachments, which lose calls, or messages of ceremonies in them, on their way to enclaves while a test says so.
/// </summary>
internal sealed class LostMessages
{
    /// <summary>Which messages get lost, by the node that they are for.</summary>
    public Func<NodeId, CeremonyMessage, bool>? Loses { get; set; }

    /// <summary>Which openings of ceremonies get lost, by the node that they are for.</summary>
    public Func<NodeId, OpenCeremonyCall, bool>? LosesOpening { get; set; }

    /// <summary>Whether enclaves' answers get lost that tell of a ceremony's end.</summary>
    public bool LosesEnds { get; set; }

    /// <summary>What a call waits for on its way, by the node that it is for.</summary>
    public Func<NodeId, EnclaveCallKind, Task>? Holds { get; set; }

    /// <summary>Which nodes know no ledgers, as enclaves of 0.4.0.</summary>
    public Func<NodeId, bool>? LacksLedgers { get; set; }

    /// <summary>Told of each session that a node is asked to open.</summary>
    public Action<SessionPlan>? SeesSession { get; set; }

    /// <summary>Which nodes get no calls of sessions, as if they were down.</summary>
    public Func<NodeId, bool>? IsDown { get; set; }

    /// <summary>What a node answers in place of the statement about its share.</summary>
    public Func<NodeId, Refusal?>? RefusesToDescribe { get; set; }

    /// <summary>What the silo hears in place of a node's answer in a session.</summary>
    public Func<NodeId, SessionAnswer, Outcome<SessionAnswer>>? Changes { get; set; }

    /// <summary>Stands before the attachments that the silo was composed with.</summary>
    public void Attach(IServiceCollection services) => services.WrapEnclaves(inner => new Attachments(this, inner));

    private sealed class Attachments(LostMessages owner, IEnclaveAttachments inner) : IEnclaveAttachments
    {
        public IEnclavePort? Find(NodeId node) => inner.Find(node) is { } port ? new Port(owner, node, port) : null;
    }

    private sealed class Port(LostMessages owner, NodeId node, IEnclavePort inner) : IEnclavePort
    {
        public async Task<Outcome<ReadOnlyMemory<byte>>> CallAsync(
            EnclaveCallKind kind,
            ReadOnlyMemory<byte> body,
            CancellationToken cancellationToken
        )
        {
            if (owner.Holds is { } holds)
                await holds(node, kind).WaitAsync(cancellationToken);
            if (kind is EnclaveCallKind.AppendLedger or EnclaveCallKind.Ledgers && owner.LacksLedgers?.Invoke(node) is true)
                return new Refusal(RefusalCode.InputUnsupported, "this enclave doesn't know the call");
            if (kind == EnclaveCallKind.DescribeShare && owner.RefusesToDescribe?.Invoke(node) is { } refusal)
                return refusal;
            var isOfSession = kind is EnclaveCallKind.OpenSession or EnclaveCallKind.StepSession;
            if (isOfSession && owner.IsDown?.Invoke(node) is true)
                return new Refusal(RefusalCode.EnclaveDetached, "the call was lost");
            if (kind == EnclaveCallKind.OpenSession)
                owner.SeesSession?.Invoke(Plan(body));
            if (kind == EnclaveCallKind.OpenCeremony && owner.LosesOpening is { } isLost && isLost(node, Opening(body)))
                return new Refusal(RefusalCode.EnclaveDetached, "the call was lost");
            var answer = await inner.CallAsync(
                kind,
                kind == EnclaveCallKind.StepCeremony && owner.Loses is { } loses ? Without(body, loses) : body,
                cancellationToken
            );
            if (isOfSession && owner.Changes is { } change)
                return answer.Then(honest => Changed(honest, change));
            return
                owner.LosesEnds
                && kind is EnclaveCallKind.OpenCeremony or EnclaveCallKind.StepCeremony
                && answer.Is(out var said, out _)
                && IsEnd(said)
                ? new Refusal(RefusalCode.EnclaveDetached, "the answer was lost")
                : answer;
        }

        private static bool IsEnd(ReadOnlyMemory<byte> answer)
        {
            var reader = new WireReader(answer.Span);
            return CeremonyAnswer.Read(ref reader).Stage == CeremonyStage.Done;
        }

        private static SessionPlan Plan(ReadOnlyMemory<byte> body)
        {
            var reader = new WireReader(body.Span);
            return SessionPlan.Read(ref reader);
        }

        private static OpenCeremonyCall Opening(ReadOnlyMemory<byte> body)
        {
            var reader = new WireReader(body.Span);
            return OpenCeremonyCall.Read(ref reader);
        }

        private Outcome<ReadOnlyMemory<byte>> Changed(
            ReadOnlyMemory<byte> answer,
            Func<NodeId, SessionAnswer, Outcome<SessionAnswer>> change
        )
        {
            var reader = new WireReader(answer.Span);
            if (!change(node, SessionAnswer.Read(ref reader)).Is(out var changed, out var refusal))
                return refusal;
            var writer = new WireWriter();
            SessionAnswer.Write(writer, changed);
            return new ReadOnlyMemory<byte>(writer.ToArray());
        }

        private ReadOnlyMemory<byte> Without(ReadOnlyMemory<byte> body, Func<NodeId, CeremonyMessage, bool> loses)
        {
            var reader = new WireReader(body.Span);
            var call = StepCeremonyCall.Read(ref reader);
            var writer = new WireWriter();
            (call with { Messages = [.. call.Messages.Where(message => !loses(node, message))] }).Write(writer);
            return writer.ToArray();
        }
    }
}
