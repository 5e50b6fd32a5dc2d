using VaultGrid.Protocols;
using VaultGrid.Protocols.Refresh;

namespace VaultGrid.Enclave;

/// <content>How the version comes into force: all say that their shares are sealed, then vote; or a certificate that was made of votes
/// elsewhere.</content>
internal sealed partial class LiveDealing
{
    /// <summary>The key's birth record, where this enclave has sealed its share of exactly this version; null else.</summary>
    public BirthRecord? VotedFor(Hash256 version, VaultState state)
    {
        lock (Gate)
        {
            if (!IsLive || IsDone || _member.Result is null)
                return null;
            if (_version is null && MakeVersion(state) is not null)
                return null;
            return _version!.Hash() == version ? _birth : null;
        }
    }

    /// <summary>Puts the version in force that this enclave has voted for.</summary>
    /// <param name="certified">The version with its votes, verified.</param>
    /// <param name="context">The call that brought it.</param>
    public Outcome<Done> Finish(CertifiedVersion certified, CallContext context)
    {
        lock (Gate)
        {
            if (!IsLive)
                return CeremonyTable.Unknown(Plan.Id);
            return IsDone ? default(Done) : PutInForce(certified, context);
        }
    }

    // What was sealed, and voted for, before a restart; with it the key's name.
    private LiveDealing Recall(CeremonySnapshot snapshot, VaultState state)
    {
        if (_member.Result is null)
            return this;
        _isVoting = _isVoteKept = !snapshot.IsBeforeVote;
        _seals = snapshot.Words;
        _ = MakeVersion(state);
        return this;
    }

    // The key must claim its name before this enclave stores its share or votes. If another key has the name, the ceremony is refused:
    // the store could never take the share that the vote vouches for.
    private Refusal? MakeVersion(VaultState state)
    {
        var shared = _member.Result!.Key;
        var document = _opening.Document;
        _birth = _opening.Birth
            ?? new BirthRecord
            {
                KeyId = _opening.Policies.Current.KeyId,
                Kind = _opening.Kind,
                Fingerprint = shared.Fingerprint,
                Policy = _opening.Policies.CurrentHash,
                Request = document!.Hash,
                Imported = _opening.Import?.Origin,
            };
        if (!_parts.Vault.TryClaim(_header, _birth.KeyId, _birth.Hash()))
            return new Refusal(RefusalCode.KeyExists, $"the name '{_birth.KeyId}' was taken meanwhile");
        _version = new KeyVersion(
            _birth.Hash(),
            shared.Version,
            Plan.IsBirth ? null : Plan.Version,
            _header,
            [.. Plan.Receivers.Select(place => Plan.Members[place])],
            Plan.Faulty,
            shared.ToBytes(),
            _opening.Kind.Encode(shared)
        );
        if (!_isVoting && !Plan.IsBirth)
            Say(CeremonyStanding.Of(Plan, _version.Hash()).ToBytes(), VersionVote.SealedOnly, state);
        return null;
    }

    // A receiver votes once a quorum has sealed shares of the version, or a settlement has chosen it (Refresh/SPEC.md). A new key replaces
    // no share, so its receivers vote at once.
    private bool MayVote()
    {
        if (Plan.IsBirth || _chosen == _version!.Hash())
            return true;
        if (_votes.Count < Receivers.CertificateQuorum)
            return false;
        SignedStatement[] seals = [.. _votes.Select(said => SealOf(Plan.Receivers[said.Key - 1], said.Value)).OfType<SignedStatement>()];
        if (!VersionChoice.MayVote(Receivers, seals.Length + 1))
            return false;
        _seals = seals;
        return true;
    }

    private ThresholdParameters Receivers => _member.Result!.Key.Parameters;

    // Another receiver's vote stands for its seal: enclaves of 0.1.0 send nothing else.
    private SignedStatement? SealOf(byte place, List<VersionVote> said)
    {
        var (seal, vote) = (CeremonyStanding.Of(Plan, _version!.Hash()).ToBytes(), VersionVote.Statement(_version));
        var word = said.Find(word => place != _opening.Place && _directory.Verify(place, word.IsVote ? vote : seal, word.Signature.Span));
        return word is null ? null : new(word.IsVote ? vote : seal, _directory.Find(place)!.Certificate, word.Signature);
    }

    private void Vote(VaultState state)
    {
        if (_hasVoted)
            return;
        Say(VersionVote.Statement(_version!), 0, state);
        _hasVoted = true;
    }

    private void Say(byte[] statement, byte flag, VaultState state)
    {
        var share = _opening.Receiver!.Value.Value;
        var own = new VersionVote((byte)(share | flag), state.Certificate!.Der, state.Identity!.Key!.Sign(statement));
        _votes[share] = [own];
        var writer = new WireWriter();
        VersionVote.Write(writer, own);
        _words.Add(new CeremonyMessage(CeremonyMessageKind.Vote, _opening.Place, CeremonyMessage.All, writer.ToArray()));
    }

    private void Unclaim()
    {
        if (_birth is not null)
            _parts.Vault.Unclaim(_header);
    }

    private Outcome<Done> Finish(CallContext context)
    {
        var quorum = Receivers.CertificateQuorum;
        if (_votes.Count < quorum)
            return default(Done);
        var statement = VersionVote.Statement(_version!);
        var good = new List<VersionVote>();
        foreach (var (share, votes) in _votes.OrderBy(pair => pair.Key))
        {
            var place = Plan.Receivers[share - 1];
            if (
                votes
                    .Where(vote => vote.IsVote)
                    .Select(vote => place == _opening.Place ? vote : Signed(place, vote, statement))
                    .FirstOrDefault(vote => vote is not null) is
                { } vote
            )
                good.Add(vote);
        }

        if (good.Count < quorum)
            return default(Done);
        return PutInForce(new CertifiedVersion(_version!, good), context);
    }

    private Outcome<Done> PutInForce(CertifiedVersion certified, CallContext context)
    {
        if (
            !_parts
                .Keeper.Take(_opening, _birth!, certified, _member.Result!, _openedAt, _call, context)
                .Is(out var evidence, out var refusal)
        )
            return refusal;
        (_certified, _evidence) = (certified, evidence);
        Unclaim();
        _journal.Release();
        _exporter?.Dispose();
        _member.Dispose();
        return default(Done);
    }

    // Under the member's newest certificate: it may have been renewed since it voted.
    private VersionVote? Signed(byte place, VersionVote vote, byte[] statement) =>
        _directory.Find(place) is { } member && _directory.Verify(place, statement, vote.Signature.Span)
            ? vote with
            {
                Certificate = member.Certificate,
            }
            : null;
}
