using VaultGrid.Model.Statements;
using VaultGrid.Model.Wire;

namespace VaultGrid.Model;

/// <summary>An enclave's answer to a <see cref="StateQuery"/>, which its device key signs: the documents in force, by hash.</summary>
public sealed record StateStatement
{
    private const int ListLimit = 1024;
    private const int ExtendedKeySize = 78;

    /// <summary>The enclave's node.</summary>
    public required NodeId Node { get; init; }

    /// <summary>The question that it answers.</summary>
    public required StateQuery Query { get; init; }

    /// <summary>The enclave's time, in whole seconds. The nonce makes a statement fresh; its time doesn't.</summary>
    public required DateTimeOffset Time { get; init; }

    /// <summary>The hash of the administrators' policy in force.</summary>
    public required Hash256 Admins { get; init; }

    /// <summary>The hash of the membership record in force.</summary>
    public required Hash256 Membership { get; init; }

    /// <summary>SHA-256 of the enclave's newest Root certificate. The one given at provisioning came through the grid.</summary>
    public required Hash256 Root { get; init; }

    /// <summary>The newest revocation list of each CA that the enclave knows.</summary>
    public required IReadOnlyList<StatedList> Lists { get; init; }

    /// <summary>The key that was asked about; null if none was, or if the enclave has never heard of it.</summary>
    public StatedKey? Key { get; init; }

    /// <summary>The extended public key at the path that was asked for; null if none was.</summary>
    public ExtendedPublicKey? Account { get; init; }

    /// <summary>The key's freezes that are stored and in force, if they were asked for: this is the enclave's receipt for them.</summary>
    public IReadOnlyList<FreezeMark> Freezes { get; init; } = [];

    private static ReadOnlySpan<byte> Tag => "VaultGrid/v1/state\0"u8;

    /// <summary>The bytes that the device key signs.</summary>
    public byte[] ToBytes()
    {
        var writer = new WireWriter().Fixed(Tag).Node(Node);
        StateQuery.Write(writer, Query);
        writer.Time(Time).Hash(Admins).Hash(Membership).Hash(Root).List(Lists, StatedList.Write).Flag(Key is not null);
        Key?.Write(writer);
        writer.Bytes(Account?.ToBytes() ?? []);
        if (Query.Freezes)
            writer.List(Freezes, FreezeMark.Write);
        return writer.ToArray();
    }

    /// <summary>Reads what <see cref="ToBytes"/> wrote. No signature is verified.</summary>
    public static Outcome<StateStatement> Parse(ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes);
        if (!PublicBytes.Equal(reader.Fixed(Tag.Length), Tag))
            reader.Fail("it does not start with its tag");
        var statement = new StateStatement
        {
            Node = reader.Node(),
            Query = StateQuery.Read(ref reader),
            Time = reader.Time(),
            Admins = reader.Hash(),
            Membership = reader.Hash(),
            Root = reader.Hash(),
            Lists = reader.List(ListLimit, StatedList.Read),
            Key = reader.Flag() ? StatedKey.Read(ref reader) : null,
            Account = ReadAccount(ref reader),
        };
        if (statement.Query.Freezes)
            statement = statement with { Freezes = reader.List(bytes.Length, FreezeMark.Read) };
        return reader.End("an enclave's statement of its state", out var refusal) ? statement : refusal;
    }

    private static ExtendedPublicKey? ReadAccount(ref WireReader reader)
    {
        var bytes = reader.Bytes(ExtendedKeySize);
        if (bytes.IsEmpty)
            return null;
        if (!ExtendedPublicKey.FromBytes(bytes).Is(out var account, out _) || !PublicBytes.Equal(account.ToBytes(), bytes))
            reader.Fail("its extended public key is malformed");
        return account;
    }
}
