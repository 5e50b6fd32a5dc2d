using VaultGrid.Protocols;
using VaultGrid.Protocols.Refresh;

namespace VaultGrid.Enclave;

/// <summary>
/// Whether a ceremony may be held, checked by every member for itself: places, this enclave's own, then what its kind asks for: the request
/// and its approvals, the key, the version in force and its holders.
/// </summary>
internal sealed class CeremonyGate(
    EnclaveClock clock,
    RequestCheck requests,
    SharedEvidenceCheck evidence,
    ImportGate imports,
    RestoreGate restores
)
{
    /// <summary>Checks a plan.</summary>
    /// <param name="call">The call that opens it.</param>
    /// <param name="isApproved">
    /// True if the plan was accepted earlier, as for a ceremony resumed from its journal. Approvals and device keys are then not checked
    /// again: a certificate that has since expired, or a replaced device, must not undo a vote.
    /// </param>
    /// <param name="state">What is known.</param>
    public Outcome<CeremonyOpening> Check(OpenCeremonyCall call, bool isApproved, VaultState state)
    {
        if (!CeremonyPlan.Parse(call.Plan.Span).Is(out var plan, out var refusal))
            return refusal;
        if (!Places(plan, state).Is(out var place, out refusal))
            return refusal;
        var opened = plan.Kind switch
        {
            CeremonyKind.Generate => Generate(plan, place, call, isApproved, state),
            CeremonyKind.Import => Import(plan, place, call, isApproved, state),
            CeremonyKind.Refresh => Refresh(plan, place, call, isApproved, state),
            CeremonyKind.Reshare => Reshare(plan, place, call, isApproved, state),
            CeremonyKind.Restore => Restore(plan, place, call, isApproved, state),
            CeremonyKind.Repair => Repair(plan, place, call, state),
            _ => throw new InvalidOperationException("An unlisted kind of ceremony."),
        };
        return opened.Then<CeremonyOpening>(opening =>
            opening with
            {
                Approvals = opening.Document is { } document ? requests.Own(document, call.Approvals, state) : [],
                IsAcrossSites = opening.Document?.Request.Policies is not null || opening.Key?.IsAcrossSites(state) is true,
            }
        );
    }

    /// <summary>
    /// Checks the plan of a request that is to be settled. For a key across sites, this enclave needs no approval from its own site once
    /// more than f holders have signed a statement about the request: at least one of them is honest, and withdrawing changes no share.
    /// </summary>
    public Outcome<CeremonyOpening> CheckToSettle(OpenCeremonyCall call, IEnumerable<SettlementWord> heard, VaultState state)
    {
        if (Check(call, isApproved: false, state).Is(out var opening, out var refusal))
            return opening;
        if (!Check(call, isApproved: true, state).Is(out opening, out _) || opening.Key?.Material is not Share share)
            return refusal;

        // A check of what was approved passes over the devices.
        var (plan, holders) = (opening.Plan, share.Holders);
        KeyHolder[] receivers = [.. plan.Receivers.Select(place => plan.Members[place])];
        var signers = heard.Where(word => word.Step != SettlementStep.Voted).Select(word => receivers[word.Receiver.Value - 1]);
        return
            opening.Key.IsAcrossSites(state)
            && plan.Members.Take(holders.Length).SequenceEqual(holders)
            && NamedHolders.OfPlan(receivers, (opening.Document?.Request as ReshareKeyRequest)?.Devices, holders, state).Refusal is null
            && signers.Intersect(holders).Count() > share.Key.Parameters.Faulty
            ? opening
            : refusal;
    }

    /// <summary>True where a key's policy asks for new shares now.</summary>
    public bool IsDue(VaultKey key) =>
        key is { Material: Share part, Policies.Current.Refresh: { } every } && clock.Now >= part.Since + every;

    /// <summary>This enclave's place in a plan whose places are what they should be.</summary>
    public static Outcome<byte> Places(CeremonyPlan plan, VaultState state)
    {
        var nodes = plan.Members.Select(member => member.Node).ToArray();
        if (nodes.Distinct().Count() != nodes.Length)
            return Mismatch("a node stands twice among the members");
        if (!AreOf(plan.Dealers, nodes.Length) || !AreOf(plan.Receivers, nodes.Length))
            return Mismatch("a place is none, or stands twice");
        var place = Array.IndexOf(nodes, state.Node);
        if (place < 0)
            return Mismatch($"this enclave, {state.Node}, is not in it");
        if (plan.Kind != CeremonyKind.Import && !plan.Dealers.Contains((byte)place) && !plan.Receivers.Contains((byte)place))
            return Mismatch("this enclave neither deals nor receives");
        return plan.Members[place].Device == state.Identity!.KeyHash
            ? (byte)place
            : Mismatch($"the plan means another device key than this one of {state.Node}");
    }

    private static bool AreOf(IReadOnlyList<byte> places, int members) =>
        places.Count > 0 && places.All(place => place < members) && places.Distinct().Count() == places.Count;

    private Outcome<CeremonyOpening> Generate(CeremonyPlan plan, byte place, OpenCeremonyCall call, bool isApproved, VaultState state)
    {
        if (!RequestDocument.Parse(call.Request.Span).Is(out var document, out var refusal))
            return refusal;
        if (document.Request is not GenerateKeyRequest request)
            return Action(document);
        if (!Approved(plan, document, call, isApproved, state).Is(out _, out refusal))
            return refusal;
        var everybody = Enumerable.Range(0, plan.Members.Count).Select(i => (byte)i);
        if (
            plan.Key != default
            || plan.Version != default
            || !plan.Members.Select(member => member.Node).SequenceEqual(request.Holders.Nodes)
            || !plan.Dealers.SequenceEqual(everybody)
            || !plan.Receivers.SequenceEqual(everybody)
            || plan.Faulty != request.Holders.Faulty
        )
            return Mismatch("its members are not the nodes of the request, in their order");
        if (!isApproved && !NamedHolders.OfPlan(plan.Members, request.Devices, [], state).Is(out _, out refusal))
            return refusal;
        return Birth(plan, place, document, call, isApproved, state);
    }

    private Outcome<CeremonyOpening> Import(CeremonyPlan plan, byte place, OpenCeremonyCall call, bool isApproved, VaultState state)
    {
        if (!RequestDocument.Parse(call.Request.Span).Is(out var document, out var refusal))
            return refusal;
        if (document.Request is not ImportKeyRequest request)
            return Action(document);
        if (plan.Hash() != CeremonyPlan.OfImport(request, document.Hash).Hash())
            return Mismatch("it is not the one that follows from the request");
        if (!isApproved && !imports.Check(document, plan, call.Approvals, state).Is(out _, out refusal))
            return refusal;
        return Birth(plan, place, document, call, isApproved, state);
    }

    private static Outcome<CeremonyOpening> Birth(
        CeremonyPlan plan,
        byte place,
        RequestDocument document,
        OpenCeremonyCall call,
        bool isApproved,
        VaultState state
    )
    {
        var request = (ISharedKeyBirth)document.Request;
        if (!Room(request.KeyId, isApproved, state).Is(out _, out var refusal))
            return refusal;
        if (!Births.FirstPolicy(call.Document.Span, request.FirstPolicy, request.KeyId).Is(out var policies, out refusal))
            return refusal;
        return new CeremonyOpening(plan, place, request.Kind, null, null, null, policies, null, document);
    }

    private Outcome<CeremonyOpening> Refresh(CeremonyPlan plan, byte place, OpenCeremonyCall call, bool isApproved, VaultState state)
    {
        if (!InForce(plan, state).Is(out var found, out var refusal))
            return refusal;
        var (key, part) = found;
        var everybody = Enumerable.Range(0, plan.Members.Count).Select(i => (byte)i);
        if (
            (!isApproved && !plan.Members.SequenceEqual(part.Holders))
            || !plan.Dealers.SequenceEqual(everybody)
            || !plan.Receivers.SequenceEqual(everybody)
            || plan.Faulty != part.Key.Parameters.Faulty
        )
            return Mismatch("its members are not the holders of the key, in their order");
        if (part.State != ShareState.Held)
            return NoShare(key.Birth);
        if (call.Request.IsEmpty)
        {
            if (plan.Request != default)
                return Mismatch("it names a request that didn't come");

            // Approving a replacement approves the refresh that voids the lost device's share, whichever version is in force by then.
            return isApproved || IsDue(key) || part.HasReplacedHolder
                ? new CeremonyOpening(plan, place, key.Birth.Kind, key, key.Birth, null, key.Policies, part.Key, null)
                : new Refusal(
                    RefusalCode.StateConflict,
                    $"the shares of '{key.Birth.KeyId}' are not due for a refresh: administrators may approve one"
                );
        }

        if (!RequestDocument.Parse(call.Request.Span).Is(out var document, out refusal))
            return refusal;
        if (document.Request is not RefreshKeyRequest request)
            return Action(document);
        if (!IsLate(plan, document, call, isApproved, state).Is(out var isLate, out refusal))
            return refusal;
        return request.Key == key.Hash && request.Replaces == part.VersionHash
            ? new CeremonyOpening(plan, place, key.Birth.Kind, key, key.Birth, null, key.Policies, part.Key, document) { IsLate = isLate }
            : Replaces(key);
    }

    private Outcome<CeremonyOpening> Reshare(CeremonyPlan plan, byte place, OpenCeremonyCall call, bool isApproved, VaultState state)
    {
        if (!RequestDocument.Parse(call.Request.Span).Is(out var document, out var refusal))
            return refusal;
        if (document.Request is not ReshareKeyRequest request)
            return Action(document);
        if (!IsLate(plan, document, call, isApproved, state).Is(out var isLate, out refusal))
            return refusal;
        if (!Known(plan, call, request.Key, isApproved, state).Is(out var known, out refusal))
            return refusal;
        if (request.Key != plan.Key || request.Replaces != plan.Version)
            return Mismatch("the request is for another key, or replaces another version");

        // Old holders first, in the order of their shares, then who is new; a node with another device than it had is new.
        var old = known.Holders;
        if (
            (!isApproved && !plan.Members.Take(old.Count).SequenceEqual(old))
            || !plan.Dealers.SequenceEqual(Enumerable.Range(0, old.Count).Select(i => (byte)i))
        )
            return Mismatch("its dealers are not the holders of the key, in their order");
        if (
            !plan.Receivers.Select(receiver => plan.Members[receiver].Node).SequenceEqual(request.Holders.Nodes)
            || plan.Faulty != request.Holders.Faulty
            || plan.Members.Count != old.Count + plan.Receivers.Count(receiver => receiver >= old.Count)
        )
            return Mismatch("its receivers are not the nodes of the request, in their order");
        var receivers = plan.Receivers.Select(receiver => plan.Members[receiver]);
        if (!isApproved && !NamedHolders.OfPlan(receivers, request.Devices, old, state).Is(out _, out refusal))
            return refusal;
        if (place < old.Count && known.Key?.Material is not Share { State: ShareState.Held } && !plan.Receivers.Contains(place))
            return NoShare(known.Birth);
        if (
            !isApproved
            && plan.Receivers.Contains(place)
            && PlannedPolicy.CheckReached(plan, known.Key, known.Policies).Refusal is { } stale
        )
            return stale;

        // A holder whose policy differs from the plan's must not start the resharing, since the plan's policy may have been replaced. The
        // holder still joins late, because other holders may have begun before the policy changed.
        isLate |= !isApproved && place < old.Count && !PlannedPolicy.IsInForce(plan, known.Policies);
        return new CeremonyOpening(
            plan,
            place,
            known.Birth.Kind,
            known.Key,
            known.Birth,
            known.Evidence,
            known.Policies,
            known.Current,
            document
        )
        {
            IsLate = isLate,
        };
    }

    private Outcome<CeremonyOpening> Restore(CeremonyPlan plan, byte place, OpenCeremonyCall call, bool isApproved, VaultState state)
    {
        if (!RequestDocument.Parse(call.Request.Span).Is(out var document, out var refusal))
            return refusal;
        if (document.Request is not RestoreSharedKeyRequest request)
            return Action(document);
        if (plan.Hash() != CeremonyPlan.OfRestore(request, document.Hash).Hash())
            return Mismatch("it is not the one that follows from the request");
        if (!Approved(plan, document, call, isApproved, state).Is(out _, out refusal))
            return refusal;
        if (!isApproved && !NamedHolders.OfPlan(plan.Members, request.Devices, [], state).Is(out _, out refusal))
            return refusal;
        var opened = restores.Check(plan, place, document, call, state);
        return isApproved ? opened : opened.Then(opening => RestoreGate.CheckNotRejected(opening, state));
    }

    private static Outcome<CeremonyOpening> Repair(CeremonyPlan plan, byte place, OpenCeremonyCall call, VaultState state)
    {
        if (!InForce(plan, state).Is(out var found, out var refusal))
            return refusal;
        var (key, part) = found;
        if (!call.Request.IsEmpty)
            return Mismatch("a repair needs no request");
        if (!RepairSubject.Fits(plan, part.Key, part.Holders).Is(out _, out refusal))
            return refusal;
        if (place == 0 ? part.State != ShareState.Missing : part.State != ShareState.Held)
            return NoShare(key.Birth);
        if (place > 0 && ReplacedDevice.Check(plan.Members[0], call.Document, key, part, state).Refusal is { } unapproved)
            return unapproved;
        if (!PlannedPolicy.CheckReached(plan, key, key.Policies).Is(out _, out refusal))
            return refusal;
        if (place > 0 && !PlannedPolicy.IsInForce(plan, key.Policies))
            return new Refusal(
                RefusalCode.StateConflict,
                $"the repair is under another policy of '{key.Birth.KeyId}' than number {key.Policies.Current.Number}, which is in force here"
            );
        return new CeremonyOpening(plan, place, key.Birth.Kind, key, key.Birth, null, key.Policies, part.Key, null);
    }

    private Outcome<Done> Approved(CeremonyPlan plan, RequestDocument document, OpenCeremonyCall call, bool isApproved, VaultState state)
    {
        if (plan.Request != document.Hash)
            return Mismatch("it is for another request");
        if (!document.Request.IsFor(state.Node.Cluster))
            return new Refusal(
                RefusalCode.RequestCluster,
                $"the request is for cluster {document.Request.Cluster}, this enclave is of {state.Node.Cluster}"
            );
        return isApproved ? default(Done) : requests.Approved(document, call.Approvals, state.Admins!, state);
    }

    // An expired, rejected or superseded request must not start a refresh or resharing. A holder that was offline may still join late,
    // because other holders may already be bound. A new key has no such exception: its birth record must be made in time.
    private Outcome<bool> IsLate(CeremonyPlan plan, RequestDocument document, OpenCeremonyCall call, bool isApproved, VaultState state)
    {
        if (Approved(plan, document, call, isApproved, state).Is(out _, out var refusal))
            return false;
        if (refusal.Code is not (RefusalCode.RequestExpired or RefusalCode.RequestRejected or RefusalCode.PolicySuperseded))
            return refusal;
        return requests.Quorum(document, call.Approvals, state.Admins!, state).Is(out _, out refusal) ? true : refusal;
    }

    // A resumed ceremony needs only a free name, not room for a key: this enclave must keep its vote even if the store has filled up.
    private static Outcome<Done> Room(KeyId keyId, bool isApproved, VaultState state) =>
        isApproved ? Births.IsFree(keyId, state) : Births.Room(keyId, state);

    private static Outcome<(VaultKey Key, Share Share)> InForce(CeremonyPlan plan, VaultState state)
    {
        if (!state.Keys.FindShared(plan.Key).Is(out var found, out var refusal))
            return refusal;
        return plan.Version == found.Share.VersionHash ? found : Replaces(found.Key);
    }

    // The key as it stands here, or as it came with the call to a node that is to be a holder.
    private Outcome<KnownKey> Known(CeremonyPlan plan, OpenCeremonyCall call, Hash256 approvedKey, bool isApproved, VaultState state)
    {
        if (state.Keys.Find(plan.Key).Refusal is null)
        {
            if (!InForce(plan, state).Is(out var found, out var refused))
                return refused;
            var (key, part) = found;
            return new KnownKey(key, key.Birth, null, key.Policies, part.Key, part.Holders);
        }

        var reader = new WireReader(call.Document.Span);
        var (brought, version) = (KeyEvidence.Read(ref reader), CertifiedVersion.Read(ref reader));
        var voucher = PolicyVoucher.ReadLast(ref reader);
        if (!reader.End("what comes to a new holder", out var refusal))
            return refusal;
        var history = isApproved ? SharedEvidenceCheck.Accepted(brought, voucher) : evidence.Verify(brought, state, voucher, approvedKey);
        if (!history.Is(out var verified, out refusal))
            return refusal;
        if (verified.Birth.Hash() != plan.Key || version.Version.Hash() != plan.Version)
            return Mismatch("another key or version came than the plan names");
        if (!Room(verified.Birth.KeyId, isApproved, state).Is(out _, out refusal))
            return refusal;
        return (
            isApproved ? SharedEvidenceCheck.Public(version.Version, verified.Birth) : evidence.Verify(version, verified.Birth, state)
        ).Is(out var current, out refusal)
            ? new KnownKey(null, verified.Birth, verified.Evidence, verified.Policies, current, version.Version.Holders)
            : refusal;
    }

    private static Refusal Action(RequestDocument document) =>
        new(RefusalCode.RequestAction, $"this kind of ceremony does not carry out '{document.Request.Action}'");

    private static Refusal Replaces(VaultKey key) =>
        new(
            RefusalCode.StateConflict,
            $"the ceremony is for another version of '{key.Birth.KeyId}' than number {key.Material.Version}, which is in force here"
        );

    private static Refusal NoShare(BirthRecord birth) =>
        new(RefusalCode.StateConflict, $"what this enclave has of '{birth.KeyId}' does not fit its part in the ceremony");

    private static Refusal Mismatch(string why) => new(RefusalCode.SessionMismatch, $"the ceremony's plan does not fit: {why}");

    private sealed record KnownKey(
        VaultKey? Key,
        BirthRecord Birth,
        KeyEvidence? Evidence,
        PolicyChain Policies,
        SharedKey Current,
        IReadOnlyList<KeyHolder> Holders
    );
}
