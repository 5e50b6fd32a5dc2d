using System.Diagnostics;

namespace VaultGrid.Platform;

/// <summary>Answers the calls of devices and outer parts, each as far as its sender may go.</summary>
internal sealed class PlatformDesk(PlatformHome home) : IDisposable
{
    private static readonly TimeSpan Reread = TimeSpan.FromSeconds(1);

    private readonly Lock _gate = new();
    private readonly Recorder _recorder = new(home);
    private readonly HashSet<string> _damaged = [];
    private NodeQueue[] _queues = [];
    private long _read;

    // The operator adds and removes cards while the platform runs.
    public NodeQueue[] Queues
    {
        get
        {
            lock (_gate)
            {
                if (Stopwatch.GetElapsedTime(_read) < Reread)
                    return _queues;
                _read = Stopwatch.GetTimestamp();
                return _queues = [
                    .. home
                        .Nodes.Readable(Warn)
                        .Select(card => Array.Find(_queues, queue => queue.Card == card) ?? new NodeQueue(card, home)),
                ];
            }
        }
    }

    public async Task<Outcome<byte[]>> AnswerAsync(PublicIdentity peer, PlatformCall call, CancellationToken cancellationToken)
    {
        if (call is PlatformCall.Enrol enrol)
            return Nothing(home.Users.Enrol(peer.Id, enrol.Invitation));
        if (call is not (PlatformCall.Witness or PlatformCall.Deliver or PlatformCall.Fetch))
        {
            return home.Users.UserOf(peer.Id) is { } user
                ? await ServeAsync(user, peer, call, cancellationToken)
                : new Refusal(RefusalCode.CallerUnauthenticated, $"this device is not enrolled at '{home.Card.Name}'");
        }

        if (Array.Find(Queues, queue => queue.Card.Outer == peer) is not { } own)
            return new Refusal(
                RefusalCode.CallerUnauthenticated,
                "this node is unknown here: its card is added with 'vaultgrid-relay platform add'"
            );
        if (call is PlatformCall.Witness witness)
        {
            var now = DateTimeOffset.FromUnixTimeSeconds(home.Time.GetUtcNow().ToUnixTimeSeconds());
            return new Testimony(home.Marks.Witness(own.Card.Identity, witness.Mark), now).ToBytes();
        }

        return call is PlatformCall.Deliver deliver
            ? Bytes(own.Deliver(peer, deliver.Delivery, deliver.Fault))
            : (await own.FetchAsync(peer, cancellationToken)).ToBytes();
    }

    public void Dispose() => _recorder.Dispose();

    private static Outcome<byte[]> Nothing(Outcome<Done> outcome) => outcome.Then<byte[]>(_ => Array.Empty<byte>());

    private static Outcome<byte[]> Bytes<T>(Outcome<T> outcome)
        where T : IWired<T> => outcome.Then<byte[]>(value => value.ToBytes());

    private async Task<Outcome<byte[]>> ServeAsync(
        string user,
        PublicIdentity device,
        PlatformCall call,
        CancellationToken cancellationToken
    ) =>
        call switch
        {
            PlatformCall.ListNodes => new Several<NodeStanding>([.. Queues.Select(queue => queue.Standing())]).ToBytes(),
            PlatformCall.Admit admit => Nothing(home.Users.Admit(user, admit.Device, admit.IsAdmitted)),
            PlatformCall.GetStatement asked => home
                .Ledger.Find(user)
                .Then<byte[]>(terms => home.Ledger.StatementOf(terms, asked.Month).ToBytes()),
            PlatformCall.Record record => Bytes(await _recorder.RecordAsync(user, record, cancellationToken)),
            PlatformCall.TakeNonce take when Find(take.Node) is { } queue => Bytes(
                await queue.TakeNonceAsync(user, device, cancellationToken)
            ),
            PlatformCall.GetBatch get when Find(get.Node) is { } queue => Bytes(queue.BatchOf(get.Number)),
            PlatformCall.Submit submit when Find(submit.Node) is { } queue => queue.Submit(device, submit.Envelope)
                ?? await queue.CollectAsync(device, submit.Envelope.Nonce, cancellationToken),
            PlatformCall.Collect collect when Find(collect.Node) is { } queue => await queue.CollectAsync(
                device,
                collect.Nonce,
                cancellationToken
            ),
            _ => new Refusal(RefusalCode.NodeUnknown, $"the platform '{home.Card.Name}' does not serve this node"),
        };

    private void Warn(string card, string why)
    {
        if (_damaged.Add(card))
            Console.Error.WriteLine($"vaultgrid-relay: warning: {why}; delete that file and add the node's card again");
    }

    private NodeQueue? Find(Hash256 node) => Array.Find(Queues, queue => queue.Card.Identity.Id == node);
}
