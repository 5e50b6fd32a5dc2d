using NBitcoin;

namespace VaultGrid.Testing.Chains;

/// <summary>A block and the ledger after it. It has a true Merkle root, but no proof of work and no reward.</summary>
internal sealed class BitcoinBlock
{
    /// <summary>The <paramref name="serial"/> tells the empty blocks of two forks apart.</summary>
    public BitcoinBlock(BitcoinBlock? parent, int serial, DateTimeOffset time, IReadOnlyList<BitcoinEntry> entries)
    {
        (Height, Entries) = (parent is null ? 0 : parent.Height + 1, entries);
        Ledger = entries.Aggregate(parent?.Ledger ?? new(), (ledger, entry) => ledger.After(entry, Height));

        var coinbase = Network.RegTest.CreateTransaction();
        coinbase.Inputs.Add(TxIn.CreateCoinbase(Height));
        coinbase.Outputs.Add(Money.Zero, new Script(OpcodeType.OP_RETURN));

        var block = Network.RegTest.Consensus.ConsensusFactory.CreateBlock();
        Header = block.Header;
        (Header.HashPrevBlock, Header.BlockTime, Header.Nonce) = (parent?.Hash ?? uint256.Zero, time, (uint)serial);
        block.Transactions = [coinbase, .. entries.Select(entry => entry.Transaction)];
        block.UpdateMerkleRoot();
        (Hash, Encoded) = (block.GetHash(), Convert.ToHexStringLower(block.ToBytes()));
    }

    public int Height { get; }

    public uint256 Hash { get; }

    public BlockHeader Header { get; }

    public string Encoded { get; }

    public IReadOnlyList<BitcoinEntry> Entries { get; }

    public BitcoinLedger Ledger { get; }

    /// <summary>Kept, because a judge reads them after every step.</summary>
    public IReadOnlyList<Transfer> Transfers =>
        field ??= [
            .. from entry in Entries
            from coin in entry.Outputs
            select new Transfer(entry.Id.ToString(), (ulong)Height, MemoryBitcoin.AddressOf(coin.ScriptPubKey), coin.Amount.Satoshi)
            {
                From = MemoryBitcoin.AddressOf(entry.Inputs[0].ScriptPubKey),
            },
        ];

    /// <summary>The confirmations of what was mined at a height, while this block is the newest.</summary>
    public int DepthOf(int height) => Height - height + 1;
}
