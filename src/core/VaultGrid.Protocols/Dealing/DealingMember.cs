using System.Diagnostics;
using System.Security.Cryptography;

namespace VaultGrid.Protocols;

/// <summary>
/// One party's whole part of a dealing ceremony, as dealer, receiver or both: messages go in, in any order and more than once; what follows
/// from them comes out. While everybody answers it needs no proposals: all commitments make the list, all dealings that all receivers
/// acknowledged make the version.
/// </summary>
/// <remarks>After each step that says so (<see cref="Progress"/>) the caller seals <see cref="Save"/> before anything leaves.</remarks>
[DebuggerDisplay("DealingMember(redacted)")]
public sealed partial class DealingMember : IDisposable
{
    // Of what can't be verified yet the newest are kept for each sender: what a carrier made up gives way once another brings what was
    // said.
    private const int Variants = 4;

    private readonly DealingCeremony _ceremony;
    private readonly IStatementSigner _signer;
    private readonly KeyShare? _old;
    private readonly SortedDictionary<PartyIndex, SignedMessage> _commits = [];
    private readonly Dictionary<PartyIndex, List<Vote>> _listVotes = [];
    private readonly Dictionary<PartyIndex, List<SignedMessage>> _early = [];
    private readonly Dictionary<PartyIndex, SecretBytes> _shares = [];
    private readonly HashSet<PartyIndex> _complained = [];
    private readonly List<Acknowledgement> _acknowledgements = [];
    private readonly Dictionary<PartyIndex, ProtocolFault> _faults = [];
    private readonly Dictionary<PartyIndex, SignedMessage[]> _evidence = [];
    private readonly List<DealingOutput> _said = [];
    private readonly List<DealingOutput> _toSay = [];
    private RandomNumberGenerator _random = SystemRandom.Generator;
    private CommittedDealer? _committed;
    private RevealedDealer? _revealed;
    private DealingReceiver? _receiver;
    private CommitList? _list;
    private CertifiedList? _certified;
    private int _acknowledged;
    private DealingProgress _progress;
    private bool _isRestoring;

    private DealingMember(DealingCeremony ceremony, PartyIndex? dealer, PartyIndex? receiver, KeyShare? old, IStatementSigner signer) =>
        (_ceremony, Dealer, Receiver, _old, _signer) = (ceremony, dealer, receiver, old?.Clone(), signer);

    /// <summary>This party's place among the dealers, or null.</summary>
    public PartyIndex? Dealer { get; }

    /// <summary>This party's place among the receivers, or null.</summary>
    public PartyIndex? Receiver { get; }

    /// <summary>Who was caught, with the evidence.</summary>
    public IReadOnlyDictionary<PartyIndex, ProtocolFault> Faults => _faults;

    /// <summary>
    /// The dealers that signed this receiver a bad share and have opened no good one: this party's word, for what was sealed to it convicts
    /// nobody before others.
    /// </summary>
    public IReadOnlyList<PartyIndex> Spoilers => [.. _complained.Where(dealer => _receiver?.Holds(dealer) == false)];

    /// <summary>The dealer's own signed messages that convict it of its fault before everybody.</summary>
    public IReadOnlyList<SignedMessage> EvidenceOf(PartyIndex dealer) => _evidence.GetValueOrDefault(dealer) ?? [];

    /// <summary>The new share, once the version is made here; it belongs to this member.</summary>
    [DebuggerBrowsable(DebuggerBrowsableState.Never)]
    public KeyShare? Result { get; private set; }

    /// <summary>
    /// The version that was proposed last, where this receiver agrees with it and lacks shares of its dealings: a dealer starved it. Others
    /// who hold theirs can repair its share of it (<see cref="TakeRepaired"/>), so that it votes. Null else.
    /// </summary>
    public SharedKey? Starved { get; private set; }

    /// <summary>True once commitments can't be added (always, but for new keys).</summary>
    public bool HasList => _certified is not null || _ceremony.Kind != DealingKind.Generate;

    /// <summary>True once this party has voted for a list.</summary>
    public bool HasVotedForList => _list is not null;

    /// <summary>True once this dealer's shares may leave.</summary>
    public bool HasDealt => _revealed is not null;

    /// <summary>True once this receiver has acknowledged something.</summary>
    public bool HasAcknowledged => _acknowledged > 0;

    /// <summary>
    /// True once more others than can lie have signed something in this refresh or resharing, of the dealers or of the receivers: an honest
    /// one of them has found that it may be held.
    /// </summary>
    public bool IsUnderWay =>
        HeardDealers().Where(dealer => dealer != Dealer).Distinct().Count() > _ceremony.Dealers.Parameters.Faulty
        || _acknowledgements.Select(ack => ack.From).Where(receiver => receiver != Receiver).Distinct().Count()
            > _ceremony.Receivers.Parameters.Faulty;

    /// <summary>All that was said to everybody so far.</summary>
    public IReadOnlyList<DealingOutput> Said => _said;

    /// <summary>Begins. A refresh needs the share of the version in force, a dealer of a resharing too; it is copied.</summary>
    public static DealingMember Start(
        DealingCeremony ceremony,
        PartyIndex? dealer,
        PartyIndex? receiver,
        KeyShare? old,
        IStatementSigner signer
    ) => Start(ceremony, dealer, receiver, old, signer, SystemRandom.Generator);

    /// <summary>The same, with the dealer's randomness as an argument.</summary>
    internal static DealingMember Start(
        DealingCeremony ceremony,
        PartyIndex? dealer,
        PartyIndex? receiver,
        KeyShare? old,
        IStatementSigner signer,
        RandomNumberGenerator random
    )
    {
        ArgumentNullException.ThrowIfNull(ceremony);
        ArgumentNullException.ThrowIfNull(signer);
        var member = new DealingMember(ceremony, dealer, receiver, old, signer) { _progress = DealingProgress.Decided, _random = random };
        if (dealer is { } me)
        {
            if (ceremony.Kind == DealingKind.Generate)
                member._committed = CommittedDealer.Start(ceremony, me, signer, random);
            else
                member._revealed =
                    ceremony.Kind == DealingKind.Refresh
                        ? RevealedDealer.Refresh(ceremony, me, signer, random)
                        : RevealedDealer.Reshare(ceremony, old!, signer, random);
        }

        member.Begin();
        return member;
    }

    /// <summary>Deals an old share in a resharing or restore that this party began without. Once.</summary>
    /// <param name="old">The share; it stays the caller's.</param>
    public void DealShare(KeyShare old)
    {
        ArgumentNullException.ThrowIfNull(old);
        if (_revealed is not null)
            throw new InvalidOperationException("A party deals once.");
        _revealed = IsRestore
            ? RevealedDealer.FromBackup(_ceremony, old, _signer)
            : RevealedDealer.Reshare(_ceremony, old, _signer, _random);
        _progress = DealingProgress.Decided;
        Deal();
    }

    /// <summary>The share of one receiver, to be sealed to it; the caller disposes of it. Only once <see cref="HasDealt"/>.</summary>
    public SecretBytes ShareFor(PartyIndex receiver) =>
        (_revealed ?? throw new InvalidOperationException("Nothing is dealt yet.")).ShareFor(receiver);

    /// <summary>Takes what a party said to all; what can't be verified is no message, nor is what one says in another's name.</summary>
    /// <param name="from">
    /// Who said it, by whatever carried it: its place among the dealers for what dealers say, else among the receivers.
    /// </param>
    /// <param name="kind">What it is.</param>
    /// <param name="body">The message.</param>
    public void Receive(PartyIndex from, DealingOutputKind kind, ReadOnlySpan<byte> body)
    {
        switch (kind)
        {
            case DealingOutputKind.Commit when SignedMessage.Parse(body).Is(out var commit, out _) && commit.From == from:
                AddCommit(commit);
                break;
            case DealingOutputKind.ListVote when _certified is null && Vote.Parse(body).Is(out var vote, out _) && vote.From == from:
                Keep(_listVotes, vote.From, vote);
                break;
            case DealingOutputKind.Dealing when SignedMessage.Parse(body).Is(out var dealing, out _) && dealing.From == from:
                if (_receiver is null)
                    Keep(_early, dealing.From, dealing);
                else
                    AddDealing(dealing);
                break;
            case DealingOutputKind.Acknowledgement when Acknowledgement.Parse(body).Is(out var ack, out _) && ack.From == from:
                AddAcknowledgement(ack);
                break;
            case DealingOutputKind.Complaint when SignedMessage.Parse(body).Is(out var complaint, out _) && complaint.From == from:
                if (!IsImport && !IsRestore && _revealed is { } dealer && dealer.Open(complaint, _signer).Is(out var opened, out _))
                    Say(DealingOutputKind.Opening, opened.ToBytes());
                break;
            case DealingOutputKind.Opening when SignedMessage.Parse(body).Is(out var opening, out _) && opening.From == from:
                if (_receiver is { } receiver && !receiver.ReceiveOpening(opening, _signer).Is(out _, out var fault))
                    Blame(fault, receiver.DealingOf(opening.From), opening);
                break;
        }
    }

    /// <summary>Goes as far as what has come allows.</summary>
    /// <param name="proposal">What is proposed after a deadline, or null.</param>
    /// <returns>What to say to all.</returns>
    public IReadOnlyList<DealingOutput> Advance(DealingProposal? proposal)
    {
        if (_ceremony.Kind == DealingKind.Generate && _certified is null)
        {
            var candidates = Candidates(proposal);
            if (_list is null && candidates.Count > 0)
                VoteFor(candidates[0]);
            Certify(candidates);
        }

        if (_receiver is not null)
        {
            TakeShares();
            Acknowledge(proposal is DealingProposal.Acknowledge or DealingProposal.Version);
            Conclude(proposal);
        }

        DealingOutput[] send = [.. _toSay];
        _toSay.Clear();
        return send;
    }

    /// <summary>The dealers whose commitment, dealing or share, or the receivers whose acknowledgement this party waits for.</summary>
    public (IReadOnlyList<PartyIndex> Dealers, IReadOnlyList<PartyIndex> Receivers) Awaited()
    {
        if (Result is not null)
            return ([], []);
        if (!HasList)
            return (
                [.. _ceremony.Dealers.Parameters.Indices.Where(i => _list is null ? !_commits.ContainsKey(i) : !_listVotes.ContainsKey(i))],
                []
            );
        if (_receiver is null)
            return ([], []);
        PartyIndex[] dealers = [.. Expected.Where(dealer => !_receiver.Holds(dealer))];
        return (
            dealers,
            HasAcknowledged || dealers.Length == 0
                ? [.. _ceremony.Receivers.Parameters.Indices.Where(i => !_acknowledgements.Any(ack => ack.From == i))]
                : []
        );
    }

    /// <summary>What has to be done with the state before anything leaves; the same until it was done.</summary>
    public DealingProgress Progress => _progress;

    /// <summary>It was done: <see cref="Save"/> is written down.</summary>
    public void Kept() => _progress = DealingProgress.None;

    /// <summary>Wipes the polynomial and all shares.</summary>
    public void Dispose()
    {
        _committed?.Dispose();
        _revealed?.Dispose();
        _receiver?.Dispose();
        foreach (var share in _shares.Values)
            share.Dispose();
        Result?.Dispose();
        _old?.Dispose();
    }

    /// <summary>Always the same text.</summary>
    public override string ToString() => "DealingMember(redacted)";

    // A backup's shares hold the key for ever, so no part of one is opened in public: a spoiled restore is begun anew.
    private bool IsRestore => _ceremony.Kind == DealingKind.Restore;

    private IReadOnlyList<PartyIndex> Expected =>
        _certified is { } certified ? [.. certified.List.Commits.Select(m => m.From)] : _ceremony.Dealers.Parameters.Indices;

    private void Begin()
    {
        if (_committed is { } dealer)
        {
            AddCommit(dealer.Commit);
            Say(DealingOutputKind.Commit, dealer.Commit.ToBytes());
        }

        if (_ceremony.Kind != DealingKind.Generate && Receiver is { } me)
            _receiver = new DealingReceiver(_ceremony, me, null, _ceremony.Kind == DealingKind.Refresh ? _old : null);
        if (_revealed is not null && (_ceremony.Kind != DealingKind.Generate || Result is not null))
            Deal();
    }

    private void Say(DealingOutputKind kind, byte[] body)
    {
        if (_isRestoring)
            return;
        var output = new DealingOutput(kind, body);
        _said.Add(output);
        _toSay.Add(output);
    }

    private void Blame(ProtocolFault fault, params ReadOnlySpan<SignedMessage?> evidence)
    {
        if (fault is not (ProtocolFault.Cheated or ProtocolFault.Equivocated) || !_faults.TryAdd(fault.Culprits[0], fault))
            return;
        _evidence[fault.Culprits[0]] = fault is ProtocolFault.Equivocated twice
            ? [twice.First, twice.Second]
            : [.. evidence.ToArray().OfType<SignedMessage>()];
    }

    private IEnumerable<PartyIndex> HeardDealers() =>
        _receiver is { } receiver
            ? _ceremony.Dealers.Parameters.Indices.Where(receiver.Knows)
            : _early
                .Values.SelectMany(dealings => dealings)
                .Where(dealing => dealing.IsSigned(DealingCeremony.DealingMessageKind, _ceremony.Binding, _ceremony.Dealers))
                .Select(dealing => dealing.From);

    private static void Keep<T>(Dictionary<PartyIndex, List<T>> kept, PartyIndex from, T item)
    {
        if (!kept.TryGetValue(from, out var items))
            kept[from] = items = [];
        if (items.Count == Variants)
            items.RemoveAt(0);
        items.Add(item);
    }

    private void Deal()
    {
        Say(DealingOutputKind.Dealing, _revealed!.Dealing.ToBytes());
        if (_receiver is not { } receiver || Result is not null)
            return;
        AddDealing(_revealed.Dealing);
        using var own = _revealed.ShareFor(receiver.Index);
        receiver.TakeShare(_revealed.Index, own);
    }

    private void AddDealing(SignedMessage dealing)
    {
        if (!_receiver!.Take(dealing).Is(out _, out var fault))
            Blame(fault, _commits.GetValueOrDefault(dealing.From), dealing);
    }

    private void TakeShares()
    {
        foreach (var dealer in _shares.Keys.Where(_receiver!.Knows).ToArray())
        {
            if (!_shares.Remove(dealer, out var share))
                continue;
            using (share)
            {
                if (!_receiver.TakeShare(dealer, share) && _complained.Add(dealer))
                    Say(DealingOutputKind.Complaint, _receiver.Complain(dealer, _signer).ToBytes());
            }
        }
    }
}
