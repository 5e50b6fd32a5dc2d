using System.Collections.Immutable;

namespace VaultGrid.Crypto.Bitcoin;

/// <summary>
/// What the signatures of one transaction are over. Hashes that several inputs share are computed once, so that all inputs with witnesses
/// take linear time; those of before segwit hash the whole transaction each.
/// </summary>
internal sealed class SignatureHashes
{
    private readonly BitcoinTransaction _transaction;
    private readonly Lazy<Hash256> _outpoints,
        _sequences,
        _outputs;

    public SignatureHashes(BitcoinTransaction transaction)
    {
        _transaction = transaction;
        _outpoints = new(() =>
            Sha256(writer =>
            {
                foreach (var input in transaction.Inputs)
                    writer.Outpoint(input.Spends);
            })
        );
        _sequences = new(() =>
            Sha256(writer =>
            {
                foreach (var input in transaction.Inputs)
                    writer.U32(input.Sequence);
            })
        );
        _outputs = new(() =>
            Sha256(writer =>
            {
                foreach (var output in transaction.Outputs)
                    writer.Output(output);
            })
        );
    }

    /// <summary>
    /// Inputs from before segwit: the transaction as it would be with the script that is satisfied in the place of this input's, and none
    /// elsewhere.
    /// </summary>
    /// <param name="input">The input's place.</param>
    /// <param name="script">The locking script, or the one that it names by hash. It holds no OP_CODESEPARATOR.</param>
    /// <param name="type">What the signature covers.</param>
    public Hash256 Legacy(int input, ReadOnlySpan<byte> script, SignatureHashType type)
    {
        var (outputs, alone) = Covers(type);

        // An old error that all nodes repeat: without an output at its place the hash is the number 1.
        if (outputs == SignatureHashType.Single && input >= _transaction.Outputs.Length)
            return new Hash256([1, .. new byte[31]]);

        var writer = new BitcoinWriter().U32(_transaction.Version).CompactSize(alone ? 1 : (ulong)_transaction.Inputs.Length);
        for (var i = 0; i < _transaction.Inputs.Length; i++)
        {
            if (alone && i != input)
                continue;
            var (spends, sequence) = _transaction.Inputs[i];
            writer.Outpoint(spends).Bytes(i == input ? script : []).U32(i == input || outputs == SignatureHashType.All ? sequence : 0);
        }

        var covered = outputs switch
        {
            SignatureHashType.None => 0,
            SignatureHashType.Single => input + 1,
            _ => _transaction.Outputs.Length,
        };
        writer.CompactSize((ulong)covered);
        for (var i = 0; i < covered; i++)
        {
            if (outputs == SignatureHashType.Single && i != input)
                writer.U64(ulong.MaxValue).CompactSize(0);
            else
                writer.Output(_transaction.Outputs[i]);
        }

        return TransactionId.Of(writer.U32(_transaction.LockTime).U32((uint)type).Written).Hash;
    }

    /// <summary>Inputs of witness version 0 (BIP-143).</summary>
    /// <param name="input">The input's place.</param>
    /// <param name="script">The script code: that of P2PKH for a key, else the witness script.</param>
    /// <param name="amount">What the spent output holds, in satoshi.</param>
    /// <param name="type">What the signature covers.</param>
    public Hash256 Segwit(int input, ReadOnlySpan<byte> script, ulong amount, SignatureHashType type)
    {
        var (outputs, alone) = Covers(type);
        var (spends, sequence) = _transaction.Inputs[input];
        var ofOutputs = outputs switch
        {
            SignatureHashType.None => default,
            SignatureHashType.Single => input < _transaction.Outputs.Length ? Twice(OfOutput(input)) : default,
            _ => Twice(_outputs.Value),
        };
        var ofSequences = alone || outputs != SignatureHashType.All ? default : Twice(_sequences.Value);
        var ofOutpoints = alone ? default : Twice(_outpoints.Value);

        var writer = new BitcoinWriter()
            .U32(_transaction.Version)
            .Raw(ofOutpoints.AsSpan())
            .Raw(ofSequences.AsSpan())
            .Outpoint(spends)
            .Bytes(script)
            .U64(amount)
            .U32(sequence)
            .Raw(ofOutputs.AsSpan())
            .U32(_transaction.LockTime)
            .U32((uint)type);
        return TransactionId.Of(writer.Written).Hash;
    }

    /// <summary>Taproot inputs (BIP-341, "Common signature message"; BIP-342 for scripts).</summary>
    /// <param name="input">The input's place.</param>
    /// <param name="spent">The outputs that all inputs spend, in their order.</param>
    /// <param name="type">What the signature covers.</param>
    /// <param name="leaf">The hash of the script that checks the signature; null for the output's key.</param>
    public Hash256 Taproot(int input, SpentOutputs spent, SignatureHashType type, Hash256? leaf = null)
    {
        var (outputs, alone) = Covers(type);
        var (spends, sequence) = _transaction.Inputs[input];
        var (ofAmounts, ofScripts) = alone ? default : (spent.OfAmounts, spent.OfScripts);
        var (ofOutpoints, ofSequences) = alone ? default : (_outpoints.Value, _sequences.Value);
        var ofOutputs = outputs switch
        {
            SignatureHashType.None => default,
            SignatureHashType.Single => OfOutput(input),
            _ => _outputs.Value,
        };

        // "epoch" 0, hash type, transaction data.
        var writer = new BitcoinWriter().U8(0).U8((byte)type).U32(_transaction.Version).U32(_transaction.LockTime);
        if (!alone)
            writer.Raw(ofOutpoints.AsSpan()).Raw(ofAmounts.AsSpan()).Raw(ofScripts.AsSpan()).Raw(ofSequences.AsSpan());
        if (outputs == SignatureHashType.All)
            writer.Raw(ofOutputs.AsSpan());

        // "spend_type": no annex; data about this input.
        writer.U8(leaf is null ? (byte)0 : (byte)2);
        if (alone)
            writer.Outpoint(spends).Output(spent[input]).U32(sequence);
        else
            writer.U32((uint)input);
        if (outputs == SignatureHashType.Single)
            writer.Raw(ofOutputs.AsSpan());

        // BIP-342: leaf, key version 0, no OP_CODESEPARATOR.
        if (leaf is { } hash)
            writer.Raw(hash.AsSpan()).U8(0).U32(uint.MaxValue);
        return TapHash.Tagged("TapSighash"u8, writer.Written);
    }

    private static (SignatureHashType Outputs, bool Alone) Covers(SignatureHashType type) =>
        type switch
        {
            SignatureHashType.Default or SignatureHashType.All => (SignatureHashType.All, false),
            SignatureHashType.None or SignatureHashType.Single => (type, false),
            SignatureHashType.AllAnyoneCanPay => (SignatureHashType.All, true),
            SignatureHashType.NoneAnyoneCanPay => (SignatureHashType.None, true),
            SignatureHashType.SingleAnyoneCanPay => (SignatureHashType.Single, true),
            _ => throw new ArgumentOutOfRangeException(nameof(type), type, "Not a type of signature hash."),
        };

    private Hash256 OfOutput(int index) => Sha256(writer => writer.Output(_transaction.Outputs[index]));

    private static Hash256 Twice(Hash256 once) => Hash256.Sha256(once.AsSpan());

    private static Hash256 Sha256(Action<BitcoinWriter> write)
    {
        var writer = new BitcoinWriter();
        write(writer);
        return Hash256.Sha256(writer.Written);
    }

    /// <summary>The outputs that a transaction spends, in the order of its inputs, with the hashes of them that BIP-341 signs.</summary>
    internal sealed class SpentOutputs(ImmutableArray<TransactionOutput> outputs)
    {
        private readonly Lazy<Hash256> _ofAmounts = new(() =>
            Sha256(writer =>
            {
                foreach (var output in outputs)
                    writer.U64(output.Amount);
            })
        );
        private readonly Lazy<Hash256> _ofScripts = new(() =>
            Sha256(writer =>
            {
                foreach (var output in outputs)
                    writer.Bytes(output.Script.Span);
            })
        );

        public Hash256 OfAmounts => _ofAmounts.Value;

        public Hash256 OfScripts => _ofScripts.Value;

        public TransactionOutput this[int input] => outputs[input];
    }
}
