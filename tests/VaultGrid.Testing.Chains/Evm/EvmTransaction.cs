namespace VaultGrid.Testing.Chains;

/// <summary>What a transaction or a simulation asks for.</summary>
internal sealed record EvmMessage(EthereumAddress From, EthereumAddress To, BigInteger Value, byte[] Data)
{
    /// <summary>The gas of a call that runs no code: a transfer's, and the floor price of its data (EIP-7623).</summary>
    public ulong IntrinsicGas => 21_000 + (ulong)Data.Sum(one => one == 0 ? 10 : 40);
}

/// <summary>A signed transaction, whose sender is recovered from its signature.</summary>
internal sealed record EvmTransaction(Hash256 Hash, EvmMessage Message, ulong Nonce, ulong GasLimit, BigInteger MaxFee, BigInteger MaxTip)
{
    /// <summary>Null where a test has impersonated the sender.</summary>
    public byte[]? Encoded { get; private init; }

    public EthereumAddress From => Message.From;

    public BigInteger MostCost => Message.Value + (MaxFee * GasLimit);

    /// <summary>Makes the checks that need no state. Like anvil, and like a miner, it takes a transaction without a chain id.</summary>
    public static EvmTransaction Of(byte[] encoded, ulong chainId)
    {
        if (
            !EthereumTransaction.DecodeSigned(encoded).Is(out var signed, out var refusal)
            || !signed.RecoverSender().Is(out var from, out refusal)
        )
            throw EvmErrors.Refused($"invalid transaction: {refusal.Detail}");

        var fields = signed.Transaction;
        if (fields.ChainNumber is { } named && named != chainId)
            throw EvmErrors.Refused("invalid chain id for signer");
        if (fields is Eip4844Transaction or Eip7702Transaction || fields.To is not { } to)
            throw EvmErrors.Refused("transaction type not supported");

        var message = new EvmMessage(from, to, fields.Value.ToBigInteger(), fields.Data.ToArray());
        var tip = (fields as FeeMarketTransaction)?.MaxPriorityFeePerGas ?? fields.GasPriceLimit;
        if (tip > fields.GasPriceLimit)
            throw EvmErrors.Refused("max priority fee per gas higher than max fee per gas");
        if (fields.GasLimit < message.IntrinsicGas)
            throw EvmErrors.Refused("intrinsic gas too low");
        if (fields.GasLimit > EvmBlock.GasLimit)
            throw EvmErrors.Refused("exceeds block gas limit");
        return new(signed.Hash, message, fields.Nonce, fields.GasLimit, fields.GasPriceLimit.ToBigInteger(), tip.ToBigInteger())
        {
            Encoded = encoded,
        };
    }
}

/// <summary>What a mined transaction did. One that failed has no moves.</summary>
internal sealed record EvmReceipt(EvmTransaction Transaction, ulong GasUsed, BigInteger GasPrice, IReadOnlyList<EvmMove> Moves)
{
    public bool Succeeded { get; init; }
}
