using System.Diagnostics;

namespace VaultGrid.Client.Device;

/// <summary>
/// Takes an order to a node through one platform, and believes that platform nothing: nonces carry the node's signatures, answers open
/// under the tunnel's key alone.
/// </summary>
internal sealed class Courier(PlatformCard card, SecretIdentity identity, DeviceOptions options) : IDisposable
{
    private const int Attempts = 4,
        KeptBatches = 64;

    private static readonly TimeSpan Breath = TimeSpan.FromMilliseconds(20),
        WorthTelling = TimeSpan.FromSeconds(8);

    private readonly RecentlyUsed<(NodeCard Node, uint Number), SharedCall<Outcome<NonceBatch>>> _batches = new(KeptBatches);

    public PlatformClient Platform { get; } = new(card, identity, options.Silence);

    /// <summary>The node's reply; a refusal here is the platform's, or about it.</summary>
    public async Task<Outcome<Reply>> CarryAsync(Errand errand, CancellationToken cancellationToken)
    {
        var waited = Stopwatch.StartNew();
        for (var attempt = 1; ; attempt++)
        {
            // A power cut at the node may take the answer and leave the nonce spent. The order is safe to send again.
            var reply = await TryAsync(errand, waited, cancellationToken);
            if (reply.Refusal?.Code != RefusalCode.CallReplayed || attempt == Attempts)
                return reply;
        }
    }

    public void Dispose() => Platform.Dispose();

    private async Task<Outcome<Reply>> TryAsync(Errand errand, Stopwatch waited, CancellationToken cancellationToken)
    {
        var (node, order) = (errand.Node, errand.Order);
        var (id, take) = (node.Identity.Id, new PlatformCall.TakeNonce(node.Identity.Id));
        if (
            !(await PatientlyAsync(take, take, waited, cancellationToken))
                .Then(bytes => Wired.Parse<NonceId>(bytes))
                .Is(out var nonce, out var refusal)
        )
            return refusal;
        var batch = await BatchAsync(node, nonce.Batch).WaitAsync(cancellationToken);
        if (
            !batch
                .Then(signed => signed.KeyOf(nonce, options.Time.GetUtcNow()))
                .Then(key => Seal(node, nonce, key, order))
                .Is(out var sent, out refusal)
        )
            return refusal;

        using var tunnel = sent.Tunnel;
        var answer = await PatientlyAsync(
            new PlatformCall.Submit(id, sent.Envelope),
            new PlatformCall.Collect(id, nonce),
            waited,
            cancellationToken
        );
        if (answer.Refusal?.Code == RefusalCode.GridUnavailable)
            errand.NoteLostAnswer();
        return answer
            .Then(packet =>
                packet.Length > 0
                    ? tunnel.Open(packet)
                    : new Refusal(RefusalCode.CallReplayed, $"the node '{node.Name}' could not open what it was brought")
            )
            .Then(content => Wired.Parse<Reply>(content));
    }

    private Outcome<(Envelope Envelope, Tunnel Tunnel)> Seal(NodeCard node, NonceId nonce, byte[] key, byte[] order)
    {
        using var ephemeral = SecretBytes.Random(X25519.Length);
        return Envelope.Seal(identity, ephemeral, node.Identity, nonce, key, order);
    }

    private async Task<Outcome<byte[]>> PatientlyAsync(
        PlatformCall first,
        PlatformCall again,
        Stopwatch waited,
        CancellationToken cancellationToken
    )
    {
        var answer = await Platform.AskAsync(first, cancellationToken);
        for (var isTold = false; answer.Refusal is { Code: RefusalCode.ChannelWaiting } waiting && waited.Elapsed < options.Patience; )
        {
            if (!isTold && (isTold = waited.Elapsed > WorthTelling))
                options.Progress?.Invoke($"waiting: {waiting.Detail}");
            await Task.Delay(Breath, cancellationToken);
            answer = await Platform.AskAsync(again, cancellationToken);
        }

        return answer;
    }

    // A batch never changes, so it is fetched and verified once for all its nonces.
    private Task<Outcome<NonceBatch>> BatchAsync(NodeCard node, uint number)
    {
        var anyAge = Freshness.NoOlderThan(TimeSpan.MaxValue, options.Time);
        return _batches.GetOrAdd((node, number), new()).RunAsync(FetchAsync, anyAge, reuseIf: batch => batch.Refusal is null);

        async Task<Outcome<NonceBatch>> FetchAsync() =>
            (await Platform.AskAsync<NonceBatch>(new PlatformCall.GetBatch(node.Identity.Id, number), CancellationToken.None)).Then(batch =>
                batch.Verify(node, card.Identity.Id)
            );
    }
}
