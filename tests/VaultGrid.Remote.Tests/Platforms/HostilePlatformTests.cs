using System.Collections.Concurrent;
using VaultGrid.Node;
using VaultGrid.Tunnels;

namespace VaultGrid.Remote.Tests;

/// <summary>A platform of the test's own reads and changes all that passes it. The user notices, and goes on with an honest one.</summary>
[Long]
public sealed class HostilePlatformTests
{
    [Theory]
    [InlineData("reads", "crooked")]
    [InlineData("repeats and reorders envelopes", "crooked")]
    [InlineData("changes envelopes", "honest")]
    [InlineData("names another sender", "honest")]
    [InlineData("swaps nonces", "honest")]
    [InlineData("swaps nodes", "honest")]
    [InlineData("puts in a nonce of its own", "honest")]
    [InlineData("gives an earlier answer", "honest")]
    [InlineData("speaks for the node", "honest")]
    public async Task It_learns_nothing_and_can_only_refuse_service(string trick, string servedBy)
    {
        await using var site = new RemoteSite();
        using var stop = new CancellationTokenSource();
        var (alps, andes) = (site.AddNode("alps", lamportHeight: 2), site.AddNode("andes", lamportHeight: 1));
        var (seen, earlier, isActive) = (new ConcurrentQueue<PlatformCall>(), Array.Empty<byte>(), false);
        site.AddPlatform("crooked", middleware: next => async (peer, call, cancellationToken) =>
            {
                seen.Enqueue(call);
                var answer = await next(peer, isActive && trick == "swaps nodes" ? ToAndes(call) : call, cancellationToken);
                if (!isActive && call is PlatformCall.Submit or PlatformCall.Collect && answer.Is(out var packet, out _))
                    earlier = packet;
                return isActive ? answer.Then(bytes => Tamper(call, bytes)) : answer;
            });
        site.AddPlatform("honest");
        var running = Task.WhenAll(site.Nodes.Select(node => site.Emulate(node, stop.Token)));
        var device = await site.AddDeviceAsync("laptop", "customer");
        await RemoteSite.ChangeAsync(device, new UserCommand.CreateKey("life-savings"), alps.Card).Must();

        // Without the batches that it has verified already.
        using var identity = IdentityFile.Open(Path.Combine(site.Folder, "laptop"), null).Value;
        using var restarted = new Client.Device.UserDevice(device.Home, identity, new() { Silence = Generous });
        isActive = true;
        var signed = await RemoteSite.SignAsync(restarted, "life-savings", Payment(0), alps.Card).Must();
        await stop.CancelAsync();
        await running.WaitAsync(Generous);

        Assert.Equal(servedBy, restarted.Platforms.Current);
        byte[] all = [.. seen.SelectMany(call => call.ToBytes())];
        byte[][] hidden =
        [
            "life-savings"u8.ToArray(),
            "create-key"u8.ToArray(),
            Hex.Decode(Payee.ToLowerInvariant()),
            signed.Parts[0].PublicKey,
            signed.Parts[0].Signature[..32],
        ];
        Assert.All(hidden, secret => Assert.Equal(-1, all.AsSpan().IndexOf(secret)));
        Assert.All(seen.OfType<PlatformCall.Deliver>().SelectMany(call => call.Delivery.Answers), answer =>
            Assert.Equal(default, answer.Meter)
        );
        var log = new List<AuditEntry>();
        foreach (var node in site.Nodes)
            _ = AuditListing.Follow(node.Node.Settings, 2, log.Add).Value;
        Assert.Equal(device.Home.History.Entries().Select(entry => entry.Id), log.Select(entry => entry.Request.ToString()).Distinct());

        PlatformCall ToAndes(PlatformCall call) =>
            call switch
            {
                PlatformCall.TakeNonce take => take with { Node = andes.Card.Identity.Id },
                PlatformCall.GetBatch get => get with { Node = andes.Card.Identity.Id },
                _ => call,
            };

        Outcome<byte[]> Tamper(PlatformCall call, byte[] bytes) =>
            (trick, call) switch
            {
                ("puts in a nonce of its own", PlatformCall.GetBatch) => (
                    Wired.Parse<NonceBatch>(bytes).Value with
                    {
                        Keys = [.. Enumerable.Repeat(X25519.PublicKey(Filled(1)), 128).SelectMany(key => key)],
                    }
                ).ToBytes(),
                ("gives an earlier answer", PlatformCall.Submit or PlatformCall.Collect) => earlier,
                ("speaks for the node", PlatformCall.Submit or PlatformCall.Collect) => new Refusal(
                    RefusalCode.KeyUnknown,
                    "you have no such key"
                ),
                (_, PlatformCall.Fetch or PlatformCall.Deliver) when Wired.Parse<Parcel>(bytes).Value is var parcel => (
                    parcel with
                    {
                        Envelopes = [.. parcel.Envelopes.SelectMany(Forward)],
                    }
                ).ToBytes(),
                _ => bytes,
            };

        IEnumerable<Envelope> Forward(Envelope envelope) =>
            trick switch
            {
                "repeats and reorders envelopes" =>
                [
                    envelope,
                    .. seen.OfType<PlatformCall.Submit>().Select(call => call.Envelope).Reverse(),
                ],
                "changes envelopes" => [envelope with { Packet = Flipped(envelope.Packet, 40) }],
                "names another sender" => [envelope with { Device = andes.Card.Outer }],
                "swaps nonces" => [seen.OfType<PlatformCall.Submit>().First().Envelope with { Nonce = envelope.Nonce }],
                _ => [envelope],
            };
    }

    [Fact]
    public async Task One_that_stalls_or_is_mute_is_given_up_and_none_speaks_for_a_node()
    {
        await using var site = new RemoteSite();
        var node = site.AddNode("alps", lamportHeight: 1).Card;
        site.AddPlatform("liar", middleware: _ =>
            (_, _, _) => Task.FromResult<Outcome<byte[]>>(new Refusal(RefusalCode.KeyUnknown, "gone"))
        );
        site.AddPlatform("mute", middleware: _ =>
            (_, _, cancellationToken) => new TaskCompletionSource<Outcome<byte[]>>().Task.WaitAsync(cancellationToken)
        );
        site.AddPlatform("slow", middleware: _ =>
            (_, _, _) => Task.FromResult<Outcome<byte[]>>(new Refusal(RefusalCode.ChannelWaiting, "soon"))
        );
        var device = await site.AddDeviceAsync(
            "laptop",
            null,
            new() { Silence = TimeSpan.FromSeconds(1), Patience = TimeSpan.FromMilliseconds(100) }
        );

        Assert.Matches(
            "'liar'.*'mute' does not answer.*'slow'",
            Refused(RefusalCode.GridUnavailable, await device.ListAsync(node).WaitAsync(Generous))
        );
    }
}
