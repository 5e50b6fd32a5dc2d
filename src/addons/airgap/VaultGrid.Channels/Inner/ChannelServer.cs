using System.Collections.Concurrent;

namespace VaultGrid.Channels;

/// <summary>
/// The internal relay's side: takes messages out of a channel, verifies sender, receiver, time and size, has the internal relay carry out
/// what they ask, and puts signed answers back. It decides nothing else: approvals and calls are checked in enclaves.
/// </summary>
public sealed class ChannelServer : IDisposable
{
    private static readonly TimeSpan TidyEvery = TimeSpan.FromMinutes(1);

    private readonly ChannelDirectory _channel;
    private readonly AnsweredMessages _answered;
    private readonly ChannelServerOptions _options;
    private readonly TlsIdentity _identity;
    private readonly KnownAuthorities _authorities;
    private readonly TimeProvider _time;
    private readonly InternalRelay _relay;
    private readonly ConcurrentDictionary<Hash256, Pause> _pauses = new();
    private Dictionary<Hash256, (DateTime Request, DateTime Answer)> _settled = [];
    private DateTimeOffset _tidied;

    /// <summary>Makes a server; nothing is taken before <see cref="ServeAsync"/>.</summary>
    /// <param name="channel">The channel.</param>
    /// <param name="answered">What was answered before.</param>
    /// <param name="options">How.</param>
    /// <param name="identity">This relay: role relay; answers are signed with its key, and the internal relay is called with it.</param>
    /// <param name="authorities">What peers are verified by.</param>
    /// <param name="time">The clock.</param>
    public ChannelServer(
        ChannelDirectory channel,
        AnsweredMessages answered,
        ChannelServerOptions options,
        TlsIdentity identity,
        KnownAuthorities authorities,
        TimeProvider time
    )
    {
        (_channel, _answered, _options, _identity, _authorities, _time) = (channel, answered, options, identity, authorities, time);
        _relay = new InternalRelay(options, identity, authorities, time);
    }

    private string Self => _identity.Certificate.Identity.Uri;

    /// <summary>Serves what lies in the channel now, and no more.</summary>
    /// <returns>
    /// What came of every message that was looked at; left out are those that were answered before and still lie there, and those that are
    /// tried again later.
    /// </returns>
    public async Task<IReadOnlyList<ServedMessage>> ServeAsync(CancellationToken cancellationToken)
    {
        var served = new ConcurrentQueue<ServedMessage>(Tidy());
        var waiting = Waiting();
        await Parallel
            .ForEachAsync(
                waiting,
                new ParallelOptions { MaxDegreeOfParallelism = _options.AtOnce, CancellationToken = cancellationToken },
                async (subject, cancel) =>
                {
                    if (await ServeOneAsync(subject, cancel).ConfigureAwait(false) is { } one)
                        served.Enqueue(one);
                }
            )
            .ConfigureAwait(false);
        return [.. served];
    }

    /// <inheritdoc/>
    public void Dispose() => _relay.Dispose();

    private IEnumerable<ServedMessage> Tidy()
    {
        var now = _time.GetUtcNow();
        if ((now - _tidied).Duration() < TidyEvery)
            return [];
        _tidied = now;
        _answered.Prune();
        return _channel
            .DropExpired(now)
            .Select(gone => new ServedMessage(
                gone.Subject,
                new Refusal(RefusalCode.CallExpired, $"the message ran out at {gone.Expired:u}, and nobody came for it"),
                IsRepeated: false
            ));
    }

    // An answered message lies there until its answer was fetched: it is verified once, and not again at each look, and hides no new one.
    private List<Hash256> Waiting()
    {
        var (now, settled, waiting) = (
            _time.GetUtcNow(),
            new Dictionary<Hash256, (DateTime Request, DateTime Answer)>(),
            new List<Hash256>()
        );
        var lying = _channel.Marks();
        foreach (var (subject, written) in lying)
        {
            if ((_settled.TryGetValue(subject, out var known) && known == written) || IsAnswered(subject))
                settled.Add(subject, written);
            else if (
                waiting.Count < ChannelDirectory.MostFiles
                && !(_pauses.TryGetValue(subject, out var pause) && (now - pause.Since).Duration() < pause.Length)
            )
                waiting.Add(subject);
        }

        foreach (var gone in _pauses.Keys.Except(lying.Select(request => request.Subject)))
            _pauses.TryRemove(gone, out _);
        _settled = settled;
        return waiting;
    }

    // An answer that lies there counts only if it is this server's and to the very message that lies beside it.
    private bool IsAnswered(Hash256 subject) =>
        _channel.Answer(subject) is { } answer
        && answer.Is(out var message, out _)
        && message.Sender(_authorities, _time.GetUtcNow(), OverdueLists.Tolerated).Is(out var sender, out _)
        && sender.Uri == Self
        && ChannelAnswer.Parse(message.Content.Span).Is(out var said, out _)
        && _channel.Request(subject) is { } request
        && request.Is(out var asked, out _)
        && Hash256.Sha256(asked.Content.Span) == said.Request;

    private async Task<ServedMessage?> ServeOneAsync(Hash256 subject, CancellationToken cancellationToken)
    {
        if (_channel.Request(subject) is not { } outcome)
            return null;
        if (!outcome.Then(message => Admit(message, subject)).Is(out var request, out var refusal))
        {
            // Nobody is answered whom this side can't tell to be a peer: the file is only taken away, but where all that is wrong are lists
            // that have run out.
            if (refusal.Code == RefusalCode.RevocationsOverdue)
                Rest(subject);
            else
                _channel.DropRequest(subject);
            return new ServedMessage(subject, refusal, IsRepeated: false);
        }

        if (_answered.Find(request.Id) is { } before)
        {
            if (!IsTo(before, request))
                return new ServedMessage(subject, new Refusal(RefusalCode.CallReplayed, "another message had this id"), IsRepeated: false);
            _channel.Put(subject, before);
            return new ServedMessage(subject, null, IsRepeated: true);
        }

        if (!_answered.HasRoom)
            return new ServedMessage(
                subject,
                new Refusal(RefusalCode.GridOverloaded, $"{AnsweredMessages.Capacity} answers are remembered already"),
                false
            );
        if (!(await _relay.CarryAsync(request, cancellationToken).ConfigureAwait(false)).Is(out var answer, out refusal))
        {
            Rest(subject);
            return new ServedMessage(subject, refusal, IsRepeated: false);
        }

        try
        {
            var written = ChannelMessage.Sign(answer.ToBytes(), _identity);
            _answered.Keep(request.Id, request.Expires + _options.Skew, written);
            _channel.Put(subject, written);
            _pauses.TryRemove(subject, out _);
            return new ServedMessage(subject, null, IsRepeated: false);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            // A full disk, say: the others go on, and this one is asked again, which comes to the same.
            Rest(subject);
            return new ServedMessage(
                subject,
                InternalRelay.Passing($"its answer could not be written ({failure.Message})"),
                IsRepeated: false
            );
        }
    }

    private void Rest(Hash256 subject) =>
        _pauses.AddOrUpdate(subject, _ => Pause.First(_time.GetUtcNow()), (_, before) => before.Next(_time.GetUtcNow()));

    private static bool IsTo(ChannelMessage answer, ChannelRequest request) =>
        ChannelAnswer.Parse(answer.Content.Span).Is(out var said, out _) && said.Request == Hash256.Sha256(request.ToBytes());

    // Order: encoding, certificate, signature, who, to whom, when; then the name under which it lies.
    private Outcome<ChannelRequest> Admit(ChannelMessage message, Hash256 subject)
    {
        var now = _time.GetUtcNow();
        var parsed = ChannelRequest.Parse(message.Content.Span);
        var overdue = parsed.Is(out var request, out var malformed) ? request.Overdue : OverdueLists.Refused;
        if (!message.Sender(_authorities, now, overdue).Is(out var sender, out var refusal))
            return refusal;
        if (request is null)
            return malformed!;
        if (request.From != sender.Uri)
            return Refused($"the message says it is from {request.From}, but {sender} signed it");
        if (!_options.Peers.Contains(request.From))
            return Refused($"{request.From} is no peer of this channel");
        if (request.To != Self)
            return Refused($"the message is for {request.To}, this is {Self}");
        if (request.Made > now + _options.Skew || request.Expires - request.Made > ChannelRequest.LongestLife)
            return new Refusal(RefusalCode.CallInvalid, "the message comes from the future, or lives too long");
        if (request.Expires < now)
            return new Refusal(RefusalCode.CallExpired, $"the message could be carried out until {request.Expires:u}");
        if (request.Hops > GridHeaders.HopsMax)
            return Refused("the message has passed too many relays");
        return request.Subject == subject
            ? request
            : new Refusal(RefusalCode.InputMalformed, "the message lies under another name than its own");
    }

    private static Refusal Refused(string why) => new(RefusalCode.CallerRefused, why);

    // How long a message rests that could not be carried out: longer each time.
    private readonly record struct Pause(DateTimeOffset Since, TimeSpan Length)
    {
        private static readonly TimeSpan Shortest = TimeSpan.FromMilliseconds(250);
        private static readonly TimeSpan Longest = TimeSpan.FromSeconds(30);

        public static Pause First(DateTimeOffset now) => new(now, Shortest);

        public Pause Next(DateTimeOffset now) => new(now, Length * 2 < Longest ? Length * 2 : Longest);
    }
}

/// <summary>What came of a message.</summary>
/// <param name="Subject">Its name.</param>
/// <param name="Refusal">Why it was not carried out; null where it was.</param>
/// <param name="IsRepeated">True where it had been carried out before and got the answer of then.</param>
public sealed record ServedMessage(Hash256 Subject, Refusal? Refusal, bool IsRepeated);
