using VaultGrid.Model.Tee;

namespace VaultGrid.Enclave;

/// <summary>A key of an enclave to which a secret is about to be sealed.</summary>
/// <param name="Device">The enclave.</param>
/// <param name="Key">The hash of its session key or wrap key; null if the enclave is the sender, and nothing is sealed to it.</param>
internal sealed record Recipient(KeyHolder Device, Hash256? Key);

/// <summary>
/// The one check of the membership record's demand, before a key or a share is sealed to any enclave (Enclave/SPEC.md, "What may hold
/// keys"). It refuses a recipient whose evidence it hasn't seen, and asks the silo for that. In memory only. Any thread may call.
/// </summary>
internal sealed class RecipientGate(EnclaveClock clock, CertificateGate certificates, SessionKeys sessions)
{
    /// <summary>How long a recipient stays refused before its evidence is asked for again.</summary>
    public static readonly TimeSpan RefusalLife = TimeSpan.FromSeconds(10);

    private readonly Lock _gate = new();
    private readonly HashSet<Recipient> _wanted = [];
    private readonly Dictionary<Recipient, Verdict> _verdicts = [];

    /// <summary>True if the record in force demands evidence.</summary>
    public static bool Demands(VaultState state) => state.Membership?.Tee is { IsEmpty: false };

    /// <summary>True if a time is after the record since which there has been a demand without a break.</summary>
    public static bool DemandedBefore(DateTimeOffset time, VaultState state) =>
        Enumerable
            .Reverse(state.Memberships)
            .TakeWhile(record => MembershipRecord.Parse(record.Document.Span).Value.Tee is { IsEmpty: false })
            .Any(record => record.Time < time);

    /// <summary>Admits recipients that all meet the demand; <c>node.unattested</c>.</summary>
    public Outcome<Done> Admit(VaultState state, params IEnumerable<Recipient> recipients)
    {
        if (!Judged(state, recipients).Is(out var unmet, out var refusal))
            return refusal;
        return unmet is [var first, ..] ? first : default(Done);
    }

    /// <summary>The same for this enclave, before a key is made or opened in it.</summary>
    public Outcome<Done> AdmitSelf(VaultState state) =>
        Demands(state) ? Admit(state, new Recipient(state.Self, sessions.Current(state.Identity!).Name)) : default(Done);

    /// <summary>The refusals of those recipients that don't meet the demand; <c>node.unattested</c> while evidence is awaited.</summary>
    public Outcome<Refusal[]> Judged(VaultState state, IEnumerable<Recipient> recipients)
    {
        if (!Demands(state))
            return Array.Empty<Refusal>();
        var (all, now) = (recipients.ToList(), clock.Now);
        lock (_gate)
        {
            var unknown = all.FindAll(one => _verdicts.GetValueOrDefault(one)?.Holds(state, now) != true);
            if (unknown.Count == 0)
                return all.Select(one => _verdicts[one].Refusal).OfType<Refusal>().ToArray();
            if (_wanted.Count + unknown.Count > EvidenceNeed.Limit)
                _wanted.Clear();
            _wanted.UnionWith(unknown);
            return Unmet(unknown[0], state, "its evidence hasn't come");
        }
    }

    /// <summary>Judges what the silo brought of a node, and says whose evidence is still awaited.</summary>
    public EvidenceNeed Take(PeerEvidenceCall call, VaultState state)
    {
        Recipient[] asked;
        lock (_gate)
            asked = [.. _wanted.Where(one => one.Device.Node == call.Node)];
        var verdicts = Array.ConvertAll(asked, recipient => Judge(recipient, call.Attestation, state));
        var challenge = sessions.Current(state.Identity!).Name;
        lock (_gate)
        {
            if (_verdicts.Count > EvidenceNeed.Limit)
                _verdicts.Clear();
            foreach (var (recipient, verdict) in asked.Zip(verdicts))
                _verdicts[recipient] = verdict;
            _wanted.ExceptWith(asked);
            return new EvidenceNeed(challenge, [.. _wanted.Select(one => one.Device.Node).Distinct()]);
        }
    }

    private static string Source(VaultState state) => $"membership record {state.Membership!.Number} of cluster {state.Node.Cluster}";

    private static Refusal Unmet(Recipient recipient, VaultState state, string why) =>
        TeeDemand.Unmet(recipient.Device.Node, Source(state), why);

    private Verdict Judge(Recipient recipient, SignedStatement? signed, VaultState state) =>
        Check(recipient, signed, state).Is(out var until, out var refusal)
            ? new Verdict(state.MembershipHash, until, null)
            : new Verdict(state.MembershipHash, clock.Now + RefusalLife, refusal);

    // The challenge is this enclave's session key: drawn here, never stored, and replaced every hour.
    private Outcome<DateTimeOffset> Check(Recipient recipient, SignedStatement? signed, VaultState state)
    {
        if (signed is null)
            return Unmet(recipient, state, "it gave no attestation");
        var verified = certificates
            .AnyDeviceNow(signed.Certificate.Span, state)
            .Then(device => Model.Attestation.Verify(signed.Statement.Span, signed.Signature.Span, device));
        if (!verified.Is(out var said, out var refusal))
            return Unmet(recipient, state, refusal.Detail);
        if (new KeyHolder(said.Node, said.DeviceKey) != recipient.Device)
            return Unmet(recipient, state, "the attestation is of another device key");

        var challenge = said.Nonce.Length == Hash256.Length ? sessions.Find(new Hash256(said.Nonce.Span)) : null;
        var (until, now) = (challenge?.Statement.To + SessionKeys.Skew ?? DateTimeOffset.MinValue, clock.Now);
        if (until < now)
            return Unmet(recipient, state, "the attestation answers an old challenge, or another enclave's");

        // A host's own Root can certify our CAs beside CAs of its own. The true code would then serve that host's clients.
        if (said.Tee is { } proof && !IsRootInForce(proof.Root, state.Authorities!))
            return Unmet(recipient, state, $"it has pinned the Root {proof.Root}, which isn't in force here");

        // It would pass the secret on under an older demand, or none.
        if (said.Node.Cluster == state.Node.Cluster && said.Tee?.Membership < state.Membership!.Number)
            return Unmet(recipient, state, $"it is still under record {said.Tee.Membership}: synchronise the cluster");
        return state.Membership!.Tee!.Check(said, recipient.Key, now, Source(state)).Then<DateTimeOffset>(_ => until);
    }

    private static bool IsRootInForce(Hash256 hash, TrustedAuthorities authorities) =>
        authorities.Roots.Any(root => new Hash256(root.Thumbprint.Span) == hash && authorities.EndedSince(root) is null);

    private sealed record Verdict(Hash256 Record, DateTimeOffset Until, Refusal? Refusal)
    {
        public bool Holds(VaultState state, DateTimeOffset now) => Record == state.MembershipHash && now <= Until;
    }
}
