using VaultGrid.Protocols;

namespace VaultGrid.Enclave;

/// <summary>
/// A ceremony's state as its journal has it: how it was opened, who the members were then, and the protocol's own state. <c>length (4) ‖
/// public ‖ secret</c>.
/// </summary>
internal sealed record CeremonySnapshot(OpenCeremonyCall Call, DateTimeOffset OpenedAt, ReadOnlyMemory<byte> Public)
{
    // The second differs in its meaning alone: the share is sealed, and this enclave has not voted. The third is the first with words.
    // The fourth is the first with the version that a restore replaces.
    private const byte Version = 1,
        BeforeVote = 2,
        WithWords = 3,
        WithReplaced = 4;

    /// <inheritdoc cref="CeremonyOpening.Replaced"/>
    public uint Replaced { get; private init; }

    /// <summary>The seals that this enclave voted on, or the words of a settlement.</summary>
    public IReadOnlyList<SignedStatement> Words { get; private init; } = [];

    /// <summary>True where the share of the next version is sealed and the vote for it has yet to be decided.</summary>
    public bool IsBeforeVote { get; private init; }

    /// <summary>Writes it; the caller disposes of it.</summary>
    public static SecretBytes Write(
        OpenCeremonyCall call,
        DateTimeOffset openedAt,
        IReadOnlyList<SignedStatement> directory,
        SavedState state,
        bool isBeforeVote = false,
        IReadOnlyList<SignedStatement>? words = null,
        uint replaced = 0
    )
    {
        var version =
            isBeforeVote ? BeforeVote
            : words is { Count: > 0 } ? WithWords
            : replaced > 0 ? WithReplaced
            : Version;
        var writer = new WireWriter().U8(version).Time(openedAt);
        (call with { Directory = directory }).Write(writer);
        writer.Bytes(state.PublicPart.Span);
        if (version == WithWords)
            writer.List(words!, SignedStatement.Write);
        if (version == WithReplaced)
            writer.U32(replaced);
        using var buffer = new SecretBuffer(sizeof(uint) + writer.Written.Length + state.SecretPart.Length);
        buffer.WriteUInt32((uint)writer.Written.Length);
        buffer.Write(writer.Written);
        buffer.Write(state.SecretPart);
        return buffer.ToSecret();
    }

    /// <summary>Reads what <see cref="Write"/> wrote.</summary>
    /// <param name="snapshot">The snapshot; stays the caller's.</param>
    public static Outcome<(CeremonySnapshot Snapshot, SavedState State)> Read(SecretBytes snapshot)
    {
        var length = snapshot.Length < sizeof(uint) ? 0 : System.Buffers.Binary.BinaryPrimitives.ReadUInt32BigEndian(snapshot.Span);
        if (length == 0 || length >= snapshot.Length - sizeof(uint))
            return new Refusal(RefusalCode.StoreTampered, "the journal of a ceremony can't be read");
        var reader = new WireReader(snapshot.Span.Slice(sizeof(uint), (int)length));
        var version = reader.U8();
        if (version is not (Version or BeforeVote or WithWords or WithReplaced))
            reader.Fail("its version is unknown");
        var read = new CeremonySnapshot(null!, reader.Time(), default) { IsBeforeVote = version == BeforeVote };
        read = read with { Call = OpenCeremonyCall.Read(ref reader), Public = reader.Memory(EnclaveLimits.Frame) };
        if (version == WithWords)
            read = read with { Words = reader.List(2 * SettlementAnswer.MostWords(HolderSet.Limit), SignedStatement.Read) };
        if (version == WithReplaced)
            read = read with { Replaced = reader.U32() };
        if (!reader.End("the journal of a ceremony", out var refusal, RefusalCode.StoreTampered))
            return refusal;
        var secretStart = sizeof(uint) + (int)length;
        return (read, new SavedState(read.Public.ToArray(), snapshot.Slice(secretStart, snapshot.Length - secretStart)));
    }
}
