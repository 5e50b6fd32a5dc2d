using VaultGrid.Crypto.Ethereum;
using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Tests.Wallets;

public sealed class HeldDepositsTests
{
    [Fact]
    public void Each_asset_is_held_by_the_account_that_knows_most_and_by_all_that_has_moved_here()
    {
        var token = SampleDeposits.Of(5000) with { Asset = new("GOLD", 6, "0xGold") };
        var place = new HeldPlace("0xown", 0, [])
            .With(SampleDeposits.Of(1), HoldKind.Held, joins: true)
            .With(SampleDeposits.Of(7), HoldKind.Held, joins: true)
            .With(SampleDeposits.Of(20), HoldKind.Frozen, joins: true)
            .With(SampleDeposits.Of(300), HoldKind.Moved, joins: true)
            .With(SampleDeposits.Of(1) with { Account = "twin" }, HoldKind.Held, joins: true)
            .With(token, HoldKind.Held, joins: true)
            .With(SampleDeposits.Of(7), HoldKind.Held, joins: false);

        var held = new HeldDeposits(place.Sums, place.Version);

        Assert.Equal<UInt256>(321, held.HeldAmountOf(contract: null));
        Assert.Equal<UInt256>(320, held.HeldAmountOf(contract: null, returned: SampleDeposits.Of(1)));
        Assert.Equal<UInt256>(321, held.HeldAmountOf(contract: null, returned: token));
        Assert.Equal<UInt256>(5000, held.HeldAmountOf("0xgold"));
        Assert.Equal<UInt256>(300, held.Mingled);
    }
}
