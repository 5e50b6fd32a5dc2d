using System.Collections.Immutable;
using VaultGrid.Crypto.Bitcoin;

namespace VaultGrid.Model.Solana;

/// <summary>A message with a place for each signer's signature. One that is missing is all zeros.</summary>
internal sealed record SolanaTransaction(SolanaMessage Message, ImmutableArray<byte[]> Signatures)
{
    private const int Size = SolanaMessage.SignatureSize;

    /// <summary>Reads a message, or a whole transaction.</summary>
    public static Outcome<SolanaTransaction> Parse(ReadOnlySpan<byte> bytes)
    {
        var messageFirst = MessageFirst(bytes);
        if (!IsMalformed(messageFirst) || bytes is not [> 0 and < SolanaMessage.Version0, ..])
            return messageFirst;
        var signaturesFirst = SignaturesFirst(bytes);

        // Where it is neither, an empty first signature tells which was meant.
        return !IsMalformed(signaturesFirst) || bytes is [_, 0, 0, 0, ..] ? signaturesFirst : messageFirst;
    }

    public static bool IsMalformed<T>(Outcome<T> read)
        where T : notnull => read.Refusal?.Code == RefusalCode.TransactionMalformed;

    public Outcome<SignedTransaction> With(IReadOnlyList<KeySignature> signatures)
    {
        var all = Signatures;
        foreach (var (key, signature) in signatures)
        {
            var place = Message.Signers.IndexOf(Base58Text.Encode(key.Span));
            if (place < 0)
                return Malformed("a signature is of a key that isn't among its signers");
            all = all.SetItem(place, signature.ToArray());
        }

        var joined = all.SelectMany(signature => signature);
        byte[] bytes = Message.IsVersion1 ? [.. Message.Bytes, .. joined] : [(byte)all.Length, .. joined, .. Message.Bytes];
        var missing = Message.Signers.Where((_, place) => IsMissing(all[place])).ToList();
        return new SignedTransaction(bytes, Convert.ToBase64String(bytes), IsMissing(all[0]) ? null : Base58Text.Encode(all[0]))
        {
            IsComplete = missing.Count == 0,
            Caveat = missing.Count == 0 ? null : $"{string.Join(" and ", missing)} must still sign it",
        };
    }

    private static bool IsMissing(byte[] signature) => !signature.AsSpan().ContainsAnyExcept((byte)0);

    private static Outcome<SolanaTransaction> MessageFirst(ReadOnlySpan<byte> bytes)
    {
        if (!new SolanaMessageReader(bytes).Read().Is(out var message, out var refusal))
            return refusal;
        var rest = bytes[message.Bytes.Length..];
        var length = message.Signers.Length * Size;
        if (rest.IsEmpty)
            return Of(message, new byte[length]);
        return message.IsVersion1 && rest.Length == length ? Of(message, rest) : Malformed($"{rest.Length} bytes follow its message");
    }

    private static Outcome<SolanaTransaction> SignaturesFirst(ReadOnlySpan<byte> bytes)
    {
        var end = Math.Min(1 + (bytes[0] * Size), bytes.Length);
        if (!new SolanaMessageReader(bytes[end..]).Read().Is(out var message, out var refusal))
            return refusal;
        if (bytes.Length - end - message.Bytes.Length is > 0 and var more)
            return Malformed($"{more} bytes follow its message");
        return !message.IsVersion1 && message.Signers.Length == bytes[0]
            ? Of(message, bytes[1..end])
            : Malformed("its signatures don't fit its message");
    }

    private static SolanaTransaction Of(SolanaMessage message, ReadOnlySpan<byte> signatures) =>
        new(message, [.. signatures.ToArray().Chunk(Size)]);

    private static Refusal Malformed(string why) => new(RefusalCode.TransactionMalformed, $"the Solana transaction can't be read: {why}");
}
