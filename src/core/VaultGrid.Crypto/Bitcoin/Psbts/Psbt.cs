using System.Buffers.Text;
using System.Collections.Immutable;

namespace VaultGrid.Crypto.Bitcoin;

/// <summary>
/// A partially signed Bitcoin transaction of version 0 (BIP-174) or 2 (BIP-370), with taproot's fields (BIP-371). Immutable; what nobody
/// here knows is kept and written as it came.
/// </summary>
public sealed class Psbt
{
    /// <summary>
    /// The longest PSBT in bytes: room for a few hundred previous transactions of the usual sizes, or a dozen of the largest.
    /// </summary>
    public const int MaxLength = 16 * 1024 * 1024;

    private readonly PsbtMap _globals;
    private readonly SignatureHashes _hashes;
    private readonly Lazy<Outcome<SignatureHashes.SpentOutputs>> _spent;

    internal Psbt(
        uint version,
        PsbtMap globals,
        BitcoinTransaction transaction,
        ImmutableArray<PsbtInput> inputs,
        ImmutableArray<PsbtOutput> outputs
    )
    {
        (Version, _globals, Transaction, Inputs, Outputs) = (version, globals, transaction, inputs, outputs);
        _hashes = new SignatureHashes(transaction);
        _spent = new(Spent);
    }

    /// <summary>0 or 2.</summary>
    public uint Version { get; }

    /// <summary>The transaction without signatures.</summary>
    public BitcoinTransaction Transaction { get; }

    /// <summary>Its inputs, with what their signers need to know.</summary>
    public ImmutableArray<PsbtInput> Inputs { get; }

    /// <summary>Its outputs, with what is said of their keys.</summary>
    public ImmutableArray<PsbtOutput> Outputs { get; }

    internal static ReadOnlySpan<byte> Magic => [0x70, 0x73, 0x62, 0x74, 0xFF];

    /// <summary>Reads the binary form. Strict: known fields in their form and version, none twice, nothing left over.</summary>
    /// <returns>
    /// The PSBT; <see cref="RefusalCode.TransactionMalformed"/>, <see cref="RefusalCode.InputTooLarge"/> or
    /// <see cref="RefusalCode.InputUnsupported"/>.
    /// </returns>
    public static Outcome<Psbt> Parse(ReadOnlySpan<byte> bytes) => bytes.Length <= MaxLength ? PsbtParser.Take(bytes.ToArray()) : TooLarge;

    /// <summary>Reads a file as wallets write it: binary, or Base64 with or without a line's end.</summary>
    public static Outcome<Psbt> Open(ReadOnlySpan<byte> file)
    {
        if (file.StartsWith(Magic))
            return Parse(file);
        if (file.Length > Base64.GetMaxEncodedToUtf8Length(MaxLength) + 1024)
            return TooLarge;
        var text = file.Trim(" \t\r\n"u8);
        var bytes = new byte[Base64.GetMaxDecodedFromUtf8Length(text.Length)];
        return Base64.DecodeFromUtf8(text, bytes, out _, out var written) == System.Buffers.OperationStatus.Done
            ? Parse(bytes.AsSpan(0, written))
            : new Refusal(RefusalCode.TransactionMalformed, "not a PSBT: neither its binary form nor Base64 of it");
    }

    /// <summary>The binary form.</summary>
    public byte[] ToBytes()
    {
        var writer = new BitcoinWriter().Raw(Magic);
        _globals.Write(writer);
        foreach (var input in Inputs)
            input.Map.Write(writer);
        foreach (var output in Outputs)
            output.Map.Write(writer);
        return writer.ToArray();
    }

    /// <summary>The text form: Base64.</summary>
    public override string ToString() => Convert.ToBase64String(ToBytes());

    /// <summary>What a signature for an input is over.</summary>
    /// <param name="input">The input's place.</param>
    /// <param name="type">What it covers.</param>
    /// <returns>32 bytes; or a refusal where the PSBT doesn't say enough of what is spent.</returns>
    public Outcome<Hash256> SignatureHash(int input, SignatureHashType type) => SignatureHash(input, type, leaf: null);

    /// <summary>
    /// This PSBT with signatures in it. Each finds its own input, by its key and by being valid; several of one key come in the order of
    /// the inputs.
    /// </summary>
    /// <returns>The PSBT, or <see cref="RefusalCode.InputMalformed"/>: a signature belongs to no input that waits for it.</returns>
    public Outcome<Psbt> WithSignatures(IEnumerable<KeySignature> signatures)
    {
        ArgumentNullException.ThrowIfNull(signatures);
        var places = new SignaturePlaces(this);
        foreach (var signature in signatures)
            if (places.Put(signature) is { } refusal)
                return refusal;

        // BIP-370: a signature that covers everything ends all additions.
        const byte MoreInputs = 1,
            MoreOutputs = 2;
        var globals = _globals.Find(PsbtFields.Global.Modifiable) is { } flags
            ? _globals.With(PsbtFields.Global.Modifiable, [], (byte[])[(byte)(flags.Span[0] & ~(MoreInputs | MoreOutputs))])
            : _globals;
        return With(globals, places.Maps);
    }

    /// <summary>This PSBT with what others have added to copies of it.</summary>
    /// <returns>The PSBT, or <see cref="RefusalCode.InputMalformed"/>: the other one is of another transaction.</returns>
    public Outcome<Psbt> Joined(Psbt other)
    {
        ArgumentNullException.ThrowIfNull(other);
        if (other.Version != Version || other.Transaction.Id != Transaction.Id)
            return new Refusal(RefusalCode.InputMalformed, "the two PSBTs belong to different transactions");
        return new Psbt(
            Version,
            _globals.Joined(other._globals),
            Transaction,
            [.. Inputs.Zip(other.Inputs, (mine, theirs) => mine.With(mine.Map.Joined(theirs.Map)))],
            [.. Outputs.Zip(other.Outputs, (mine, theirs) => new PsbtOutput(mine.Map.Joined(theirs.Map), mine.Pays))]
        );
    }

    /// <summary>This PSBT with final scripts and witnesses for all inputs that have enough valid signatures.</summary>
    public Psbt Finalized() =>
        With(_globals, [.. Inputs.Select(input => input.IsFinal ? input.Map : new InputFinalizer(this, input).Run() ?? input.Map)]);

    /// <summary>The whole transaction, ready for the network.</summary>
    /// <returns>The transaction, or a refusal that names an input which isn't signed yet.</returns>
    public Outcome<BitcoinTransaction> ToTransaction()
    {
        var finished = Finalized();
        if (finished.Inputs.FirstOrDefault(input => !input.IsFinal) is { } open)
            return open.Refuse("it isn't signed yet");
        return new BitcoinTransaction
        {
            Version = Transaction.Version,
            LockTime = Transaction.LockTime,
            Outputs = Transaction.Outputs,
            Inputs = [.. finished.Inputs.Select(InputFinalizer.Signed)],
        };
    }

    internal Outcome<Hash256> SignatureHash(int input, SignatureHashType type, Hash256? leaf)
    {
        if (!Inputs[input].Spent.Is(out var spent, out var refusal))
            return refusal;
        if (spent.Inner.Kind == LockingScriptKind.P2tr)
        {
            if (type is SignatureHashType.Single or SignatureHashType.SingleAnyoneCanPay && input >= Transaction.Outputs.Length)
                return Inputs[input].Refuse("there is no output at its place, which its type of signature hash covers");
            return _spent.Value.Is(out var all, out refusal) ? _hashes.Taproot(input, all, type, leaf) : refusal;
        }

        if (spent.Code is not { } code)
            return Inputs[input].Refuse("it lacks the script that the spent output names");
        return spent.Inner.IsWitnessProgram
            ? _hashes.Segwit(input, code.Span, spent.Output.Amount, type)
            : _hashes.Legacy(input, code.Span, type);
    }

    private static Refusal TooLarge => new(RefusalCode.InputTooLarge, $"a PSBT has at most {MaxLength} bytes");

    private Psbt With(PsbtMap globals, ImmutableArray<PsbtMap> inputs) =>
        new(Version, globals, Transaction, [.. Inputs.Select((input, i) => input.With(inputs[i]))], Outputs);

    private Outcome<SignatureHashes.SpentOutputs> Spent()
    {
        var outputs = ImmutableArray.CreateBuilder<TransactionOutput>(Inputs.Length);
        foreach (var input in Inputs)
        {
            if (!input.Spent.Is(out var spent, out var refusal))
                return refusal;
            outputs.Add(spent.Output);
        }

        return new SignatureHashes.SpentOutputs(outputs.MoveToImmutable());
    }
}
