using VaultGrid.Grains.Signing;

namespace VaultGrid.Grains.Tests.Signing;

public sealed class SessionFlowTests
{
    private const byte Coordinator = SessionPacket.Coordinator;

    [Fact]
    public void Every_protocol_in_the_table_of_key_kinds_has_a_flow()
    {
        Assert.All(Enum.GetValues<KeyKind>(), kind => Assert.Equal(kind.Protocol(), SessionFlows.Of(kind)?.Protocol));
        Assert.Null(SessionFlows.Of(KeyKind.Bip32));
    }

    [Fact]
    public void Dealt_rounds_are_a_chain_whose_last_signer_waits_for_every_go()
    {
        var flow = SessionFlows.Of(KeyKind.ThresholdEcdsa)!;
        Assert.Equal(1, flow.Takes(1, 5));
        Assert.Equal(1, flow.Takes(2, 5));
        Assert.Equal(4, flow.Takes(flow.RequestRound!.Value, 5));
        Assert.Equal([true, true, false], Enumerable.Range(0, 3).Select(place => flow.BeginsRequest(place, 3)));
    }

    [Fact]
    public void Step_is_due_once_all_other_signers_have_written_in_any_round()
    {
        var router = new PacketRouter(SessionFlows.Of(KeyKind.Bls)!, 3);
        for (byte round = 1; round <= 4; round++)
        {
            Assert.True(router.TryPost(1, Packet(round, 1, 0)));
            Assert.False(router.TryTakeStep(out _));
            Assert.True(router.TryPost(2, Packet(round, 2, 0)));
            Assert.True(router.TryTakeStep(out var step));
            Assert.Equal((0, round, 2), (step.Place, step.Round, step.Packets.Count));
            router.End(step);
        }
    }

    [Fact]
    public void Step_waits_for_the_signers_step_before_it()
    {
        var router = new PacketRouter(SessionFlows.Of(KeyKind.Ecdsa)!, 2);
        Assert.True(router.TryPost(1, Packet(1, 1, 0)));
        Assert.True(router.TryTakeStep(out var first));
        Assert.True(router.TryPost(1, Packet(2, 1, 0)));
        Assert.False(router.TryTakeStep(out _));
        router.End(first);
        Assert.True(router.TryTakeStep(out var second));
        Assert.Equal(2, second.Round);
    }

    [Theory]
    [InlineData(2, 1, 0)]
    [InlineData(2, 0, 0)]
    [InlineData(2, 0, 2)]
    [InlineData(1, 0, Coordinator)]
    public void Packet_in_anothers_name_for_nobody_or_sent_twice_is_refused(byte round, byte sender, byte receiver)
    {
        var router = new PacketRouter(SessionFlows.Of(KeyKind.Ed25519)!, 2);
        Assert.True(router.TryPost(0, Packet(1, 0, Coordinator)));
        Assert.False(router.TryPost(0, Packet(round, sender, receiver)));
    }

    private static SessionPacket Packet(byte round, byte sender, byte receiver) => new(default, round, sender, receiver, default);
}
