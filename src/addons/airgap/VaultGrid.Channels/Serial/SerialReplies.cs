namespace VaultGrid.Channels;

/// <summary>
/// The inner side's reply to each query. The outer side is not trusted: it can put requests into the channel, fetch their answers and drop
/// them, and nothing else. The <see cref="ChannelServer"/> verifies each request, and executes it once however often it arrives.
/// </summary>
internal sealed class SerialReplies(ChannelDirectory channel, Action<string> report)
{
    private static readonly SerialFrame Taken = new(SerialFrameKind.Taken);
    private static readonly SerialFrame Refused = new(SerialFrameKind.Refused);

    private readonly IncomingMessage _request = new();

    // The answer that is being fetched, so that it isn't read and hashed for each part.
    private (Hash256 Request, Hash256 Digest, byte[] Bytes)? _answer;

    public SerialFrame To(SerialFrame query)
    {
        var reply = query.Kind switch
        {
            SerialFrameKind.Push => Push(query),
            SerialFrameKind.Pull => Pull(query),
            SerialFrameKind.Drop => Drop(query),
            _ => Taken,
        };
        return reply with { Sequence = query.Sequence };
    }

    private SerialFrame Push(SerialFrame part)
    {
        if (part.Digest != _request.Digest && Has(part))
            return Taken with { Offset = part.Length };
        if (_request.Add(part) is not { } whole)
            return Taken with { Offset = _request.Count };
        if (!whole.Then(message => Admit(message, part.Subject)).Is(out var request, out var refusal))
        {
            report($"{part.Subject}: refused: {refusal.Code.Name()}: {refusal.Detail}");
            return Refused;
        }

        channel.Put(part.Subject, request);
        report($"{part.Subject}: received");
        return Taken with { Offset = part.Length };
    }

    private Outcome<ChannelMessage> Admit(ChannelMessage message, Hash256 subject)
    {
        if (!ChannelRequest.Parse(message.Content.Span).Is(out var request, out var refusal))
            return refusal;
        if (request.Subject != subject)
            return new Refusal(RefusalCode.InputMalformed, "the request came under another name than its own");
        return channel.HasRoom
            ? message
            : new Refusal(RefusalCode.GridOverloaded, $"{ChannelDirectory.MostFiles} requests wait in {channel.Path} already");
    }

    private SerialFrame Pull(SerialFrame query)
    {
        if (query.Offset == 0 || _answer?.Request != query.Digest)
        {
            _answer = null;
            if (!Has(query))
                return Refused;

            // An answer to an earlier request with the same subject may still lie there.
            if (!Delivered.IsAnswered(channel, query.Subject) || BytesOf(channel.Answer(query.Subject)) is not { } found)
                return new SerialFrame(SerialFrameKind.Waiting);
            _answer = (query.Digest, Hash256.Sha256(found), found);
        }

        return query.PartOf(_answer!.Value.Bytes, _answer.Value.Digest);
    }

    private SerialFrame Drop(SerialFrame query)
    {
        _answer = null;
        if (Has(query))
        {
            channel.DropRequest(query.Subject);
            channel.DropAnswer(query.Subject);
        }

        return Taken;
    }

    private bool Has(SerialFrame query) => BytesOf(channel.Request(query.Subject)) is { } lying && Hash256.Sha256(lying) == query.Digest;

    private static byte[]? BytesOf(Outcome<ChannelMessage>? file) =>
        file is { } outcome && outcome.Is(out var message, out _) ? message.ToBytes() : null;
}
