using System.Diagnostics;
using VaultGrid.Protocols;

namespace VaultGrid.Enclave;

/// <summary>
/// This enclave's part of a ceremony that deals shares. Protocol state, the new share and the vote are each journaled before a message that
/// depends on them leaves, so that a restart can't make the enclave contradict itself. The old share is destroyed only after a quorum has
/// certified the new version and the store has the new share, so that one version can always sign.
/// </summary>
[DebuggerDisplay("LiveDealing(redacted)")]
internal sealed partial class LiveDealing : LiveCeremony
{
    private const int Variants = 4;

    private readonly CeremonyOpening _opening;
    private readonly OpenCeremonyCall _call;
    private readonly DateTimeOffset _openedAt;
    private readonly CeremonyDirectory _directory;
    private readonly CeremonyJournal _journal;
    private readonly DealingMember _member;
    private readonly CeremonyParts _parts;
    private readonly CeremonyConsents _consents;
    private readonly Hash256 _header;
    private readonly Dictionary<byte, List<VersionVote>> _votes = [];
    private readonly Dictionary<byte, Hash256> _sharesSent = [];
    private readonly List<CeremonyMessage> _words = [];
    private BirthRecord? _birth;
    private KeyVersion? _version;
    private CertifiedVersion? _certified;
    private KeyEvidence? _evidence;
    private int _told;
    private bool _isVoting;
    private bool _isVoteKept;
    private bool _hasVoted;
    private bool _isLate;
    private bool _awaitsConsents;

    private LiveDealing(
        CeremonyOpening opening,
        OpenCeremonyCall call,
        DateTimeOffset openedAt,
        CeremonyDirectory directory,
        CeremonyJournal journal,
        DealingMember member,
        CeremonyParts parts
    )
        : base(opening.Plan, parts.Clock)
    {
        (_opening, _call, _openedAt, _directory, _journal, _member, _parts) = (opening, call, openedAt, directory, journal, member, parts);
        (_header, _isLate) = (opening.Plan.Hash(), opening.IsLate);
        _consents = new CeremonyConsents(opening, directory);
        _awaitsConsents = _consents.AreNeeded && !member.HasVotedForList && !member.HasList;
        (_exporter, KeptUntil) = (Exporter.Of(opening, call.Approvals, directory, parts, member), opening.KeptUntil);
    }

    public override CeremonySubject Subject => _opening.Subject;

    /// <inheritdoc cref="CeremonyOpening.Approvals"/>
    public IReadOnlyList<Approval> Approvals => _opening.Approvals;

    /// <summary>The key's policies when it was opened.</summary>
    public PolicyChain Policies => _opening.Policies;

    /// <summary>When it was opened.</summary>
    public DateTimeOffset OpenedAt => _openedAt;

    /// <summary>
    /// True once this enclave has acknowledged a dealing or holds its new share. The enclave must not return to a competing ceremony after
    /// that, because other members may vote on its acknowledgement.
    /// </summary>
    public bool HasAcknowledged => IsDone || _member.Result is not null || _member.HasAcknowledged;

    /// <summary>True where this enclave is to hold a share of the version that comes out.</summary>
    public bool IsReceiver => _opening.Receiver is not null;

    /// <summary>The call that opened it, for whoever carries it on; null where it doesn't bind this enclave.</summary>
    public OpenCeremonyCall? Binding
    {
        get
        {
            lock (Gate)
                return IsLive && IsBound ? _call with { Directory = [] } : null;
        }
    }

    /// <summary>The dealers of the version that was sealed here, for the next coordinator to propose; kept in memory only.</summary>
    public byte[] SealedDealers { get; private set; } = [];

    public override bool IsDone => _certified is not null;

    // True if this enclave must not abort the ceremony. Once it has stored its new share, or a settlement has chosen the version, other
    // holders may commit the new key version. In a resharing, the sub-shares that it has sent let the others finish without it.
    protected override bool IsBound =>
        !IsDone && (_member.Result is not null || _chosen is not null || (Plan.Kind == CeremonyKind.Reshare && _member.HasDealt));

    /// <summary>Begins; the first snapshot is on disk when this returns, but for who comes late.</summary>
    public static Outcome<LiveDealing> Open(
        CeremonyOpening opening,
        OpenCeremonyCall call,
        CeremonyDirectory directory,
        CeremonyJournal journal,
        CeremonyParts parts,
        VaultState state
    )
    {
        var ceremony = Ceremony(opening, directory);
        if (!OldShare(opening, out var old).Is(out _, out var refusal))
            return refusal;
        using (old)
        {
            var member = DealingMember.Start(
                ceremony,
                DealerOf(opening),
                opening.Receiver,
                old.Value?.Share,
                new DeviceSigner(state.Identity!.Key!, directory, opening.Place)
            );
            if (!DealBackup(opening, member, parts).Is(out _, out refusal))
            {
                member.Dispose();
                return refusal;
            }

            var live = new LiveDealing(opening, call, parts.Clock.NowInSeconds, directory, journal, member, parts);
            if (!opening.IsLate)
                live.Keep();
            return live;
        }
    }

    /// <summary>Goes on after a restart.</summary>
    public static Outcome<LiveDealing> Resume(
        CeremonyOpening opening,
        CeremonySnapshot snapshot,
        SavedState saved,
        CeremonyDirectory directory,
        CeremonyJournal journal,
        CeremonyParts parts,
        VaultState state
    )
    {
        var ceremony = Ceremony(opening, directory);
        if (!OldShare(opening, out var old).Is(out _, out var refusal))
            return refusal;
        using (old)
        {
            return DealingMember
                .Restore(
                    ceremony,
                    DealerOf(opening),
                    opening.Receiver,
                    old.Value?.Share,
                    saved,
                    new DeviceSigner(state.Identity!.Key!, directory, opening.Place)
                )
                .Is(out var member, out refusal)
                ? new LiveDealing(opening, snapshot.Call, snapshot.OpenedAt, directory, journal, member, parts).Recall(snapshot, state)
                : refusal;
        }
    }

    /// <summary>Writes the marker that keeps this ceremony from being reopened. The marker is on disk when this returns.</summary>
    public LeftCeremony Leave(JournalFolder journals)
    {
        using var nothing = new SavedState([], SecretBytes.Random(1));
        using var snapshot = CeremonySnapshot.Write(_call, _openedAt, [], nothing);
        return new LeftCeremony(Plan, Subject, _parts.Clock, journals.Keep(snapshot)) { KeptUntil = KeptUntil };
    }

    protected override Outcome<CeremonyAnswer> Take(StepCeremonyCall call, VaultState state, CallContext context)
    {
        if (IsDone)
            return Answer([]);
        if (_isHalted)
            return CeremonyTable.Halted();
        _directory.Take(call.Directory, state);
        if (CheckNotOvertaken(state).Then(_ => CheckMembers(state)).Refusal is { } refusal)
            return refusal;
        foreach (var message in call.Messages)
            Receive(message, state);
        return Advance(call.Messages, call.Proposal, state, repeat: false, context);
    }

    protected override Outcome<CeremonyAnswer> Repeat(VaultState state, CallContext context) =>
        IsDone ? Answer(_words)
        : _isHalted ? CeremonyTable.Halted()
        : CheckNotOvertaken(state)
            .Then(_ => CheckMembers(state))
            .Then(_ => Advance([], CeremonyProposal.None, state, repeat: true, context));

    protected override void Wipe(bool isForGood)
    {
        _exporter?.Dispose();
        _member.Dispose();
        if (IsDone)
            return;
        Unclaim();
        if (isForGood)
            _journal.Release(isDurable: true);
        else
            _journal.Dispose();
    }

    public override string ToString() => "LiveDealing(redacted)";

    // An old share is dealt later, by DealOldShare or DealBackup, and so is an old key, by its exporter.
    private static PartyIndex? DealerOf(CeremonyOpening opening) =>
        opening.Plan.Kind is CeremonyKind.Reshare or CeremonyKind.Import or CeremonyKind.Restore ? null : opening.Dealer;

    // The gate has compared n and f with those of a request or of a version.
    private static DealingCeremony Ceremony(CeremonyOpening opening, CeremonyDirectory directory)
    {
        var plan = opening.Plan;
        var receivers = ThresholdParameters.Of(plan.Receivers.Count, plan.Faulty).Value;
        var group = opening.Kind.Group();
        return plan.Kind switch
        {
            CeremonyKind.Generate => DealingCeremony.Generate(group, plan.Hash(), directory.Roster(plan.Receivers, receivers)),
            CeremonyKind.Refresh => DealingCeremony.Refresh(opening.Current!, plan.Hash(), directory.Roster(plan.Receivers, receivers)),
            CeremonyKind.Reshare => DealingCeremony.Reshare(
                opening.Current!,
                plan.Hash(),
                directory.Roster(plan.Dealers, opening.Current!.Parameters),
                directory.Roster(plan.Receivers, receivers)
            ),
            CeremonyKind.Import => DealingCeremony.Import(
                opening.Import!.Account,
                plan.Hash(),
                directory.VerifierOf(plan.Dealers),
                directory.Roster(plan.Receivers, receivers)
            ),
            CeremonyKind.Restore => DealingCeremony.Restore(
                opening.Current!,
                plan.Hash(),
                [.. opening.Restore!.Backups.Select(backup => new PartyIndex(backup.Share))],
                directory.VerifierOf(plan.Dealers),
                directory.Roster(plan.Receivers, receivers),
                opening.Restore.Request.ShareVersion
            ),
            CeremonyKind.Repair => throw new InvalidOperationException("A repair deals nothing."),
            _ => throw new InvalidOperationException("An unlisted kind of ceremony."),
        };
    }

    // A restore's dealer deals its backup at the opening: the backup's pieces are sealed to a session key, which a restart loses, whereas
    // the polynomial is journaled.
    private static Outcome<Done> DealBackup(CeremonyOpening opening, DealingMember member, CeremonyParts parts)
    {
        if (opening is not { Restore: { } restore, Dealer.Value: var dealer })
            return default(Done);

        var (backup, pieces) = (restore.Backups[dealer - 1], restore.Document.Shares[dealer - 1].Pieces);
        if (
            !new BackupOpening(parts.SessionKeys)
                .Open(backup, opening.Kind.Group(), pieces, opening.Plan.Request)
                .Is(out var share, out var refusal)
        )
            return refusal;
        using (share)
            member.DealShare(share);
        return default(Done);
    }

    // The share that a refresh adds to.
    private static Outcome<Done> OldShare(CeremonyOpening opening, out OldShareLease lease)
    {
        lease = default;
        if (opening.Plan.Kind != CeremonyKind.Refresh || opening.Key?.Material is not Share { Secret: { } secret })
            return default(Done);
        if (!secret.TryTake(out var taken))
            return new Refusal(RefusalCode.StateConflict, "the share is just being replaced");
        lease = new OldShareLease(taken);
        return default(Done);
    }

    // Journals the state, and must run before any message that depends on that state leaves. If the write throws, the call sends nothing,
    // and the next call writes again.
    private void Keep()
    {
        if (_member.Progress == DealingProgress.None && _isVoting == _isVoteKept)
            return;
        using var saved = _member.Save();
        using var snapshot = CeremonySnapshot.Write(
            _call,
            _openedAt,
            _directory.Statements,
            saved,
            isBeforeVote: _member.Result is not null && !_isVoting,
            words: _seals,
            replaced: IsBound ? 0 : _opening.Replaced
        );
        _journal.Append(snapshot, isDurable: _member.Progress == DealingProgress.Decided || _isVoting != _isVoteKept);
        _member.Kept();
        _isVoteKept = _isVoting;
    }

    private Outcome<Done> CheckNotOvertaken(VaultState state) => IsBound ? default(Done) : RestoreGate.CheckNotOvertaken(_opening, state);

    // A receiver repeats the attestation check at every step until it is bound, because members can appear after the opening. If more than
    // f of them failed the demand, the new version could be made of their dealings alone.
    private Outcome<Done> CheckMembers(VaultState state) =>
        IsReceiver && !IsBound ? _directory.CheckQuorum(state) : _directory.AwaitEvidence(state);

    // A dealer answers a complaint by publishing the disputed share, so it answers only a member that it would seal that share to. Under an
    // attestation demand it answers nobody, because a stolen device key is enough to complain.
    private bool MayOpenShareOf(byte place, VaultState state) =>
        !RecipientGate.Demands(state) && _directory.RecipientAt(place, state) is not null;

    private void Receive(CeremonyMessage message, VaultState state)
    {
        if (
            message.From >= Plan.Members.Count
            || message.From == _opening.Place
            || (message.To != CeremonyMessage.All && message.To != _opening.Place)
        )
            return;
        switch (message.Kind)
        {
            case CeremonyMessageKind.Share:
                var dealer = DealingMapping.Index(Plan.Dealers, message.From);
                if (dealer is not { } from)
                    break;

                // A share that matches its dealer's signed commitments needs no signature of its own. Any other share must be signed, or
                // anyone could provoke a complaint against the dealer.
                if (
                    CeremonyMail.Open(_header, message, _directory, _parts.SessionKeys, secret => _member.TakeFitting(from, secret)) is
                    { } share
                )
                    _member.ReceiveShare(from, share);
                break;
            case CeremonyMessageKind.Vote:
                var reader = new WireReader(message.Body.Span);
                var vote = VersionVote.Read(ref reader);
                var number = (byte)(vote.Share & ~VersionVote.SealedOnly);
                if (
                    !reader.End("a vote", out _)
                    || number == 0
                    || number > Plan.Receivers.Count
                    || Plan.Receivers[number - 1] != message.From
                )
                    break;
                if (!_votes.TryGetValue(number, out var votes))
                    _votes[number] = votes = [];
                if (votes.Count == Variants)
                    votes.RemoveAt(0);
                votes.Add(vote);
                break;
            case CeremonyMessageKind.Consent:
                _consents.Receive(message);
                break;
            case CeremonyMessageKind.Complaint when !MayOpenShareOf(message.From, state):
                break;
            default:
                if (
                    DealingMapping.Output(message.Kind) is { } kind
                    && DealingMapping.Index(DealingMapping.Senders(Plan, kind), message.From) is { } sender
                )
                    _member.Receive(sender, kind, message.Body.Span);
                break;
        }
    }

    private Outcome<CeremonyAnswer> Advance(
        IReadOnlyList<CeremonyMessage> brought,
        CeremonyProposal proposal,
        VaultState state,
        bool repeat,
        CallContext context
    )
    {
        // A late member sends and journals nothing until more than f other members have signed a message in this ceremony. At least one of
        // those is honest, and found the request approved in time.
        if (_isLate && !(_consents.AreNeeded ? _consents.IsUnderWay : _member.IsUnderWay))
            return Answer([]);
        (repeat, _isLate) = (repeat || _isLate, false);
        if (_consents.Give(state.Identity!.Key!) is { } consent)
            _words.Add(consent);
        if (_awaitsConsents && !_consents.AreEnough)
            return Answer(Words(repeat));

        // The commitment was made at the opening, perhaps before a restart, and has been kept back.
        (repeat, _awaitsConsents) = (repeat || _awaitsConsents, false);
        DealOldShare(state);
        if (_exporter?.Advance(brought, state, context).Refusal is { } unexported)
            return unexported;
        var wasSealed = _member.Result is not null;
        var said = _member.Advance(DealingMapping.Proposal(Plan, proposal));
        if (!wasSealed && _member.Result is not null)
            SealedDealers = [.. proposal.Kind == CeremonyProposalKind.Version ? proposal.Dealers : Plan.Dealers];
        if (_member.Result is not null && _version is null && MakeVersion(state) is { } taken)
            return taken;
        _isVoting = _isVoting || (_version is not null && MayVote());

        // The state must be on disk before the vote or a protocol message leaves, or a restart could make this enclave contradict them.
        Keep();
        if (_isVoting)
            Vote(state);
        var messages = new List<CeremonyMessage>();
        foreach (var output in repeat ? _member.Said : said)
            messages.Add(new CeremonyMessage(DealingMapping.Kind(output.Kind), _opening.Place, CeremonyMessage.All, output.Body));
        AddShares(messages, repeat, state);
        if (_exporter?.Mail(repeat, state) is { } ciphertexts)
            messages.Add(ciphertexts);
        messages.AddRange(Words(repeat));
        if (_isVoting && Finish(context).Is(out _, out var refusal) is false)
            return refusal;
        return Answer(messages);
    }

    private CeremonyMessage[] Words(bool repeat)
    {
        CeremonyMessage[] words = [.. _words.Skip(repeat ? 0 : _told)];
        _told = _words.Count;
        return words;
    }

    // Dealing the old share binds this enclave to this resharing. So it waits until quorums of old and of new holders have shown their
    // session keys: until then, a resharing that can't finish can still be aborted. A missing share is dealt once it is repaired.
    private void DealOldShare(VaultState state)
    {
        if (Plan.Kind != CeremonyKind.Reshare || _opening.Dealer is null || _member.HasDealt || _member.Result is not null)
            return;
        if (_chosen is not null || !_consents.AreEnough)
            return;
        if (!AreThere(Plan.Receivers, Plan.Faulty, place => _directory.RecipientAt(place, state)))
            return;
        if (!AreThere(Plan.Dealers, _opening.Current!.Parameters.Faulty, _directory.Find))
            return;
        if (
            !state.Keys.Find(Plan.Key).Is(out var key, out _)
            || key.Material is not Share { State: ShareState.Held, Secret: { } secret } part
            || part.VersionHash != Plan.Version
        )
            return;
        if (!secret.TryTake(out var lease))
            return;
        using (lease)
            _member.DealShare(lease.Value.Share);
    }

    private bool AreThere(IReadOnlyList<byte> places, int faulty, Func<byte, CeremonyDirectory.Member?> find) =>
        places.Count(place => place == _opening.Place || find(place) is not null) >= DealerChoice.QuorumOf(places.Count, faulty);

    // Each receiver's share, once for each of its session keys.
    private void AddShares(List<CeremonyMessage> messages, bool repeat, VaultState state)
    {
        if (!_member.HasDealt)
            return;
        var cover = LetterCover.For(this, state);
        for (var i = 0; i < Plan.Receivers.Count; i++)
        {
            var place = Plan.Receivers[i];
            if (!repeat && _sharesSent.TryGetValue(place, out var sent) && sent == _directory.Find(place)!.SessionKeyName)
                continue;
            if (place == _opening.Place || _directory.RecipientAt(place, state) is not { } receiver)
                continue;
            using var share = _member.ShareFor(new PartyIndex(i + 1));
            messages.Add(
                CeremonyMail.Pack(_header, CeremonyMessageKind.Share, _opening.Place, place, receiver, share, state.Identity!.Key!, cover)
            );
            _sharesSent[place] = receiver.SessionKeyName;
        }
    }

    private CeremonyAnswer Answer(IReadOnlyList<CeremonyMessage> messages)
    {
        if (_certified is not null)
            return new CeremonyAnswer(CeremonyStage.Done, messages, [], [], _certified, _evidence);
        if (_awaitsConsents)
            return new CeremonyAnswer(Stage(), messages, [.. _consents.Missing], [], null, null);

        var (dealers, receivers) = _member.Awaited();
        IEnumerable<byte> awaited = _version is not null
            ? Enumerable
                .Range(1, Plan.Receivers.Count)
                .Where(share => !_votes.ContainsKey((byte)share))
                .Select(share => Plan.Receivers[share - 1])
            : dealers
                .Select(dealer => Plan.Dealers[dealer.Value - 1])
                .Concat(receivers.Select(receiver => Plan.Receivers[receiver.Value - 1]));
        return new CeremonyAnswer(Stage(), messages, [.. awaited.Distinct()], [.. Faults()], null, null);
    }

    private CeremonyStage Stage() =>
        _version is not null ? CeremonyStage.Voting
        : _member.HasAcknowledged || _chosen is not null ? CeremonyStage.Acknowledging
        : _member.HasList ? CeremonyStage.Dealing
        : _member.HasVotedForList ? CeremonyStage.Listing
        : CeremonyStage.Committing;

    private readonly record struct OldShareLease(Leased<OpenSharedShare>.Lease? Lease) : IDisposable
    {
        public OpenSharedShare? Value => Lease?.Value;

        public void Dispose() => Lease?.Dispose();
    }
}
