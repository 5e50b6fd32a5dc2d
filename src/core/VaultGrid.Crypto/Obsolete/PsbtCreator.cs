using System.Buffers.Binary;
using static VaultGrid.Crypto.Bitcoin.PsbtFields;

namespace VaultGrid.Crypto.Bitcoin;

/// <summary>Makes a PSBT of version 0 with all that signers need: BIP-174's creator and updater.</summary>
public sealed class PsbtCreator
{
    private const byte EndOfMap = 0;

    private readonly List<TransactionInput> _inputs = [];
    private readonly List<TransactionOutput> _outputs = [];
    private readonly BitcoinWriter _inputMaps = new(),
        _outputMaps = new();

    /// <summary>Adds an input that spends an output of <paramref name="previous"/>.</summary>
    public void Spend(BitcoinTransaction previous, uint index, ScriptOrigin origin, uint sequence)
    {
        ArgumentNullException.ThrowIfNull(previous);
        ArgumentNullException.ThrowIfNull(origin);
        _inputs.Add(new TransactionInput(new Outpoint(previous.Id, index), sequence));

        // A taproot signature covers all amounts. Other signers need the previous transaction as proof; its id doesn't depend on witnesses.
        if (origin.Script.Kind != LockingScriptKind.P2tr)
            Field(_inputMaps, [Input.PreviousTransaction], WithoutWitnesses(previous).ToBytes());
        if (origin.Script.IsWitnessProgram || LockingScript.IsProgram(origin.Inner.Span))
            Field(_inputMaps, [Input.WitnessOutput], new BitcoinWriter().Output(previous.Outputs[(int)index]).Written);
        Describe(
            _inputMaps,
            origin,
            new(Input.RedeemScript, Input.WitnessScript, Input.KeyOrigin, Input.TaprootKeyOrigin, Input.TaprootInternalKey)
        );
        _inputMaps.U8(EndOfMap);
    }

    /// <summary>Adds an input of another PSBT of version 0 that isn't final, without its signatures.</summary>
    public void Spend(PsbtInput input)
    {
        ArgumentNullException.ThrowIfNull(input);
        _inputs.Add(input.Spends);
        input
            .Map.Without(type => type is Input.PartialSignature or Input.TaprootSignature or Input.TaprootScriptSignature)
            .Write(_inputMaps);
    }

    /// <summary>Adds an output, with its <paramref name="origin"/> where it is the signers' own.</summary>
    public void Pay(TransactionOutput output, ScriptOrigin? origin = null)
    {
        _outputs.Add(output);
        if (origin is not null)
            Describe(
                _outputMaps,
                origin,
                new(Output.RedeemScript, Output.WitnessScript, Output.KeyOrigin, Output.TaprootKeyOrigin, Output.TaprootInternalKey)
            );
        _outputMaps.U8(EndOfMap);
    }

    /// <summary>The PSBT, or why <see cref="Psbt.Parse"/> refuses it.</summary>
    public Outcome<Psbt> Create(uint lockTime = 0)
    {
        var writer = new BitcoinWriter().Raw(Psbt.Magic);
        Field(
            writer,
            [Global.Transaction],
            new BitcoinTransaction
            {
                Inputs = [.. _inputs],
                Outputs = [.. _outputs],
                LockTime = lockTime,
            }.ToBytes()
        );
        return Psbt.Parse(writer.U8(EndOfMap).Raw(_inputMaps.Written).Raw(_outputMaps.Written).Written);
    }

    private static void Describe(BitcoinWriter map, ScriptOrigin origin, FieldTypes types)
    {
        if (!origin.Inner.IsEmpty)
            Field(map, [origin.Script.IsWitnessProgram ? types.WitnessScript : types.RedeemScript], origin.Inner.Span);
        foreach (var key in origin.Keys)
        {
            var path = new BitcoinWriter().U32(BinaryPrimitives.ReverseEndianness(key.Fingerprint));
            foreach (var step in key.Path.Steps)
                path.U32(step);
            if (origin.Script.Kind == LockingScriptKind.P2tr)
            {
                const byte NoLeaves = 0;
                Field(map, [types.TaprootKeyOrigin, .. key.PublicKey.Span], [NoLeaves, .. path.Written]);
                Field(map, [types.TaprootInternalKey], key.PublicKey.Span);
            }
            else
            {
                Field(map, [types.KeyOrigin, .. key.PublicKey.Span], path.Written);
            }
        }
    }

    private static void Field(BitcoinWriter map, ReadOnlySpan<byte> key, ReadOnlySpan<byte> value) => map.Bytes(key).Bytes(value);

    private static BitcoinTransaction WithoutWitnesses(BitcoinTransaction whole) =>
        new()
        {
            Version = whole.Version,
            LockTime = whole.LockTime,
            Outputs = whole.Outputs,
            Inputs = [.. whole.Inputs.Select(input => input with { Witness = [] })],
        };

    private readonly record struct FieldTypes(
        byte RedeemScript,
        byte WitnessScript,
        byte KeyOrigin,
        byte TaprootKeyOrigin,
        byte TaprootInternalKey
    );
}
