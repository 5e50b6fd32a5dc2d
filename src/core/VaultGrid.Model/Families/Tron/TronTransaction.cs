using System.Text;
using VaultGrid.Crypto.Ethereum;
using static VaultGrid.Model.Tron.ProtoMessage;

namespace VaultGrid.Model.Tron;

/// <summary>The <c>raw_data</c> of a transaction, with its one contract, which is Tron's word for an operation.</summary>
internal sealed record TronTransaction
{
    // The largest transaction that nodes take.
    private const int Limit = 500 * 1024;

    // With it, raw_data is never 32 bytes, whose SHA-256 would be what Bitcoin signs.
    public static ReadOnlySpan<byte> TypePrefix => "type.googleapis.com/protocol."u8;

    public required TronContractType Type { get; init; }

    /// <summary>The name of that type, such as <c>TransferContract</c>. Nodes refuse one that doesn't fit it.</summary>
    public required string TypeName { get; init; }

    /// <summary>The contract's own message.</summary>
    public required byte[] Contract { get; init; }

    /// <summary>Under which of the account's permissions it is signed; 0 is the owner's.</summary>
    public required long Permission { get; init; }

    public required byte[] Memo { get; init; }

    /// <summary>In milliseconds since 1970.</summary>
    public required long Expiration { get; init; }

    /// <summary>When its builder says that it was built, likewise; 0 where it doesn't say. Nodes don't check it.</summary>
    public required long Timestamp { get; init; }

    public DateTimeOffset Expires =>
        DateTimeOffset.FromUnixTimeSeconds(Math.Min(Expiration / 1000, DateTimeOffset.MaxValue.ToUnixTimeSeconds()));

    /// <summary>The most sun for energy.</summary>
    public required long FeeLimit { get; init; }

    /// <summary>The account, which nearly all contracts name first; null where this one doesn't.</summary>
    public EthereumAddress? Owner => Contract is [0x0A, 21, ..] and { Length: >= 23 } ? TronAddress.From(Contract.AsSpan(2, 21)) : null;

    public static Outcome<TronTransaction> Parse(ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length > Limit)
            return new Refusal(RefusalCode.InputTooLarge, $"a Tron transaction has at most {Limit} bytes");

        // The reference block in three fields; expiration, memo, contracts, timestamp and fee limit.
        (int, Holds)[] fields =
        [
            (1, Holds.Bytes),
            (3, Holds.Number),
            (4, Holds.Bytes),
            (8, Holds.Number),
            (10, Holds.Bytes),
            (11, Holds.Several),
            (14, Holds.Number),
            (18, Holds.Number),
        ];
        if (!ProtoMessage.Parse(bytes, "the Tron transaction", fields).Is(out var raw, out var refusal))
            return refusal;
        if (raw.All(11).ToList() is not [var only])
            return Malformed("it must have exactly one contract");
        if (
            !ProtoMessage
                .Parse(only, "the Tron transaction's contract", (1, Holds.Number), (2, Holds.Bytes), (5, Holds.Number))
                .Is(out var contract, out refusal)
        )
            return refusal;
        if (
            !ProtoMessage
                .Parse(contract.Bytes(2), "the Tron contract's parameter", (1, Holds.Bytes), (2, Holds.Bytes))
                .Is(out var parameter, out refusal)
        )
            return refusal;
        if (contract.Number(1) > int.MaxValue || contract.Number(5) > int.MaxValue)
            return Malformed("its contract's type or permission is too large to encode back the same");
        var type = (TronContractType)contract.Number(1);
        var url = parameter.Bytes(1);
        var name = url.AsSpan().StartsWith(TypePrefix) ? Encoding.Latin1.GetString(url.AsSpan(TypePrefix.Length)) : "";
        if (name.Length is 0 or > 64 || !name.All(char.IsAsciiLetterOrDigit) || !IsNameOf(type, name))
            return Malformed("the name of its contract's type is none, or is another type's");
        return new TronTransaction
        {
            Type = type,
            TypeName = name,
            Contract = parameter.Bytes(2),
            Permission = contract.Number(5),
            Memo = raw.Bytes(10),
            Expiration = raw.Number(8),
            Timestamp = raw.Number(14),
            FeeLimit = raw.Number(18),
        };
    }

    public static Refusal Malformed(string why) => new(RefusalCode.TransactionMalformed, $"the Tron transaction can't be read: {why}");

    // A type that Tron adds later has neither a known number nor a known name.
    private static bool IsNameOf(TronContractType type, string name) =>
        Enum.GetName(type) is { } known ? name == known : !Enum.GetNames<TronContractType>().Contains(name);
}
