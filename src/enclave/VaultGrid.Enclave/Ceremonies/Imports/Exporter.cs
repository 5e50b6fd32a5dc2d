using System.Diagnostics;
using System.Security.Cryptography;
using VaultGrid.Crypto.Groups;
using VaultGrid.Protocols;
using VaultGrid.Protocols.Sessions;
using VaultGrid.Protocols.ThresholdEcdsa;

namespace VaultGrid.Enclave;

/// <summary>
/// The part of an import that touches the old key: the dealer's, or that of a node that brings its cluster's part of a dealt key towards
/// the dealer. Nothing of it is written to disk. Used under the gate of its <see cref="LiveDealing"/>.
/// </summary>
[DebuggerDisplay("Exporter(redacted)")]
internal sealed class Exporter : IDisposable
{
    /// <summary>How long secrets of the old key stay in memory if the ceremony doesn't end.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromMinutes(10);

    /// <summary>
    /// Bytes of a message between exporters: A and B modulo N² for the largest N, and zeros after those of a smaller one.
    /// </summary>
    public const int CiphertextsLength = 4 * 4096 / 8;

    private readonly CeremonyOpening _opening;
    private readonly ImportKeyRequest _request;
    private readonly IReadOnlyList<Approval> _approvals;
    private readonly CeremonyDirectory _directory;
    private readonly CeremonyParts _parts;
    private readonly DealingMember _member;
    private readonly List<byte> _places;
    private readonly int _turn;
    private SecretBytes? _ciphertexts;
    private Hash256? _sealedTo;
    private DateTimeOffset _since;
    private ulong _auditEntry;

    private Exporter(
        CeremonyOpening opening,
        ImportKeyRequest request,
        IReadOnlyList<Approval> approvals,
        CeremonyDirectory directory,
        CeremonyParts parts,
        DealingMember member
    )
    {
        (_opening, _request, _approvals, _directory, _parts, _member) = (opening, request, approvals, directory, parts, member);
        var nodes = opening.Plan.Members.Select(each => each.Node).ToList();
        _places = [.. request.Exporters.Select(exporter => (byte)nodes.IndexOf(exporter.Node))];
        _turn = _places.IndexOf(opening.Place);
    }

    private bool IsDealer => _turn == _places.Count - 1;

    private bool HasSecrets => _member.HasDealt || _ciphertexts is not null;

    // An exporter must not touch the old key again after it has dealt, acknowledged a dealing or got its share: an import has only one
    // dealing.
    private bool IsSpent => _member.HasEverDealt || _member.HasAcknowledged || _member.Result is not null;

    /// <summary>This enclave's part; null unless it is an exporter of an import.</summary>
    public static Exporter? Of(
        CeremonyOpening opening,
        IReadOnlyList<Approval> approvals,
        CeremonyDirectory directory,
        CeremonyParts parts,
        DealingMember member
    ) =>
        opening.Import is { } request && request.Exporters.Any(exporter => exporter.Node == opening.Plan.Members[opening.Place].Node)
            ? new Exporter(opening, request, approvals, directory, parts, member)
            : null;

    /// <summary>
    /// Deals the old key, or contributes this cluster's part, once the inputs are there. Must run before every answer that may carry a part
    /// of the old key, because it checks the request again and makes the answer wait for the audit entry.
    /// </summary>
    /// <param name="messages">What has just come.</param>
    /// <param name="state">The state now.</param>
    /// <param name="context">The call.</param>
    public Outcome<Done> Advance(IReadOnlyList<CeremonyMessage> messages, VaultState state, CallContext context)
    {
        if (HasSecrets)
            Recheck(state, context);
        if (HasSecrets || IsSpent)
            return default(Done);
        using var before = _turn == 0 ? null : messages.Select(Open).FirstOrDefault(opened => opened is not null);
        if (_turn > 0 && before is null)
            return default(Done);
        if (!Check(state).Is(out _, out var refusal))
            return refusal;

        _since = _parts.Clock.Now;
        context.Note(Note());
        _auditEntry = context.Entries.Awaited;
        return (_request.Origin.Key is { } old ? state.Keys.Find(old).Value.Material : null) switch
        {
            DealtShare dealt => Export(dealt, before),
            Seed seed => Deal(WholeKey.FromSeed(seed, _request.Path)),
            _ => Deal(WholeKey.FromBox(_request, state)),
        };
    }

    /// <summary>The ciphertexts for the next exporter, once for each of its session keys; null if there is nothing to send.</summary>
    public CeremonyMessage? Mail(bool repeat, VaultState state)
    {
        if (_ciphertexts is null || _directory.RecipientAt(_places[_turn + 1], state) is not { } next)
            return null;
        if (!repeat && _sealedTo == next.SessionKeyName)
            return null;
        _sealedTo = next.SessionKeyName;
        return CeremonyMail.Pack(
            _opening.Plan.Hash(),
            CeremonyMessageKind.Ciphertexts,
            _opening.Place,
            _places[_turn + 1],
            next,
            _ciphertexts,
            state.Identity!.Key!
        );
    }

    /// <summary>Wipes the secrets once they have waited for <see cref="Patience"/>.</summary>
    public void Sweep()
    {
        if (_parts.Clock.Now >= _since + Patience)
            Dispose();
    }

    /// <summary>Wipes the secrets. A dealer deals no second time; another exporter may contribute anew.</summary>
    public void Dispose()
    {
        _member.ForgetKey();
        _ciphertexts?.Dispose();
        (_ciphertexts, _sealedTo) = (null, null);
    }

    /// <summary>Always the same text.</summary>
    public override string ToString() => "Exporter(redacted)";

    private Outcome<Done> Check(VaultState state) => _parts.Imports.Check(_opening.Document!, _opening.Plan, _approvals, state);

    // The untrusted silo may ask for the secrets again at any time. So they are wiped if the request is no longer valid, and every repeated
    // answer waits for the export's audit entry, which may not be on disk yet.
    private void Recheck(VaultState state, CallContext context)
    {
        if (Check(state).Refusal is null)
            context.Entries.Add(_auditEntry);
        else
            Dispose();
    }

    private SecretBytes? Open(CeremonyMessage message) =>
        message.Kind == CeremonyMessageKind.Ciphertexts && message.From == _places[_turn - 1] && message.To == _opening.Place
            ? CeremonyMail.Open(_opening.Plan.Hash(), message, _directory, _parts.SessionKeys, length: CiphertextsLength)
            : null;

    private Outcome<Done> Export(DealtShare dealt, SecretBytes? before)
    {
        if (!dealt.Share.TryTake(out var lease))
            return new Refusal(RefusalCode.KeyUnknown, "the key to export was destroyed");
        using (lease)
        {
            var export = KeyExport.Of(lease.Value.Share, Header(dealt), _turn, lease.Value.Noise).Value;
            ReadOnlySpan<byte> input = before is null ? [] : before.Span[..export.MessageLength];
            if (IsDealer)
                return Deal(export.Recover(input));

            using var random = RandomNumberGenerator.Create();
            if (!export.Contribute(input, random).Is(out var body, out var refusal))
                return refusal;
            _ciphertexts = new SecretBytes(CiphertextsLength);
            body.CopyTo(_ciphertexts.Span);
            return default(Done);
        }
    }

    private Outcome<Done> Deal(Outcome<SecretScalar> whole) =>
        whole.Then<Done>(key =>
        {
            using (key)
                _member.DealKey(key);
            return default(Done);
        });

    private SessionHeader Header(DealtShare dealt) =>
        new(
            KeyExport.Name,
            ThresholdEcdsaProtocol.Version,
            _opening.Plan.Id,
            _request.Origin.Key!.Value,
            dealt.Version,
            new SessionSubject.Request(_opening.Plan.Request),
            [.. _request.Exporters.Select(exporter => new Participant(exporter.Node.Cluster.Number, exporter.Node.Index, exporter.Device))]
        );

    private AuditNote Note() =>
        new(AuditActions.Export)
        {
            Key = _request.Origin.Key ?? default,
            Request = _opening.Plan.Request,
            Approvals = AuditNote.Fingerprints(_approvals),
            Subject = $"{_request.Path} as {_request.KeyId}",
        };
}
