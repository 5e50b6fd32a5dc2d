using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Sdk.Tests;

/// <summary>The transaction of a <see cref="ShownOrder"/>. Unchanged, its fee is exactly the ceiling.</summary>
internal sealed record ShownTransaction
{
    private const ulong HonestGas = 100_000;

    public ulong ChainId { get; init; } = 31337;

    public ulong Nonce { get; init; } = 7;

    public EthereumAddress To { get; init; } = ShownOrder.Address(ShownOrder.Payee);

    public ulong Value { get; init; } = ShownOrder.Ether;

    public byte[] Data { get; init; } = [];

    public ulong GasLimit { get; init; } = HonestGas;

    public AccessListEntry[] AccessList { get; init; } = [];

    public byte[] EncodeUnsigned() =>
        new Eip1559Transaction
        {
            ChainId = ChainId,
            Nonce = Nonce,
            To = To,
            Value = Value,
            Data = Data,
            GasLimit = GasLimit,
            MaxFeePerGas = ShownOrder.FeeCeiling / HonestGas,
            MaxPriorityFeePerGas = 1,
            AccessList = AccessList,
        }.EncodeUnsigned();
}
