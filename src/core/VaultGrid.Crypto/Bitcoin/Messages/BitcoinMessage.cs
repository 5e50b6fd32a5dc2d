using System.Text;

namespace VaultGrid.Crypto.Bitcoin;

/// <summary>A text that the owner of an address signs: BIP-137, and BIP-322 in its simple form.</summary>
public sealed class BitcoinMessage
{
    private static readonly UTF8Encoding Strict = new(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true);

    private readonly byte[] _text;

    /// <summary>A text and the address that it is signed for.</summary>
    /// <exception cref="ArgumentException">The text holds half a character.</exception>
    public BitcoinMessage(string text, BitcoinAddress address)
    {
        ArgumentNullException.ThrowIfNull(address);
        (Text, Address, _text) = (text, address, Strict.GetBytes(text));
    }

    /// <summary>The text.</summary>
    public string Text { get; }

    /// <summary>Whose word it is.</summary>
    public BitcoinAddress Address { get; }

    /// <summary>What a key of the address signs.</summary>
    /// <returns>32 bytes, or <see cref="RefusalCode.InputUnsupported"/>: the format isn't for such an address.</returns>
    public Outcome<Hash256> SignatureHash(BitcoinMessageFormat format)
    {
        var kind = Address.Script.Kind;
        return format switch
        {
            BitcoinMessageFormat.Legacy when kind is LockingScriptKind.P2pkh or LockingScriptKind.P2sh or LockingScriptKind.P2wpkh =>
                LegacyHash,
            BitcoinMessageFormat.Simple when kind is LockingScriptKind.P2wpkh => new SimpleProof(_text, Address.Script).HashForKey(
                Address.Script.Payload,
                SignatureHashType.All
            ),
            BitcoinMessageFormat.Simple when kind is LockingScriptKind.P2tr => new SimpleProof(_text, Address.Script).HashForTaproot(
                SignatureHashType.Default
            ),
            BitcoinMessageFormat.Legacy => new Refusal(
                RefusalCode.InputUnsupported,
                "BIP-137 has no signatures for such an address: take BIP-322"
            ),
            BitcoinMessageFormat.Simple => new Refusal(
                RefusalCode.InputUnsupported,
                "the simple form of BIP-322 is for bc1 addresses here: take BIP-137"
            ),
            _ => throw new ArgumentOutOfRangeException(nameof(format), format, "Not a format."),
        };
    }

    /// <summary>The signature's text, as people pass it on: Base64.</summary>
    /// <param name="format">The format whose hash was signed.</param>
    /// <param name="signature">What the key answered.</param>
    /// <returns>The text, or <see cref="RefusalCode.InputMalformed"/>: it isn't a signature of this message by this address.</returns>
    public Outcome<string> Finish(BitcoinMessageFormat format, KeySignature signature)
    {
        ArgumentNullException.ThrowIfNull(signature);
        if (!SignatureHash(format).Is(out var digest, out var refusal))
            return refusal;
        var bytes = (format, Address.Script.Kind) switch
        {
            (BitcoinMessageFormat.Legacy, _) => LegacyProof.Write(digest, signature, Address.Script),
            (_, LockingScriptKind.P2tr) => SimpleProof.Write([signature.Signature]),
            _ => EcdsaSignature.FromCompact(signature.Signature.Span).Is(out var ecdsa, out _)
                ? SimpleProof.Write([(byte[])[.. ecdsa.ToLowS().ToDer(), (byte)SignatureHashType.All], signature.PublicKey])
                : null,
        };
        var text = bytes is null ? "" : Convert.ToBase64String(bytes);
        return Verify(text) ? text : new Refusal(RefusalCode.InputMalformed, $"this is no signature of the message by {Address}");
    }

    /// <summary>True for a signature of this message by the address, in either format.</summary>
    /// <param name="signature">Base64, with or without the prefix <c>smp</c> that newer programs write before a simple proof.</param>
    public bool Verify(string? signature)
    {
        const string SimplePrefix = "smp";
        if (signature is null || signature.Length > SimpleProof.MostText)
            return false;
        var isMarked = signature.StartsWith(SimplePrefix, StringComparison.Ordinal);
        var bytes = new byte[signature.Length];
        if (!Convert.TryFromBase64String(isMarked ? signature[SimplePrefix.Length..] : signature, bytes, out var length))
            return false;
        return length == LegacyProof.Length && !isMarked
            ? LegacyProof.Verify(LegacyHash, bytes.AsSpan(0, length), Address.Script)
            : new SimpleProof(_text, Address.Script).Verify(bytes.AsMemory(0, length));
    }

    private Hash256 LegacyHash => TransactionId.Of(new BitcoinWriter().Bytes("Bitcoin Signed Message:\n"u8).Bytes(_text).Written).Hash;
}
