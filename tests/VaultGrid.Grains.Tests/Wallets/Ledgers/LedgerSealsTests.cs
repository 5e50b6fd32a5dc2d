using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Tests.Wallets;

public sealed class LedgerSealsTests
{
    private static readonly HolderFile Holder = new(NodeId.Parse("1/1"));

    [Fact]
    public void A_seal_holds_for_one_record_at_one_place_of_one_holder()
    {
        var seals = new LedgerSeals(new(new() { SealKeys = [SealKeys.Draw()] }));
        var stored = seals.Seal(Holder, [LedgerRecord.Claim(1)]).Single().Stored;
        var other = LedgerRecord.Claim(2).Bytes;
        byte[] rewritten = [.. other.Span, .. stored.Span[other.Length..]];

        Assert.True(IsSealed(Holder, stored));
        Assert.False(IsSealed(Holder, rewritten));
        Assert.False(IsSealed(Holder with { Node = NodeId.Parse("1/2") }, stored));
        Assert.False(IsSealed(Holder with { Node = NodeId.Parse("2/1") }, stored));
        Assert.False(IsSealed(Holder with { Hash = Hash256.Sha256([1]) }, stored));

        bool IsSealed(HolderFile file, ReadOnlyMemory<byte> record) => seals.Check(file, [record]).Single().IsSealed;
    }

    [Theory, InlineData("1/2"), InlineData("2/1")]
    public void Only_two_holders_pieces_of_the_same_key_give_it_back(string second)
    {
        var (key, other) = (SealKeys.Draw(), NodeId.Parse(second));
        var piece = SealKeys.PieceOf(key, Holder.Node);

        Assert.NotEqual(key, piece);
        Assert.Equal(key, SealKeys.Join(Holder.Node, piece, other, SealKeys.PieceOf(key, other)));
        Assert.Null(SealKeys.Join(Holder.Node, piece, other, SealKeys.PieceOf(SealKeys.Draw(), other)));
    }
}
