using System.Collections.Immutable;

namespace VaultGrid.Crypto.Bitcoin;

/// <summary>Takes a PSBT apart: its three kinds of maps, and the transaction that they belong to.</summary>
internal static class PsbtParser
{
    private const uint NewVersion = 2;

    public static Outcome<Psbt> Take(ReadOnlyMemory<byte> owned)
    {
        var reader = new BitcoinReader(owned);
        if (!reader.IsNext(Psbt.Magic))
            return Malformed("it doesn't begin with psbt and 0xff");
        reader.Take(Psbt.Magic.Length);

        var globals = PsbtMap.From(ref reader);
        if (reader.Fault is { } early)
            return Malformed(early);
        if (globals.Fault(PsbtRule.OfGlobals, VersionOf(globals)) is { } fault)
            return Malformed(fault);
        var version = VersionOf(globals);
        if (version is not (0 or NewVersion))
            return new Refusal(RefusalCode.InputUnsupported, $"PSBTs of version {version} are not supported: 0 and 2 are");

        BitcoinTransaction? unsigned = null;
        if (version == 0 && !Unsigned(globals).Is(out unsigned, out var refusal))
            return refusal;
        var inputs = Maps(ref reader, unsigned?.Inputs.Length ?? Number(globals, PsbtFields.Global.InputCount));
        var outputs = Maps(ref reader, unsigned?.Outputs.Length ?? Number(globals, PsbtFields.Global.OutputCount));
        if (!reader.IsDone())
            return Malformed(reader.Fault!);
        fault = inputs
            .Select(map => map.Fault(PsbtRule.OfInputs, version))
            .Concat(outputs.Select(map => map.Fault(PsbtRule.OfOutputs, version)))
            .FirstOrDefault(found => found is not null);
        if (fault is not null)
            return Malformed(fault);
        if (unsigned is null && !Assembled(globals, inputs, outputs).Is(out unsigned, out refusal))
            return refusal;

        var entries = ImmutableArray.CreateBuilder<PsbtInput>(inputs.Length);
        for (var i = 0; i < inputs.Length; i++)
        {
            var spends = unsigned.Inputs[i];
            PreviousOutput? previous = null;
            if (inputs[i].Find(PsbtFields.Input.PreviousTransaction) is { } bytes)
            {
                if (!BitcoinTransaction.From(bytes).Is(out var transaction, out refusal))
                    return Malformed($"the previous transaction of input {i}: {refusal.Detail}");
                previous = new PreviousOutput(
                    transaction.Id,
                    spends.Spends.Index < transaction.Outputs.Length ? transaction.Outputs[(int)spends.Spends.Index] : null
                );
            }

            entries.Add(new PsbtInput(i, inputs[i], spends, previous));
        }

        return new Psbt(
            version,
            globals,
            unsigned,
            entries.MoveToImmutable(),
            [.. outputs.Select((map, i) => new PsbtOutput(map, unsigned.Outputs[i]))]
        );
    }

    private static uint VersionOf(PsbtMap globals) =>
        globals.Find(PsbtFields.Global.Version) is { Length: 4 } ? globals.Number(PsbtFields.Global.Version)!.Value : 0;

    private static int? Number(PsbtMap map, byte type) =>
        map.Find(type) is { } value ? (int)Math.Min(new BitcoinReader(value).CompactSize(), int.MaxValue) : null;

    private static ImmutableArray<PsbtMap> Maps(ref BitcoinReader reader, int? count)
    {
        // Each map takes a byte at least.
        if (count is null)
            reader.Fail("it lacks the number of inputs or outputs");
        else if (count > reader.Left)
            reader.Fail("it ends early");
        var maps = ImmutableArray.CreateBuilder<PsbtMap>();
        while (reader.Fault is null && maps.Count < count)
            maps.Add(PsbtMap.From(ref reader));
        return maps.ToImmutable();
    }

    private static Outcome<BitcoinTransaction> Unsigned(PsbtMap globals)
    {
        if (globals.Find(PsbtFields.Global.Transaction) is not { } bytes)
            return Malformed("it lacks the transaction");
        if (!BitcoinTransaction.From(bytes, bare: true).Is(out var transaction, out var refusal))
            return Malformed(refusal.Detail);
        return transaction.Inputs.All(input => input.Script.IsEmpty)
            ? transaction
            : Malformed("its transaction holds signatures outside of their fields");
    }

    // BIP-370: the transaction stands in pieces beside what signers need to know of them.
    private static Outcome<BitcoinTransaction> Assembled(PsbtMap globals, ImmutableArray<PsbtMap> inputs, ImmutableArray<PsbtMap> outputs)
    {
        if (globals.Number(PsbtFields.Global.TransactionVersion) is not { } version)
            return Malformed("it lacks the transaction's version");
        if (inputs.Any(map => map.Find(PsbtFields.Input.PreviousId) is null || map.Find(PsbtFields.Input.OutputIndex) is null))
            return Malformed("an input doesn't say which output it spends");
        if (outputs.Any(map => map.Find(PsbtFields.Output.Amount) is null || map.Find(PsbtFields.Output.Script) is null))
            return Malformed("an output lacks its amount or script");
        if (LockTime(globals, inputs) is not { } lockTime)
            return Malformed("some inputs need a lock time in blocks, others in seconds: no transaction has both");
        return new BitcoinTransaction
        {
            Version = version,
            LockTime = lockTime,
            Inputs =
            [
                .. inputs.Select(map => new TransactionInput(
                    new Outpoint(
                        new TransactionId(map.Hash(PsbtFields.Input.PreviousId)!.Value),
                        map.Number(PsbtFields.Input.OutputIndex)!.Value
                    ),
                    map.Number(PsbtFields.Input.Sequence) ?? TransactionInput.Final
                )),
            ],
            Outputs =
            [
                .. outputs.Select(map => new TransactionOutput(
                    new BitcoinReader(map.Find(PsbtFields.Output.Amount)!.Value).U64(),
                    map.Find(PsbtFields.Output.Script)!.Value
                )),
            ],
        };
    }

    // BIP-370, "Determining Lock Time": the greatest that any input needs, of the kind that all of them can do with; blocks where both
    // would do.
    private static uint? LockTime(PsbtMap globals, ImmutableArray<PsbtMap> inputs)
    {
        var needs = inputs
            .Select(map => (Height: map.Number(PsbtFields.Input.LeastHeight), Time: map.Number(PsbtFields.Input.LeastTime)))
            .Where(need => need.Height is not null || need.Time is not null)
            .ToList();
        if (needs.Count == 0)
            return globals.Number(PsbtFields.Global.FallbackLockTime) ?? 0;
        if (needs.TrueForAll(need => need.Height is not null))
            return needs.Max(need => need.Height);
        return needs.TrueForAll(need => need.Time is not null) ? needs.Max(need => need.Time) : null;
    }

    private static Refusal Malformed(string what) => new(RefusalCode.TransactionMalformed, $"not a PSBT: {what}");
}
