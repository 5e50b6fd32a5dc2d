using System.Collections.Immutable;

namespace VaultGrid.Crypto.Bitcoin;

/// <summary>A script that takes signatures of some of its keys.</summary>
/// <param name="Needed">How many.</param>
/// <param name="Keys">The keys, in the script's order.</param>
internal sealed record MultisigScript(int Needed, ImmutableArray<ReadOnlyMemory<byte>> Keys)
{
    private const byte OpOne = 0x51,
        OpSixteen = 0x60,
        OpNumEqual = 0x9C,
        OpCheckSig = 0xAC,
        OpCheckSigVerify = 0xAD,
        OpCheckMultisig = 0xAE,
        OpCheckSigAdd = 0xBA;

    /// <summary>Reads <c>m key… n OP_CHECKMULTISIG</c>; null for any other script.</summary>
    public static MultisigScript? Of(ReadOnlyMemory<byte> script)
    {
        if (
            script.Span is not [var first, .., var last, OpCheckMultisig]
            || Number(first) is not { } needed
            || Number(last) is not { } count
        )
            return null;
        var keys = KeysOf(script[1..^2], PublicKey.CompressedLength, 0);
        return keys.Length == count && needed <= count ? new MultisigScript(needed, keys) : null;
    }

    /// <summary>
    /// Reads the scripts of taproot that take nothing but signatures: <c>key OP_CHECKSIG</c>, the same of several keys joined by
    /// OP_CHECKSIGVERIFY, and <c>key OP_CHECKSIG key OP_CHECKSIGADD … m OP_NUMEQUAL</c>; null for any other.
    /// </summary>
    public static MultisigScript? OfTaproot(ReadOnlyMemory<byte> script)
    {
        if (script.Span is [.., var number, OpNumEqual] && Number(number) is { } needed)
        {
            var some = KeysOf(script[..^2], XOnlyPublicKey.Length, OpCheckSigAdd, first: OpCheckSig);
            return needed <= some.Length ? new MultisigScript(needed, some) : null;
        }

        var all = KeysOf(script, XOnlyPublicKey.Length, OpCheckSigVerify, last: OpCheckSig);
        return all.IsEmpty ? null : new MultisigScript(all.Length, all);
    }

    private static int? Number(byte code) => code is >= OpOne and <= OpSixteen ? code - OpOne + 1 : null;

    // Pushes of keys, each with an operation behind it (0: none); the first or last may have another. Empty where anything else stands
    // there.
    private static ImmutableArray<ReadOnlyMemory<byte>> KeysOf(
        ReadOnlyMemory<byte> script,
        int length,
        byte operation,
        byte? first = null,
        byte? last = null
    )
    {
        var step = 1 + length + (operation == 0 ? 0 : 1);
        if (script.Length % step != 0)
            return [];
        var keys = ImmutableArray.CreateBuilder<ReadOnlyMemory<byte>>(script.Length / step);
        for (var at = 0; at < script.Length; at += step)
        {
            var expected =
                at == 0 && first is { } head ? head
                : at + step == script.Length && last is { } tail ? tail
                : operation;
            if (script.Span[at] != length || (operation != 0 && script.Span[at + step - 1] != expected))
                return [];
            keys.Add(script.Slice(at + 1, length));
        }

        return keys.MoveToImmutable();
    }
}
