namespace VaultGrid.Channels;

/// <summary>
/// Which messages need not be carried again. Nothing here is verified: a request that is dropped in error comes with the next parcel, and
/// gets the answer that was remembered.
/// </summary>
public static class Delivered
{
    /// <summary>True for a request whose answer lies beside it.</summary>
    public static bool IsAnswered(ChannelDirectory channel, Hash256 subject)
    {
        ArgumentNullException.ThrowIfNull(channel);
        return channel.Answer(subject) is { } answer
            && answer.Then(message => ChannelAnswer.Parse(message.Content.Span)).Is(out var said, out _)
            && channel.Request(subject) is { } request
            && request.Is(out var asked, out _)
            && Hash256.Sha256(asked.Content.Span) == said.Request;
    }

    /// <summary>A parcel has all that its sender waits for: removes the answers to that sender's other requests, with those.</summary>
    public static void DropOthers(ChannelDirectory channel, IEnumerable<ChannelMessage> carried)
    {
        ArgumentNullException.ThrowIfNull(channel);
        var waiting = carried
            .Select(message => ChannelRequest.Parse(message.Content.Span).Is(out var request, out _) ? request : null)
            .OfType<ChannelRequest>()
            .ToList();
        foreach (var subject in channel.Answers.Except(waiting.Select(request => request.Subject)))
        {
            if (
                channel.Answer(subject) is not { } lying
                || !lying.Then(message => ChannelAnswer.Parse(message.Content.Span)).Is(out var answer, out _)
            )
                continue;
            if (!waiting.Exists(request => request.From == answer.To))
                continue;
            channel.DropRequest(subject);
            channel.DropAnswer(subject);
        }
    }
}
