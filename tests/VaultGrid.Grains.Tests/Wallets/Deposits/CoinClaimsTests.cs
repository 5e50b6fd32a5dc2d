using VaultGrid.Crypto.Ethereum;
using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Tests.Wallets;

public sealed class CoinClaimsTests
{
    private static readonly List<Movement> Claimed =
    [
        SampleDeposits.Of(1, "call-1"),
        SampleDeposits.Of(2, "call-2"),
        SampleDeposits.Of(10),
    ];

    [Theory]
    [InlineData(13, true, "10 1 2", 0)]
    [InlineData(13, false, "10", 3)]
    [InlineData(12, true, "10", 2)]
    [InlineData(9, true, "1 2", 6)]
    [InlineData(2, true, "", 2)]
    public void A_gain_is_given_to_receipts_first_and_to_all_traces_or_none(ulong gain, bool believesTraces, string credited, ulong rest)
    {
        var (fitting, left) = CoinClaims.Fit(Claimed, gain, believesTraces);

        Assert.Equal(credited, string.Join(' ', fitting.Select(deposit => deposit.Amount)));
        Assert.Equal<UInt256>(rest, left);
    }

    [Fact]
    public void A_deposit_is_known_by_its_transaction_position_and_amount()
    {
        var stored = SampleDeposits.Of(10);
        Movement[] others = [stored with { Transaction = "0x2" }, stored with { Position = "call-1" }, stored with { Amount = 9 }];

        var claims = new CoinClaims(AddressBooks.PlaceOf(stored), [stored with { Id = "another" }, .. others], [stored]);

        Assert.Equal(others, claims.Fresh);
        Assert.Equal<UInt256>(10, claims.Counted);
    }
}
