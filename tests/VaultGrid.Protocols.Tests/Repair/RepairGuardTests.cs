using VaultGrid.Protocols.Repair;
using static VaultGrid.Protocols.Tests.Dealing.Four;

namespace VaultGrid.Protocols.Tests.Repair;

/// <summary>Holders 2 and 3 repair share 1, and nobody else has a say.</summary>
public sealed class RepairGuardTests
{
    private static readonly RepairSession Session = RepairSession.Of(Key, new(1), Parties(2, 3), default).Value;

    [Fact]
    public void Part_counts_only_with_commitments_that_a_helper_signed_for_each_helper()
    {
        using var two = Helper(2);
        using var three = Helper(3);
        var body = three.Commitments.Body.ToArray();
        var whole = Key.PublicShare(new(3)).MultiplyVarTime(Session.Factor(new(3)));

        AssertRefused("not signed by a helper", FaultOf(Unsigned(three.Commitments)));
        AssertRefused("not signed by a helper", FaultOf(Signed(4, body)));
        Assert.Equal(new ProtocolFault.Cheated(new(3), ProtocolCheck.Encoding), FaultOf(Signed(3, [.. body, 0])));
        Assert.Equal(new ProtocolFault.Cheated(new(3), ProtocolCheck.CommitmentLength), FaultOf(Signed(3, [1, .. whole.Bytes])));

        ProtocolFault? FaultOf(SignedMessage commitments) => two.Receive(commitments, three.PartFor(two.Index), Keys).Fault;
    }

    [Fact]
    public void Sum_counts_only_as_a_scalar_from_a_helper()
    {
        using var receiver = new RepairReceiver(Session);
        Assert.Null(receiver.Receive(Helper(2).Commitments, Keys).Fault);
        Assert.Null(receiver.Receive(Helper(3).Commitments, Keys).Fault);

        AssertRefused("no helper", receiver.Receive(new PartyIndex(4), Shares[new(4)].ToSecret()).Fault);
        Assert.Equal(new ProtocolFault.Cheated(new(2), ProtocolCheck.Encoding), receiver.Receive(new PartyIndex(2), NoScalars()).Fault);
    }

    [Fact]
    public void Sum_that_was_damaged_in_memory_gives_no_share()
    {
        using var receiver = new RepairReceiver(Session);
        RepairHelper[] helpers = [Helper(2), Helper(3)];
        foreach (var helper in helpers)
        {
            Assert.Null(receiver.Receive(helper.Commitments, Keys).Fault);
            Assert.All(helpers, other => Assert.Null(other.Receive(helper.Commitments, helper.PartFor(other.Index), Keys).Fault));
        }

        var sum = helpers[0].Sum().Value;
        Assert.Null(receiver.Receive(helpers[0].Index, sum).Fault);
        Assert.Null(receiver.Receive(helpers[1].Index, helpers[1].Sum().Value).Fault);
        sum.Span[^1] ^= 1;

        AssertRefused("is not share 1", receiver.Finish().Fault);
    }

    private static RepairHelper Helper(int party) => RepairHelper.Start(Session, Shares[new(party)], SignerOf(party));

    private static SignedMessage Signed(int party, byte[] body) =>
        SignedMessage.Sign(RepairSession.MessageKind, Session.Binding, new(party), body, SignerOf(party));
}
