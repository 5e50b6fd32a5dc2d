namespace VaultGrid.Platform;

/// <summary>
/// What a platform has for one node: its nonces, and a ticket for each that was dealt out, from the envelope to the answer.
/// </summary>
/// <remarks>
/// In memory: nothing is acknowledged before the node's answer, and a device that gets none asks again, here or elsewhere.
/// </remarks>
internal sealed class NodeQueue(NodeCard card, PlatformHome home)
{
    private const int TicketLimit = 4096;

    // A call that waits is answered after a moment all the same, so that silence means failure.
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1),
        Abandoned = TimeSpan.FromMinutes(1),
        Absent = TimeSpan.FromMinutes(6);

    private readonly Lock _gate = new();
    private readonly NonceCache _nonces = new();
    private readonly OrderedDictionary<NonceId, Ticket> _tickets = [];
    private readonly Signal _work = new();
    private readonly Signal _room = new();
    private DateTimeOffset _seen;
    private DateTimeOffset _swept;
    private string _fault = "";

    // The peer of the connection that delivered last: each connection has an object of its own.
    private PublicIdentity? _link;

    public NodeCard Card => card;

    public bool IsAbsent => Now - _seen > Absent;

    private DateTimeOffset Now => home.Time.GetUtcNow();

    private string Fault => IsAbsent ? "it is not connected to this platform" : _fault;

    private Refusal Waiting =>
        new(RefusalCode.ChannelWaiting, $"the node '{card.Name}' has not answered{(Fault.Length > 0 ? $": {Fault}" : " yet")}");

    private static Refusal NoTicket => new(RefusalCode.CallReplayed, "this nonce is not yours, or was used");

    public NodeStanding Standing()
    {
        lock (_gate)
            return new NodeStanding(card.Name, card.Identity.Id, (uint)_nonces.Count(Now), (uint)_tickets.Count, Fault);
    }

    public Outcome<NonceBatch> BatchOf(uint number)
    {
        lock (_gate)
            return _nonces.Find(number) is { } batch ? batch : NoTicket;
    }

    public async Task<Outcome<NonceId>> TakeNonceAsync(string user, PublicIdentity device, CancellationToken cancellationToken)
    {
        var room = _room.Next;
        if (TryTakeNonce(user, device) is { } taken)
            return taken;
        await BrieflyAsync(room, cancellationToken);
        return TryTakeNonce(user, device) ?? Waiting;
    }

    public Refusal? Submit(PublicIdentity device, Envelope envelope)
    {
        lock (_gate)
        {
            if (Find(device, envelope.Nonce) is not { Envelope: null } ticket || envelope.Device != device)
                return NoTicket;
            (ticket.Turn, ticket.Envelope) = (NextTurnOf(ticket.User), envelope);
        }

        _work.Raise();
        return null;
    }

    public async Task<Outcome<byte[]>> CollectAsync(PublicIdentity device, NonceId nonce, CancellationToken cancellationToken)
    {
        Ticket? ticket;
        lock (_gate)
            ticket = Find(device, nonce);
        if (ticket is null)
            return NoTicket;
        await BrieflyAsync(ticket.Answer.Task, cancellationToken);
        if (!ticket.Answer.Task.IsCompleted)
            return Waiting;
        lock (_gate)
            _tickets.Remove(nonce);
        return await ticket.Answer.Task;
    }

    public Outcome<Parcel> Deliver(PublicIdentity link, Delivery delivery, string fault)
    {
        if (delivery.Batch?.Verify(card, home.Card.Identity.Id).Refusal is { } forged)
            return forged;
        lock (_gate)
        {
            (_link, _fault) = (link, fault);
            _nonces.DropBefore(delivery.OldestBatch);
            if (delivery.Batch is { } batch)
                _nonces.Add(batch);

            var answered = delivery
                .Answers.DistinctBy(answer => answer.Nonce)
                .Where(answer => _tickets.GetValueOrDefault(answer.Nonce) is { IsQueued: true })
                .Select(answer => (Ticket: _tickets[answer.Nonce], Answer: answer))
                .ToList();
            if (answered.Count > 0)
                home.Ledger.Count(answered.Select(one => (one.Ticket.User, UsageOf(one.Ticket.Envelope!, one.Answer))));
            foreach (var (ticket, answer) in answered)
                ticket.Answer.SetResult(answer.Packet);
            foreach (var ticket in _tickets.Values)
                ticket.IsOffered = false;
            _room.Raise();
            return Offer();
        }
    }

    public async Task<Parcel> FetchAsync(PublicIdentity link, CancellationToken cancellationToken)
    {
        var work = _work.Next;
        if (OfferTo(link) is { Envelopes.Count: > 0 } parcel)
            return parcel;
        await BrieflyAsync(work, cancellationToken);
        return OfferTo(link);
    }

    private static async Task BrieflyAsync(Task awaited, CancellationToken cancellationToken)
    {
        await awaited.WaitAsync(Moment, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        cancellationToken.ThrowIfCancellationRequested();
    }

    private static Usage UsageOf(Envelope envelope, SealedAnswer answer) =>
        new(
            Keys: Math.Min(answer.Meter.Keys, 1u),
            Signatures: Math.Min(answer.Meter.Signatures, Signable.PartLimit),
            Bytes: (ulong)(envelope.Size + answer.Size),
            Failures: answer.Packet.Length == 0 || answer.Meter.IsRefused ? 1u : 0
        );

    // Null where the caller has to wait: for nonces, or for answers to what is under way.
    private Outcome<NonceId>? TryTakeNonce(string user, PublicIdentity device)
    {
        lock (_gate)
        {
            var now = Now;
            Sweep(now);
            if (_nonces.Count(now) == 0 || _tickets.Count >= TicketLimit || HasEnough(user))
                return null;
            if (home.Ledger.AdmitRequest(user) is { } refusal)
                return (Outcome<NonceId>)refusal;
            var nonce = _nonces.Take(now)!.Value;
            _tickets.Add(nonce, new Ticket(user, device) { Asked = now });
            return (Outcome<NonceId>)nonce;
        }
    }

    // Answers that nobody collects count too, or one user could hold all tickets. Twice as many, so that a device that crashed can go on at
    // once.
    private bool HasEnough(string user)
    {
        var own = _tickets.Values.Where(ticket => ticket.User == user).ToList();
        return own.Count / 2 >= home.Settings.RequestsAtOnce
            || own.Count(ticket => !ticket.Answer.Task.IsCompleted) >= home.Settings.RequestsAtOnce;
    }

    // Fair queueing: behind the user's own envelopes, and otherwise near the front. One envelope can fill a whole cycle.
    private long NextTurnOf(string user)
    {
        var queued = _tickets.Values.Where(ticket => ticket.IsQueued);
        return 1
            + (
                queued.Where(ticket => ticket.User == user).Max(ticket => (long?)ticket.Turn)
                ?? queued.Min(ticket => (long?)ticket.Turn)
                ?? 0
            );
    }

    // An outer part that lost its power leaves a call waiting here, and what that took would be missed by the next one.
    private Parcel OfferTo(PublicIdentity link)
    {
        lock (_gate)
            return ReferenceEquals(link, _link) ? Offer() : new Parcel(home.Card.Identity.Id, false, []);
    }

    private Parcel Offer()
    {
        Sweep(_seen = Now);
        var room = Parcel.Room;
        var offered = _tickets
            .Values.Where(ticket => ticket is { IsQueued: true, IsOffered: false })
            .OrderBy(ticket => ticket.Turn)
            .TakeWhile(ticket => (room -= ticket.Envelope!.Size) >= 0)
            .ToList();
        offered.ForEach(ticket => ticket.IsOffered = true);
        return new Parcel(home.Card.Identity.Id, _nonces.IsLow(_seen), [.. offered.Select(ticket => ticket.Envelope!)]);
    }

    private Ticket? Find(PublicIdentity device, NonceId nonce)
    {
        if (_tickets.GetValueOrDefault(nonce) is not { } ticket || ticket.Device != device)
            return null;
        ticket.Asked = Now;
        return ticket;
    }

    private void Sweep(DateTimeOffset now)
    {
        if ((now - _swept).Duration() < Moment)
            return;
        _swept = now;
        foreach (var (nonce, _) in _tickets.Where(ticket => now - ticket.Value.Asked > Abandoned).ToList())
            _tickets.Remove(nonce);
    }

    private sealed record Ticket(string User, PublicIdentity Device)
    {
        public TaskCompletionSource<byte[]> Answer { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public Envelope? Envelope { get; set; }

        public DateTimeOffset Asked { get; set; }

        public long Turn { get; set; }

        public bool IsOffered { get; set; }

        public bool IsQueued => Envelope is not null && !Answer.Task.IsCompleted;
    }
}
