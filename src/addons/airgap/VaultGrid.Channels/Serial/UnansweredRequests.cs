namespace VaultGrid.Channels;

/// <summary>The requests of a channel that wait for an answer, and how far each has come. A file is read once, not at every look.</summary>
internal sealed class UnansweredRequests(ChannelDirectory channel, TimeProvider time)
{
    private Dictionary<(Hash256 Subject, DateTime Written), UnansweredRequest> _known = [];

    /// <summary>Those that have neither expired nor rest, the oldest first.</summary>
    public List<UnansweredRequest> Due()
    {
        var lying = channel
            .Marks()
            .Where(mark => mark.Written.Answer == default)
            .Select(mark => (mark.Subject, mark.Written.Request))
            .Select(file => (File: file, Request: _known.GetValueOrDefault(file) ?? Describe(file.Subject)))
            .Where(each => each.Request is not null)
            .ToList();
        _known = lying.ToDictionary(each => each.File, each => each.Request!);
        var now = time.GetUtcNow();
        return [.. lying.Select(each => each.Request!).Where(request => request.RestsUntil <= now && now <= request.Expires)];
    }

    /// <summary>
    /// Has the file read anew: the next call with the same subject may replace it within one tick of the file system's clock.
    /// </summary>
    public void Forget(UnansweredRequest request) => _known = _known.Where(each => each.Value != request).ToDictionary();

    private UnansweredRequest? Describe(Hash256 subject) =>
        channel.Request(subject) is { } lying
        && lying.Is(out var message, out _)
        && ChannelRequest.Parse(message.Content.Span).Is(out var request, out _)
            ? new UnansweredRequest(subject, Hash256.Sha256(message.ToBytes()), request.Expires)
            : null;
}

internal sealed class UnansweredRequest(Hash256 subject, Hash256 digest, DateTimeOffset expires)
{
    public Hash256 Subject => subject;

    public Hash256 Digest => digest;

    public DateTimeOffset Expires => expires;

    public bool IsDelivered { get; set; }

    public DateTimeOffset RestsUntil { get; set; }
}
