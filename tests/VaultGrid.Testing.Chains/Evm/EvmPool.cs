using System.Collections.Immutable;

namespace VaultGrid.Testing.Chains;

/// <summary>Waiting transactions in the order of their arrival, under geth's rules.</summary>
internal sealed record EvmPool(ImmutableList<EvmTransaction> Transactions)
{
    private const int LeastRaisePercent = 10;

    /// <summary>A transaction behind a gap in the nonces, or below the base fee, is taken and waits.</summary>
    public EvmPool Admit(EvmTransaction offered, EvmState state)
    {
        var rival = Find(offered.From, offered.Nonce);
        if (rival?.Hash == offered.Hash)
            throw EvmErrors.Refused("already known");
        if (offered.Nonce < state.NonceOf(offered.From))
            throw EvmErrors.NonceTooLow();
        if (offered.MostCost > state.BalanceOf(offered.From))
            throw EvmErrors.InsufficientFunds();
        if (rival is null)
            return new(Transactions.Add(offered));
        return Outbids(offered.MaxFee, rival.MaxFee) && Outbids(offered.MaxTip, rival.MaxTip)
            ? new(Transactions.Replace(rival, offered))
            : throw EvmErrors.Refused("replacement transaction underpriced");
    }

    public ulong NextNonce(EthereumAddress account, EvmState state)
    {
        var nonce = state.NonceOf(account);
        while (Find(account, nonce) is not null)
            nonce++;
        return nonce;
    }

    public EvmTransaction? NextToMine(EvmState state, BigInteger baseFee) =>
        Transactions.Find(one =>
            one.Nonce == state.NonceOf(one.From) && one.MaxFee >= baseFee && one.MostCost <= state.BalanceOf(one.From)
        );

    /// <summary>Without what is mined, and what its sender can no longer pay.</summary>
    public EvmPool After(EvmState state) =>
        new(Transactions.RemoveAll(one => one.Nonce < state.NonceOf(one.From) || one.MostCost > state.BalanceOf(one.From)));

    /// <summary>The pool as it would be without these newest blocks.</summary>
    public EvmPool Before(IEnumerable<EvmBlock> blocks) =>
        new(Transactions.InsertRange(0, blocks.SelectMany(block => block.Receipts).Select(receipt => receipt.Transaction)));

    private static bool Outbids(BigInteger offer, BigInteger last) => offer > last && offer * 100 >= last * (100 + LeastRaisePercent);

    private EvmTransaction? Find(EthereumAddress from, ulong nonce) => Transactions.Find(one => one.From == from && one.Nonce == nonce);
}
