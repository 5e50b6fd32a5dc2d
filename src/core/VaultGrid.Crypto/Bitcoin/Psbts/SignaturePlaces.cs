using System.Collections.Immutable;

namespace VaultGrid.Crypto.Bitcoin;

/// <summary>Finds the input that each signature belongs to, and puts it there.</summary>
internal sealed class SignaturePlaces
{
    private readonly Psbt _psbt;
    private readonly PsbtMap[] _maps;
    private readonly Dictionary<string, List<int>> _waiting = new(StringComparer.Ordinal);

    public SignaturePlaces(Psbt psbt)
    {
        (_psbt, _maps) = (psbt, [.. psbt.Inputs.Select(input => input.Map)]);
        foreach (var input in psbt.Inputs)
        {
            if (input.IsFinal || !input.Spent.Is(out var spent, out _))
                continue;
            foreach (var name in Names(spent))
            {
                if (!_waiting.TryGetValue(name, out var inputs))
                    _waiting.Add(name, inputs = []);
                inputs.Add(input.Index);
            }
        }
    }

    public ImmutableArray<PsbtMap> Maps => [.. _maps];

    /// <summary>Puts a signature into its place, or says why it has none.</summary>
    public Refusal? Put(KeySignature signature)
    {
        var isTaproot = signature.PublicKey.Length == XOnlyPublicKey.Length;
        var name = Hex.Encode(isTaproot ? signature.PublicKey.Span : Hash160.Of(signature.PublicKey.Span));
        if (!_waiting.TryGetValue(name, out var inputs))
            return Stranger(signature);
        for (var i = 0; i < inputs.Count; i++)
        {
            if (!(isTaproot ? PutSchnorr(inputs[i], signature) : PutEcdsa(inputs[i], signature)))
                continue;
            inputs.RemoveAt(i);
            return null;
        }

        return Stranger(signature);
    }

    private bool PutEcdsa(int input, KeySignature signature)
    {
        var type = TypeOf(input, SignatureHashType.All);
        if (!_psbt.SignatureHash(input, type).Is(out var digest, out _))
            return false;
        if (
            !PublicKey.Parse(signature.PublicKey.Span).Is(out var key, out _)
            || !EcdsaSignature.FromCompact(signature.Signature.Span).Is(out var ecdsa, out _)
        )
            return false;
        ecdsa = ecdsa.ToLowS();
        if (!key.Verify(digest.AsSpan(), ecdsa))
            return false;
        _maps[input] = _maps[input].With(PsbtFields.Input.PartialSignature, key.Compressed, (byte[])[.. ecdsa.ToDer(), (byte)type]);
        return true;
    }

    private bool PutSchnorr(int input, KeySignature signature)
    {
        var type = TypeOf(input, SignatureHashType.Default);
        if (!_psbt.SignatureHash(input, type).Is(out var digest, out _))
            return false;
        if (
            !XOnlyPublicKey.Parse(signature.PublicKey.Span).Is(out var key, out _) || !key.Verify(digest.AsSpan(), signature.Signature.Span)
        )
            return false;
        _maps[input] = _maps[input]
            .With(
                PsbtFields.Input.TaprootSignature,
                [],
                type == SignatureHashType.Default ? signature.Signature.ToArray() : [.. signature.Signature.Span, (byte)type]
            );
        return true;
    }

    // Signatures that cover less than everything are none that anybody here makes.
    private SignatureHashType TypeOf(int input, SignatureHashType usual) =>
        _psbt.Inputs[input].SignatureHashType == (uint)SignatureHashType.All ? SignatureHashType.All : usual;

    // What a key is known by in the script that it satisfies: its hash, or itself in taproot.
    private static IEnumerable<string> Names(SpentOutput spent) =>
        spent.Inner.Kind switch
        {
            LockingScriptKind.P2pkh or LockingScriptKind.P2wpkh or LockingScriptKind.P2tr => [Hex.Encode(spent.Inner.Payload)],
            _ => spent.Code is { } code && MultisigScript.Of(code) is { } several
                ? several.Keys.Select(key => Hex.Encode(Hash160.Of(key.Span)))
                : [],
        };

    private static Refusal Stranger(KeySignature signature) =>
        new(
            RefusalCode.InputMalformed,
            $"no input of the PSBT waits for a signature of the key {Hex.Encode(signature.PublicKey.Span)}, or it is of another transaction"
        );
}
