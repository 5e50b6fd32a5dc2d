using static VaultGrid.Testing.Chains.EvmWords;

namespace VaultGrid.Testing.Chains;

/// <summary>Runs calls without byte code. It knows the token, contracts that keep coin or pass it on, and payees that revert.</summary>
internal sealed class EvmMachine
{
    public static readonly EthereumAddress Forwarder = AddressOf("0x00000000000000000000000000000000000f0a2d");

    private const ulong ContractGas = 30_000;

    private const string StopCode = "0x00";

    // CALL the address in the call data with the call's value.
    private const string ForwardCode = "0x6000600060006000346000355af1";

    private readonly Dictionary<EthereumAddress, string> _codes = new() { [Forwarder] = ForwardCode };

    public HashSet<EthereumAddress> Refusing { get; } = [];

    public bool HasCode(EthereumAddress address) =>
        address == EvmToken.Address || _codes.ContainsKey(address) || Refusing.Contains(address);

    public void SetCode(EthereumAddress address, string code) =>
        _codes[address] = code is StopCode or ForwardCode ? code : throw EvmErrors.NoStandIn();

    public ulong GasOf(EvmMessage message) => message.IntrinsicGas + (HasCode(message.To) ? ContractGas : 0);

    /// <summary>Null where the call reverts.</summary>
    public EvmResult? Run(EvmMessage message, EvmState state)
    {
        if (Refusing.Contains(message.To))
            return null;
        if (message.To == EvmToken.Address)
            return EvmToken.Run(message, state);

        var paid = new EvmMove(message.From, message.To, message.Value);
        if (_codes.GetValueOrDefault(message.To) != ForwardCode)
            return new([], paid);
        return message.Data.Length == WordSize && AddressOf(message.Data) is var payee && !HasCode(payee)
            ? new([], paid, new EvmMove(message.To, payee, message.Value))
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
