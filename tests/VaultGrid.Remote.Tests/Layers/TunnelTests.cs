using System.Text.Json;
using VaultGrid.Tunnels;

namespace VaultGrid.Remote.Tests;

public sealed class TunnelTests
{
    private static readonly SecretIdentity Device = Party(1),
        Node = Party(2),
        Other = Party(3);
    private static readonly SecretBytes Ours = Filled(4),
        Theirs = Filled(5);
    private static readonly Handshake Agreed = new(
        TunnelLayer.Inner,
        Device.Public,
        Node.Public,
        X25519.PublicKey(Ours),
        X25519.PublicKey(Theirs)
    );

    [Fact]
    public async Task An_implementation_in_JavaScript_computes_the_same_bytes()
    {
        var run = await NodeScripts.RunAsync("tunnel.mjs", "");
        Assert.True(run.ExitCode == 0, run.Error);

        using var seed = Filled(6);
        var lamport = LamportSigner.Create(seed, 1);
        for (var spent = 0; spent < 5; spent++)
            lamport.Sign(seed, default);
        var batch = NonceBatch.Sign(
            Node,
            lamport,
            seed,
            Other.Public.Id,
            DateTimeOffset.FromUnixTimeSeconds(1_800_000_000),
            Agreed.ResponderEphemeral
        );
        var envelope = Envelope.Seal(Device, Ours, Node.Public, new NonceId(5, 0), batch.Keys, "order"u8.ToArray()).Value.Envelope;
        using var outer = Tunnel.Initiate(Agreed with { Layer = TunnelLayer.Outer, Responder = Other.Public }, Device, Ours).Value;
        var ours = new Dictionary<string, byte[]>
        {
            ["identity"] = Device.Public.ToBytes(),
            ["lamportRoot"] = lamport.PublicKey.Root.ToArray(),
            ["batchHash"] = Hash256.Sha256(batch.ToBytes()).ToArray(),
            ["envelope"] = envelope.ToBytes(),
            ["answer"] = envelope.Accept(Node, Theirs).Value.Seal("answer"u8, isLast: true),
            ["takeNonce"] = outer.Seal([0, 0, 0, 1, .. new PlatformCall.TakeNonce(Node.Public.Id).ToBytes<PlatformCall>()]),
            ["submit"] = outer.Seal([0, 0, 0, 2, .. new PlatformCall.Submit(Node.Public.Id, envelope).ToBytes<PlatformCall>()]),
        };

        Assert.Equal(
            JsonSerializer.Deserialize<Dictionary<string, string>>(run.Output),
            ours.ToDictionary(one => one.Key, one => Hex.Encode(one.Value))
        );
        Assert.Equal(await File.ReadAllTextAsync(Repository.PathOf("tests", "vectors", "tunnel.json")), run.Output);
        Assert.Equal(envelope.ToBytes().Length, envelope.Size);
    }

    [Fact]
    public void Only_the_next_packet_opens_whole_and_unchanged()
    {
        using var device = Tunnel.Initiate(Agreed, Device, Ours).Value;
        using var node = Tunnel.Respond(Agreed, Node, Theirs).Value;
        var (first, last) = (device.Seal("first"u8), device.Seal("last"u8, isLast: true));

        Refused(RefusalCode.CallInvalid, node.Open(last));
        Refused(RefusalCode.CallInvalid, device.Open(first));
        for (var at = 0; at < first.Length; at++)
        {
            Refused(RefusalCode.CallInvalid, node.Open(Flipped(first, at)));
            Refused(RefusalCode.CallInvalid, node.Open(first.AsSpan(0, at)));
        }

        Assert.Equal("first"u8, node.Open(first).Value);
        Refused(RefusalCode.CallInvalid, node.Open(first));
        Assert.False(node.HasEnded);
        Assert.Equal("last"u8, node.Open(last).Value);
        Assert.True(node.HasEnded);
    }

    [Fact]
    public void Each_end_needs_both_its_keys_and_the_same_layer()
    {
        var packet = Tunnel.Initiate(Agreed, Device, Ours).Value.Seal("order"u8);

        Refused(RefusalCode.CallInvalid, Tunnel.Respond(Agreed, Other, Theirs).Value.Open(packet));
        Refused(RefusalCode.CallInvalid, Tunnel.Respond(Agreed, Node, Filled(9)).Value.Open(packet));
        Refused(RefusalCode.CallInvalid, Tunnel.Respond(Agreed with { Layer = TunnelLayer.Outer }, Node, Theirs).Value.Open(packet));
        Refused(
            RefusalCode.CallInvalid,
            Tunnel.Respond(Agreed, Node, Theirs).Value.Open(Tunnel.Initiate(Agreed, Other, Ours).Value.Seal("order"u8))
        );
        Refused(RefusalCode.CallInvalid, Tunnel.Respond(Agreed with { InitiatorEphemeral = new byte[32] }, Node, Theirs));
    }
}
