using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Tests.Wallets;

public sealed class LedgerMacsTests
{
    private static readonly HolderFile Holder = new(NodeId.Parse("1/1"));

    [Fact]
    public void A_seal_holds_for_one_record_at_one_place_of_one_holder()
    {
        var seals = new LedgerMacs(new(new() { SealKeys = [MacKeySharing.Generate()] }));
        var stored = seals.AddMacs(Holder, [LedgerRecord.ForVote(1)]).Single().Stored;
        var other = LedgerRecord.ForVote(2).Bytes;
        byte[] rewritten = [.. other.Span, .. stored.Span[other.Length..]];

        Assert.True(HasValidMac(Holder, stored));
        Assert.False(HasValidMac(Holder, rewritten));
        Assert.False(HasValidMac(Holder with { Node = NodeId.Parse("1/2") }, stored));
        Assert.False(HasValidMac(Holder with { Node = NodeId.Parse("2/1") }, stored));
        Assert.False(HasValidMac(Holder with { Hash = Hash256.Sha256([1]) }, stored));

        bool HasValidMac(HolderFile file, ReadOnlyMemory<byte> record) => seals.Verify(file, [record]).Single().HasValidMac;
    }

    [Theory, InlineData("1/2"), InlineData("2/1")]
    public void Only_two_holders_shares_of_the_same_key_give_it_back(string second)
    {
        var (key, other) = (MacKeySharing.Generate(), NodeId.Parse(second));
        var share = MacKeySharing.ShareOf(key, Holder.Node);

        Assert.NotEqual(key, share);
        Assert.Equal(key, MacKeySharing.Recover(Holder.Node, share, other, MacKeySharing.ShareOf(key, other)));
        Assert.Null(MacKeySharing.Recover(Holder.Node, share, other, MacKeySharing.ShareOf(MacKeySharing.Generate(), other)));
    }
}
