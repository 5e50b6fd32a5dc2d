namespace VaultGrid.Channels;

/// <summary>
/// The messages of one walk over the gap, packed: certificates, lists and requests that the other side has from the walks before are only
/// pointed at. Messages come out byte for byte as they were signed, so nothing is believed for having been in a parcel.
/// </summary>
public static class Parcel
{
    /// <summary>The most bytes of a parcel, packed and at every step of unpacking.</summary>
    public const int Limit = ChannelMessage.Limit;

    /// <summary>Packs messages: <c>input.too-large</c>.</summary>
    /// <param name="channel">Whose they are; it remembers the parcel.</param>
    /// <param name="messages">The messages.</param>
    /// <param name="standsAlone">True where it may build on nothing that was carried before.</param>
    public static Outcome<byte[]> Pack(ChannelDirectory channel, IReadOnlyList<ChannelMessage> messages, bool standsAlone)
    {
        ArgumentNullException.ThrowIfNull(channel);
        ArgumentNullException.ThrowIfNull(messages);
        var all = new WireWriter().U32((uint)messages.Count);
        foreach (var message in messages)
        {
            // With room for what doesn't get smaller.
            if (all.Bytes(message.ToBytes()).Written.Length > ChannelAnswer.BodyLimit || messages.Count > ChannelDirectory.MostFiles)
                return new Refusal(
                    RefusalCode.InputTooLarge,
                    $"a parcel holds {ChannelDirectory.MostFiles} messages and {ChannelAnswer.BodyLimit} bytes: carry these as lines"
                );
        }

        // Twice: a request is JSON with hex in it, and travels as hex.
        var folded = Spelling.Fold(Spelling.Fold(all.ToArray()));
        var memory = new ParcelMemory(channel);
        var bases = standsAlone ? [] : memory.Common;
        var packed = PresetDeflate.Compress([.. bases.SelectMany(name => memory.Find(name) ?? [])], folded);
        _ = memory.Keep(folded);
        return new WireWriter().Bytes([.. bases.SelectMany(name => name)]).U32((uint)folded.Length).Bytes(packed).ToArray();
    }

    /// <summary>
    /// The messages of a parcel, unverified: <c>input.malformed</c>; <c>state.stale</c> where it builds on a parcel that this channel
    /// doesn't remember.
    /// </summary>
    /// <param name="channel">Whom it is for; it remembers the parcel.</param>
    /// <param name="parcel">The parcel.</param>
    public static Outcome<List<ChannelMessage>> Unpack(ChannelDirectory channel, ReadOnlySpan<byte> parcel)
    {
        ArgumentNullException.ThrowIfNull(channel);
        var reader = new WireReader(parcel);
        var bases = reader.Bytes(ParcelMemory.MostBases * ParcelMemory.NameLength).ToArray().Chunk(ParcelMemory.NameLength).ToList();
        var length = reader.U32();
        var packed = reader.Bytes(Limit);
        if (!reader.End("a parcel", out var refusal))
            return refusal;

        var memory = new ParcelMemory(channel);
        var known = bases.Select(memory.Find).OfType<byte[]>().ToList();
        if (known.Count < bases.Count)
            return new Refusal(
                RefusalCode.StateStale,
                $"the pictures leave out what was carried before, and {channel.Path} doesn't have that"
            );
        if (
            length > Limit
            || PresetDeflate.Expand([.. known.SelectMany(kept => kept)], packed, (int)length) is not { } folded
            || Spelling.Unfold(folded, Limit) is not { } once
            || Spelling.Unfold(once, Limit) is not { } all
        )
            return new Refusal(RefusalCode.InputMalformed, $"a parcel is damaged, or unpacks to more than {Limit} bytes");
        if (!Messages(all).Is(out var messages, out refusal))
            return refusal;
        memory.Common = [.. bases.TakeLast(1), memory.Keep(folded)];
        return messages;
    }

    private static Outcome<List<ChannelMessage>> Messages(byte[] all)
    {
        var reader = new WireReader(all);
        var (count, messages) = (reader.U32(), new List<ChannelMessage>());
        if (count > ChannelDirectory.MostFiles)
            return new Refusal(RefusalCode.InputMalformed, $"a parcel has at most {ChannelDirectory.MostFiles} messages");
        while (messages.Count < count)
        {
            if (!ChannelMessage.Parse(reader.Bytes(Limit)).Is(out var message, out var malformed))
                return malformed;
            messages.Add(message);
        }

        return reader.End("a parcel's messages", out var refusal) ? messages : refusal;
    }
}
