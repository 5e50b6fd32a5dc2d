using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Tests.Wallets;

internal static class SampleDeposits
{
    public static Movement Of(UInt256 amount, string position = "value") =>
        new()
        {
            Id = $"{position}-{amount}",
            Account = "hot",
            Chain = "eip155:1",
            Kind = MovementKind.Deposit,
            Address = "0xown",
            Path = "m/0",
            Asset = new("ETH", 18, null),
            Amount = amount,
            Position = position,
            Block = new(1, "0x1"),
            BlockTime = default,
        };
}
