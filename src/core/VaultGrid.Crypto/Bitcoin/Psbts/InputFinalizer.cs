using System.Collections.Immutable;

namespace VaultGrid.Crypto.Bitcoin;

/// <summary>
/// Turns an input's signatures into the script and witness that satisfy what it spends. Signatures that aren't valid are passed over.
/// </summary>
internal sealed class InputFinalizer(Psbt psbt, PsbtInput input)
{
    private static ReadOnlyMemory<byte> Nothing => default;

    /// <summary>An input with its final script and witness.</summary>
    public static TransactionInput Signed(PsbtInput input)
    {
        var witness = new BitcoinReader(input.Map.Find(PsbtFields.Input.FinalWitness) ?? new byte[1]);
        return input.Spends with
        {
            Script = input.Map.Find(PsbtFields.Input.FinalScript) ?? default,
            Witness = BitcoinTransaction.ReadWitness(ref witness),
        };
    }

    /// <summary>
    /// The input's fields once it is final: BIP-174 keeps of the known ones only what is spent. Null while signatures are missing.
    /// </summary>
    public PsbtMap? Run()
    {
        if (!input.Spent.Is(out var spent, out _) || Satisfied(spent) is not { } items)
            return null;
        var (redeem, isWitness) = (input.Map.Find(PsbtFields.Input.RedeemScript), spent.Inner.IsWitnessProgram);
        var map = input.Map.Without(IsUsedUp);
        byte[] script = [.. isWitness ? [] : items.SelectMany(item => Push(item.Span)), .. redeem is { } named ? Push(named.Span) : []];
        if (script.Length > 0)
            map = map.With(PsbtFields.Input.FinalScript, [], script);
        if (!isWitness)
            return map;
        var writer = new BitcoinWriter();
        BitcoinTransaction.WriteWitness(writer, items);
        return map.With(PsbtFields.Input.FinalWitness, [], writer.ToArray());
    }

    private static bool IsUsedUp(ulong type) =>
        type
            is (>= PsbtFields.Input.PartialSignature and <= PsbtFields.Input.KeyOrigin)
                or (>= PsbtFields.Input.Ripemd160 and <= PsbtFields.Input.Hash256)
                or (>= PsbtFields.Input.TaprootSignature and <= PsbtFields.Input.TaprootMerkleRoot);

    private ImmutableArray<ReadOnlyMemory<byte>>? Satisfied(SpentOutput spent) =>
        spent.Inner.Kind switch
        {
            LockingScriptKind.P2pkh or LockingScriptKind.P2wpkh => ByKey(spent.Inner),
            LockingScriptKind.P2tr => ByTaprootKey(spent.Inner) ?? ByTaprootScript(spent.Inner),
            LockingScriptKind.P2wsh => spent.Code is { } code && ByKeys(code) is { } items ? [.. items, code] : null,
            _ => spent.Code is { } code ? ByKeys(code) : null,
        };

    private ImmutableArray<ReadOnlyMemory<byte>>? ByKey(LockingScript script)
    {
        foreach (var field in input.Map.All(PsbtFields.Input.PartialSignature))
            if (PublicBytes.Equal(Hash160.Of(field.Detail.Span), script.Payload) && IsValid(field))
                return [field.Value, field.Detail];
        return null;
    }

    // OP_CHECKMULTISIG takes one item more than it needs, and the signatures in the order of the keys.
    private ImmutableArray<ReadOnlyMemory<byte>>? ByKeys(ReadOnlyMemory<byte> code)
    {
        if (MultisigScript.Of(code) is not { } script)
            return null;
        var signatures = script
            .Keys.SelectMany(key =>
                input
                    .Map.All(PsbtFields.Input.PartialSignature)
                    .Where(field => PublicBytes.Equal(field.Detail.Span, key.Span) && IsValid(field))
            )
            .Select(field => field.Value)
            .Take(script.Needed)
            .ToList();
        return signatures.Count == script.Needed ? [Nothing, .. signatures] : null;
    }

    private ImmutableArray<ReadOnlyMemory<byte>>? ByTaprootKey(LockingScript script) =>
        input.Map.Find(PsbtFields.Input.TaprootSignature) is { } signature && IsValid(script.Payload, signature, leaf: null)
            ? [signature]
            : null;

    // The shortest proof is the cheapest.
    private ImmutableArray<ReadOnlyMemory<byte>>? ByTaprootScript(LockingScript output)
    {
        foreach (var field in input.Map.All(PsbtFields.Input.TaprootLeaf).OrderBy(field => field.Detail.Length))
        {
            var (script, version) = (field.Value[..^1], field.Value.Span[^1]);
            if (version != TapHash.Tapscript || script.Length > ushort.MaxValue || MultisigScript.OfTaproot(script) is not { } keys)
                continue;
            var leaf = TapHash.Leaf(script.Span, version);
            if (!IsCommitted(output, field.Detail.Span, leaf))
                continue;

            // The last key's signature goes in first; keys that aren't needed leave their places empty.
            var (items, missing) = (new List<ReadOnlyMemory<byte>>(), keys.Needed);
            foreach (var key in keys.Keys)
            {
                var signature = missing == 0 ? null : Signature(key, leaf);
                items.Insert(0, signature ?? Nothing);
                if (signature is not null)
                    missing--;
            }

            if (missing == 0)
                return [.. items, script, field.Detail];
        }

        return null;
    }

    private ReadOnlyMemory<byte>? Signature(ReadOnlyMemory<byte> key, Hash256 leaf)
    {
        foreach (var field in input.Map.All(PsbtFields.Input.TaprootScriptSignature))
            if (PublicBytes.Equal(field.Detail.Span, [.. key.Span, .. leaf.AsSpan()]) && IsValid(key.Span, field.Value, leaf))
                return field.Value;
        return null;
    }

    // BIP-341: the control block leads from the leaf to the output's key.
    private static bool IsCommitted(LockingScript output, ReadOnlySpan<byte> block, Hash256 leaf)
    {
        for (var at = 33; at < block.Length; at += Hash256.Length)
            leaf = TapHash.Branch(leaf, new Hash256(block.Slice(at, Hash256.Length)));
        return XOnlyPublicKey.Parse(block[1..33]).Is(out var inner, out _)
            && inner.TweakAdd(TapHash.Tweak(inner, leaf).AsSpan()).Is(out var key, out _)
            && PublicBytes.Equal(key.ToXOnly().Bytes, output.Payload)
            && (block[0] & 1) == (key.Compressed[0] & 1);
    }

    private bool IsValid(PsbtField field)
    {
        var type = (SignatureHashType)field.Value.Span[^1];
        return type != SignatureHashType.Default
            && Enum.IsDefined(type)
            && EcdsaSignature.FromDer(field.Value.Span[..^1]).Is(out var ecdsa, out _)
            && PublicKey.Parse(field.Detail.Span).Is(out var key, out _)
            && psbt.SignatureHash(input.Index, type).Is(out var digest, out _)
            && key.Verify(digest.AsSpan(), ecdsa);
    }

    private bool IsValid(ReadOnlySpan<byte> key, ReadOnlyMemory<byte> signature, Hash256? leaf)
    {
        var type = signature.Length == SchnorrKeyPair.SignatureLength ? SignatureHashType.Default : (SignatureHashType)signature.Span[^1];
        return (type != SignatureHashType.Default || signature.Length == SchnorrKeyPair.SignatureLength)
            && Enum.IsDefined(type)
            && XOnlyPublicKey.Parse(key).Is(out var parsed, out _)
            && psbt.SignatureHash(input.Index, type, leaf).Is(out var digest, out _)
            && parsed.Verify(digest.AsSpan(), signature.Span[..SchnorrKeyPair.SignatureLength]);
    }

    private static byte[] Push(ReadOnlySpan<byte> bytes) =>
        bytes.Length switch
        {
            <= 75 => [(byte)bytes.Length, .. bytes],
            <= byte.MaxValue => [0x4C, (byte)bytes.Length, .. bytes],
            _ => [0x4D, (byte)bytes.Length, (byte)(bytes.Length >> 8), .. bytes],
        };
}
