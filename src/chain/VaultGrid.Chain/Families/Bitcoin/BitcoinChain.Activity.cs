using System.Collections.Concurrent;
using NBitcoin;

namespace VaultGrid.Chain.Bitcoin;

// What a block moves. No wallet of a node is involved, and no index.
public sealed partial class BitcoinChain
{
    private const ulong CoinbaseMaturity = 100;

    /// <summary>
    /// The outputs and inputs of a block. A quorum names its hash, and any node supplies it; <c>chain.proof</c> where no node's bytes
    /// have that hash and its Merkle root.
    /// </summary>
    public async Task<Outcome<BlockActivity>> ActivityAsync(ulong height, CancellationToken cancellationToken = default)
    {
        if (!(await BlockHashAsync(height, cancellationToken)).Is(out var hash, out var refusal))
            return refusal;
        return await _nodes.AnyAsync(
            async node =>
                BlockOf(Convert.FromHexString((await node.CallAsync("getblock", hash, 0)).Text())) is { } block
                && block.GetHash().ToString() == hash
                && block.CheckMerkleRoot()
                    ? ActivityOf(block, height)
                    : throw new NodeException(RefusalCode.ChainProof, $"what it gives as block {height} doesn't have that block's hash"),
            cancellationToken
        );
    }

    internal static Block? BlockOf(byte[] bytes)
    {
        try
        {
            // A witness may fill a block, and NBitcoin's default limit is lower.
            var block = NBitcoin.Network.Main.Consensus.ConsensusFactory.CreateBlock();
            block.ReadWrite(new BitcoinStream(bytes) { MaxArraySize = BitcoinTransaction.MaxLength });
            return block;
        }
        catch (Exception fault) when (fault is IOException or FormatException or ArgumentException or InvalidDataException)
        {
            return null;
        }
    }

    private BlockActivity ActivityOf(Block block, ulong height)
    {
        var (transfers, spends, bare) = (new List<ValueTransfer>(), new List<CoinSpend>(), new Dictionary<string, byte[]>());
        var unlocks = new Dictionary<string, List<(Script Script, WitScript Witness)>>();
        var senders = new ConcurrentDictionary<string, string[]>();
        foreach (var transaction in block.Transactions)
        {
            var unlocking = transaction
                .Inputs.Where(_ => !transaction.IsCoinBase)
                .Select(input => (input.ScriptSig, input.WitScript))
                .ToList();
            foreach (var input in transaction.Inputs)
                input.WitScript = WitScript.Empty;

            // Repeating the last transactions leaves the Merkle root as it is (CVE-2012-2459).
            var id = transaction.GetHash().ToString();
            if (!bare.TryAdd(id, transaction.ToBytes()))
                continue;
            unlocks[id] = unlocking;
            transfers.AddRange(OutputsOf(transaction, id));
            if (!transaction.IsCoinBase)
                spends.AddRange(transaction.Inputs.Select((input, at) => new CoinSpend(id, at, $"{input.PrevOut.Hash}:{input.PrevOut.N}")));
        }

        return new(height, block.GetHash().ToString(), block.Header.HashPrevBlock.ToString(), block.Header.BlockTime, transfers)
        {
            Spends = spends,
            Transactions = bare,
            SendersOf = id =>
                senders.GetOrAdd(id, _ => InputAddress.AllOf(unlocks[id].Select(input => (input.Script, input.Witness)), Network)),
        };
    }

    private IEnumerable<ValueTransfer> OutputsOf(Transaction transaction, string id)
    {
        foreach (var (at, output) in transaction.Outputs.Index())
        {
            var address = Crypto.Bitcoin.BitcoinAddress.Of(LockingScript.Of(output.ScriptPubKey.ToBytes()), Network);
            if (address is null || output.Value.Satoshi <= 0)
                continue;
            yield return new(id, $"output {at}", null, address.ToString(), (ulong)output.Value.Satoshi)
            {
                Output = (uint)at,
                Maturity = transaction.IsCoinBase ? CoinbaseMaturity : 0,
            };
        }
    }
}
