using VaultGrid.Crypto.Ethereum;
using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Tests.Wallets;

public sealed class OutflowStateTests
{
    private static readonly OutflowState Signed = new OutflowState().Counting(At(1, 10), 1).Counting(At(1, 12), 1).Counting(At(7, 100), 1);

    [Theory, InlineData(0, 0, 112), InlineData(1, 0, 100), InlineData(8, 2, 100)]
    public void Each_other_unused_nonce_counts_with_its_dearest_transaction(ulong nonce, ulong mined, ulong sum) =>
        Assert.Equal<UInt256>(sum, Signed.Beside(At(nonce, 1), null, mined));

    [Fact]
    public void Quorum_gets_past_a_signature_for_a_later_nonce() =>
        Assert.Equal<UInt256>(12, Signed.Beside(At(2, 1) with { IsWaived = true }, null, mined: 0));

    [Fact]
    public void Refused_repetition_frees_nothing_that_is_signed() =>
        Assert.Equal<UInt256>(112, Signed.Counting(At(7, 100), 1).Counting(At(7, 100), -1).Beside(At(0, 1), null, mined: 0));

    [Fact]
    public void Reservation_outlives_a_lost_block_and_ends_with_a_final_one()
    {
        var mined = Signed.After(mined: 2, block: 50, final: 48);

        Assert.Equal(3, mined.After(mined: 1, block: 53, final: 51).Reservations.Length);
        Assert.Single(mined.After(mined: 2, block: 53, final: 51).Reservations);
    }

    [Theory, InlineData(1, 20, false, true), InlineData(1, 21, false, false), InlineData(2, 1, false, false), InlineData(2, 99, true, true)]
    public void Only_an_empty_transaction_with_a_bounded_fee_is_excused(ulong nonce, ulong fee, bool isCovered, bool isExcused)
    {
        var outflow = At(nonce, fee) with { IsCovered = isCovered };

        Assert.Equal(isExcused, Signed.Excuses(outflow with { IsEmpty = true }));
        Assert.False(Signed.Excuses(outflow));
    }

    [Fact]
    public void Reservation_counts_for_its_own_asset_until_its_nonce_is_used()
    {
        var state = Signed.Counting(At(2, 0) with { Takes = [new("0xtoken", 500)] }, 1);

        Assert.Equal<UInt256>(112, state.Beside(At(0, 1), null, mined: 1));
        Assert.Equal<UInt256>(500, state.Beside(At(0, 1), "0xtoken", mined: 2));
        Assert.Equal(3UL, state.FirstUnknown(1));
        Assert.False(state.Excuses(At(2, 1) with { IsEmpty = true }));
        Assert.Equal(4, state.After(mined: 1, block: 50, final: 50).Reservations.Length);
        Assert.Equal(4, state.After(mined: 2, block: 50, final: 49).Reservations.Length);
        Assert.Equal(2, state.After(mined: 2, block: 50, final: 50).Reservations.Length);
    }

    private static Outflow At(ulong nonce, ulong coin) => new(new("hot", "eip155:1", "0x01", null, "m", 0), nonce, [new(null, coin)]);
}
