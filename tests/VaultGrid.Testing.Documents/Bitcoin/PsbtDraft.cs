using System.Buffers.Binary;
using VaultGrid.Crypto.Bitcoin;

namespace VaultGrid.Testing;

/// <summary>Makes PSBTs as wallets do, and as none should. Each input spends an output of a transaction of its own.</summary>
public sealed class PsbtDraft
{
    private readonly List<(TransactionInput Spends, List<(byte[] Key, byte[] Value)> Fields)> _inputs = [];
    private readonly List<(TransactionOutput Pays, List<(byte[] Key, byte[] Value)> Fields)> _outputs = [];

    public uint TransactionVersion { get; init; } = 2;

    public uint LockTime { get; init; }

    public uint Sequence { get; init; } = 0xFFFF_FFFD;

    /// <summary>Adds an input of a wallet with all that signers ask for.</summary>
    public PsbtDraft Spend(
        TestWallet wallet,
        uint index,
        ulong amount,
        bool proven = true,
        bool relative = false,
        Action<List<(byte[] Key, byte[] Value)>>? change = null
    )
    {
        var script = wallet.Script(0, index);
        var previous = new BitcoinTransaction
        {
            Inputs = [new TransactionInput(new Outpoint(new TransactionId(Hash256.Sha256([(byte)_inputs.Count])), 0))],
            Outputs = [new TransactionOutput(1, script.Bytes), new TransactionOutput(amount, script.Bytes)],
        };
        return Spend(wallet, index, new Outpoint(previous.Id, 1), amount, proven ? previous : null, relative, change);
    }

    /// <summary>Adds an input that spends an output which is there already.</summary>
    public PsbtDraft Spend(
        TestWallet wallet,
        uint index,
        Outpoint output,
        ulong amount,
        BitcoinTransaction? previous = null,
        bool relative = false,
        Action<List<(byte[] Key, byte[] Value)>>? change = null
    )
    {
        var (key, script) = (wallet.Key(0, index), wallet.Script(0, index));
        var fields = new List<(byte[] Key, byte[] Value)> { Origin(wallet, key, 0, index, relative, 0x06, 0x16) };
        if (previous is not null)
            fields.Add(([0x00], previous.ToBytes()));
        if (wallet.Account.Type != BitcoinAccountType.P2pkh)
            fields.Add(([0x01], [.. Number(amount), (byte)script.Bytes.Length, .. script.Bytes.Span]));
        if (wallet.Account.Type == BitcoinAccountType.P2shP2wpkh)
            fields.Add(([0x04], LockingScript.P2wpkh(key).Bytes.ToArray()));
        change?.Invoke(fields);
        _inputs.Add((new TransactionInput(output, Sequence), fields));
        return this;
    }

    /// <summary>Adds an input of a wallet of several keys.</summary>
    public PsbtDraft Spend(SharedWallet wallet, uint index, ulong amount)
    {
        var code = wallet.Wallet.ScriptAt(0, index).Value.ToArray();
        var previous = new BitcoinTransaction
        {
            Inputs = [new TransactionInput(new Outpoint(new TransactionId(Hash256.Sha256([(byte)_inputs.Count])), 0))],
            Outputs = [new TransactionOutput(amount, LockingScript.P2wsh(code).Bytes)],
        };
        _inputs.Add(
            (
                new TransactionInput(new Outpoint(previous.Id, 0)),
                [
                    ([0x00], previous.ToBytes()),
                    ([0x05], code),
                    .. wallet.Signers.Select(signer => Origin(signer, signer.Key(0, index), 0, index, relative: false, 0x06, 0x16)),
                ]
            )
        );
        return this;
    }

    /// <summary>Adds an output that is said to return to a wallet of several keys.</summary>
    public PsbtDraft Return(SharedWallet wallet, uint index, ulong amount, MultisigWallet? really = null)
    {
        var script = LockingScript.P2wsh((really ?? wallet.Wallet).ScriptAt(1, index).Value.Span);
        _outputs.Add(
            (
                new TransactionOutput(amount, script.Bytes),
                [.. wallet.Signers.Select(signer => Origin(signer, signer.Key(1, index), 1, index, relative: false, 0x02, 0x07))]
            )
        );
        return this;
    }

    public PsbtDraft ReverseInputs()
    {
        _inputs.Reverse();
        return this;
    }

    public PsbtDraft SpendAgain()
    {
        _inputs.Add(_inputs[^1]);
        return this;
    }

    public PsbtDraft Pay(LockingScript script, ulong amount)
    {
        _outputs.Add((new TransactionOutput(amount, script.Bytes), []));
        return this;
    }

    /// <summary>Adds an output that is said to return to a wallet.</summary>
    public PsbtDraft Return(
        TestWallet wallet,
        uint branch,
        uint index,
        ulong amount,
        LockingScript? really = null,
        PublicKey? key = null,
        uint? fingerprint = null
    )
    {
        var origin = Origin(wallet, key ?? wallet.Key(branch, index), branch, index, relative: false, 0x02, 0x07, fingerprint);
        _outputs.Add((new TransactionOutput(amount, (really ?? wallet.Script(branch, index)).Bytes), [origin]));
        return this;
    }

    public Psbt Build(uint version = 0) => Psbt.Parse(ToBytes(version)).Value;

    public byte[] ToBytes(uint version)
    {
        var bytes = new List<byte>([0x70, 0x73, 0x62, 0x74, 0xFF]);
        if (version == 0)
        {
            var transaction = new BitcoinTransaction
            {
                Version = TransactionVersion,
                LockTime = LockTime,
                Inputs = [.. _inputs.Select(input => input.Spends)],
                Outputs = [.. _outputs.Select(output => output.Pays)],
            };
            Write(bytes, [([0x00], transaction.ToBytes())]);
        }
        else
        {
            Write(
                bytes,
                [([0x02], [2, 0, 0, 0]), ([0x04], [(byte)_inputs.Count]), ([0x05], [(byte)_outputs.Count]), ([0xFB], [2, 0, 0, 0])]
            );
        }

        foreach (var (spends, fields) in _inputs)
        {
            List<(byte[], byte[])> own =
                version == 0
                    ? []
                    :
                    [
                        ([0x0E], spends.Spends.Transaction.Hash.ToArray()),
                        ([0x0F], Number(spends.Spends.Index)),
                        ([0x10], Number(spends.Sequence)),
                    ];
            Write(bytes, [.. fields, .. own]);
        }

        foreach (var (pays, fields) in _outputs)
        {
            List<(byte[], byte[])> own = version == 0 ? [] : [([0x03], Number(pays.Amount)), ([0x04], pays.Script.ToArray())];
            Write(bytes, [.. fields, .. own]);
        }

        return [.. bytes];
    }

    private static (byte[] Key, byte[] Value) Origin(
        TestWallet wallet,
        PublicKey key,
        uint branch,
        uint index,
        bool relative,
        byte type,
        byte taprootType,
        uint? fingerprint = null
    )
    {
        uint[] steps = relative ? [branch, index] : [.. wallet.Account.Path.Steps, branch, index];
        var top = new byte[4];
        BinaryPrimitives.WriteUInt32BigEndian(top, fingerprint ?? (relative ? wallet.Account.Key.Fingerprint : wallet.Fingerprint));
        byte[] value = [.. top, .. steps.SelectMany(Number)];
        return wallet.Account.Type == BitcoinAccountType.P2tr
            ? ([taprootType, .. key.ToXOnly().Bytes], [0, .. value])
            : ([type, .. key.Compressed], value);
    }

    private static void Write(List<byte> bytes, List<(byte[] Key, byte[] Value)> fields)
    {
        foreach (var (key, value) in fields)
        {
            foreach (var part in (byte[][])[key, value])
            {
                bytes.AddRange(part.Length < 0xFD ? [(byte)part.Length] : [0xFD, (byte)part.Length, (byte)(part.Length >> 8)]);
                bytes.AddRange(part);
            }
        }

        bytes.Add(0);
    }

    private static byte[] Number(uint value) => BitConverter.GetBytes(value);

    private static byte[] Number(ulong value) => BitConverter.GetBytes(value);
}
