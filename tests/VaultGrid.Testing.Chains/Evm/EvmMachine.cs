using static VaultGrid.Testing.Chains.EvmWords;

namespace VaultGrid.Testing.Chains;

/// <summary>Runs calls without byte code. It knows the token, a contract that passes coin on, and payees that refuse every call.</summary>
internal sealed class EvmMachine
{
    public static readonly EthereumAddress Forwarder = AddressOf("0x00000000000000000000000000000000000f0a2d");

    private const ulong ContractGas = 30_000;

    public HashSet<EthereumAddress> Refusing { get; } = [];

    public bool HasCode(EthereumAddress address) => address == EvmToken.Address || address == Forwarder || Refusing.Contains(address);

    public ulong GasOf(EvmMessage message) => message.IntrinsicGas + (HasCode(message.To) ? ContractGas : 0);

    /// <summary>Null where the call reverts.</summary>
    public EvmResult? Run(EvmMessage message, EvmState state)
    {
        if (Refusing.Contains(message.To))
            return null;
        if (message.To == EvmToken.Address)
            return EvmToken.Run(message, state);

        var paid = new EvmMove(message.From, message.To, message.Value);
        if (message.To != Forwarder)
            return new([], paid);
        return message.Data.Length == WordSize && AddressOf(message.Data) is var payee && !HasCode(payee)
            ? new([], paid, new EvmMove(Forwarder, payee, message.Value))
            : null;
    }

    /// <summary>A transaction that fails still uses its nonce and pays for its gas.</summary>
    public (EvmReceipt Receipt, EvmState State) Apply(EvmTransaction transaction, EvmState state, BigInteger baseFee)
    {
        var needed = GasOf(transaction.Message);
        var result = needed <= transaction.GasLimit ? Run(transaction.Message, state) : null;
        var gas = Math.Min(needed, transaction.GasLimit);
        var price = BigInteger.Min(transaction.MaxFee, baseFee + transaction.MaxTip);
        var receipt = new EvmReceipt(transaction, gas, price, result?.Moves ?? []) { Succeeded = result is not null };
        var charged = state.UseNonce(transaction.From).Add(transaction.From, -price * gas).Add(EvmBlock.Miner, (price - baseFee) * gas);
        return (receipt, receipt.Moves.Aggregate(charged, (before, move) => before.After(move)));
    }
}

internal sealed record EvmResult(byte[] Output, params IReadOnlyList<EvmMove> Moves);
