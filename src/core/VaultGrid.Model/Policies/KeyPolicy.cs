using System.Collections.Immutable;
using System.Globalization;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Json;
using VaultGrid.Model.Rules;

namespace VaultGrid.Model;

/// <summary>
/// Who may approve the use of a key, how many of them it takes, and for what. Sealed with the key and checked in the enclave.
/// </summary>
/// <remarks>
/// Policies of a key form a chain: each has a number and names its predecessor by hash; only the predecessor's quorum replaces it.
/// The administrators pinned at provisioning are such a policy too, under <see cref="KeyId.Provisioning"/>, without algorithms and paths.
/// </remarks>
public sealed record KeyPolicy
{
    /// <summary>The version of the policy format for policies without permissions and refresh.</summary>
    public const uint Version = 1;

    /// <summary>The version for policies that have either: members <c>permissions</c> and <c>refresh</c>.</summary>
    public const uint VersionWithPermissions = 2;

    /// <summary>
    /// The version for policies with rules: members <c>rules</c>, <c>tokens</c>, <c>addresses</c> and <c>groups</c>, and those of version
    /// 2.
    /// </summary>
    public const uint VersionWithRules = 3;

    /// <summary>
    /// The version for policies that take passkeys: members <c>passkeys</c>, <c>passkeysBeside</c> and <c>passkeyKind</c>, those of version
    /// 2, and those of version 3 where it has rules.
    /// </summary>
    public const uint VersionWithPasskeys = 4;

    /// <summary>
    /// The version for policies with a rule that has a path behind <c>to</c>, or <c>fee-total</c>, or with names: the members of version
    /// 2, those of versions 3 and 4 where it has rules or passkeys, and <c>names</c> and <c>tokenNames</c> where it has any.
    /// </summary>
    public const uint VersionWithSweeps = 5;

    /// <summary>
    /// The version for policies with prices or screeners: <c>prices</c>, <c>depositScreener</c> where it has one, and the members of
    /// version 5.
    /// </summary>
    public const uint VersionWithScreening = 6;

    /// <summary>
    /// The version for policies with <c>ownPasskeys</c>. It has the members of version 6, and <c>prices</c> wherever it has rules.
    /// </summary>
    public const uint VersionWithOwnPasskeys = 7;

    /// <summary>The most clients that a policy may list.</summary>
    public const int PermissionLimit = 64;

    /// <summary>The shortest time between two refreshes.</summary>
    public static readonly TimeSpan ShortestRefresh = TimeSpan.FromMinutes(1);

    /// <summary>The longest time between two refreshes.</summary>
    public static readonly TimeSpan LongestRefresh = TimeSpan.FromDays(3660);

    /// <summary>The most administrators that a policy may list.</summary>
    public const int AdminLimit = 64;

    /// <summary>The most path patterns that a policy may list.</summary>
    public const int PathLimit = 64;

    private const string What = "the policy";

    /// <summary>The key that it governs.</summary>
    public required KeyId KeyId { get; init; }

    /// <summary>Its place in the chain, from 1.</summary>
    public required ulong Number { get; init; }

    /// <summary>The hash of the policy before it; null for the first.</summary>
    public required Hash256? Predecessor { get; init; }

    /// <summary>How many distinct administrators must approve.</summary>
    public required int Quorum { get; init; }

    /// <summary>Who may approve, in order of identity.</summary>
    public required ImmutableArray<PolicyAdmin> Admins { get; init; }

    /// <summary>What the key may sign; deny by default.</summary>
    public required ImmutableArray<SigningAlgorithm> Algorithms { get; init; }

    /// <summary>Where the key may sign; deny by default.</summary>
    public required ImmutableArray<PathPattern> Paths { get; init; }

    /// <summary>
    /// Which clients may use the key by a signed call of their own, without approvals, and how; deny by default. In order of identity.
    /// </summary>
    public ImmutableArray<KeyGrant> Permissions { get; init; } = [];

    /// <summary>
    /// How old a version of a shared key's shares may get before its holders refresh it by themselves, in whole seconds; null for never.
    /// </summary>
    public TimeSpan? Refresh { get; init; }

    /// <summary>What the key may do with what it signs; null where algorithms, paths and the quorum are all that is asked.</summary>
    public PolicyRules? Rules { get; init; }

    /// <summary>Which WebAuthn approvals count; null where none does.</summary>
    public PasskeyRules? Passkeys { get; init; }

    /// <summary>The passkeys that count as their administrators' own keys, in ordinal order of their text.</summary>
    public ImmutableArray<OwnPasskey> OwnPasskeys { get; init; } = [];

    /// <summary>The freezes that were lifted. A successor must carry them on.</summary>
    public FreezeLifts Lifts { get; init; } = FreezeLifts.None;

    /// <summary>The administrators' names, in order of identity. They are only shown.</summary>
    public ImmutableArray<AdminName> Names { get; init; } = [];

    /// <summary>Tokens that approvers see by name, with or without rules, in ordinal order. Rules don't know them.</summary>
    public ImmutableArray<Token> TokenNames { get; init; } = [];

    /// <summary>All tokens that approvers see by name: the well-known ones, those of the rules, and <see cref="TokenNames"/>.</summary>
    public TokenBook Book => PolicyNames.BookOf(this);

    /// <summary>An administrator with the name that this policy gives them.</summary>
    public NamedAdmin Named(string identity) =>
        new(identity, Names.Where(named => named.Identity == identity).Select(named => named.Name).FirstOrDefault());

    /// <summary>True for a client that is listed as a screener or reviewer, and has nothing signed: no permit has it as caller.</summary>
    public bool OnlyScreens(KeyGrant permission) =>
        permission.Operations == KeyOperations.Sign
        && CertificateIdentity.Parse(permission.Identity).Is(out var client, out _)
        && Rules?.Clients.Except(Rules.Rules.SelectMany(rule => rule.Callers)).Contains(client.Name) is true;

    /// <summary>True for a client that is listed as a reviewer.</summary>
    public bool Reviews(KeyGrant permission) =>
        CertificateIdentity.Parse(permission.Identity).Is(out var client, out _) && Rules?.Reviewers.Contains(client.Name) is true;

    /// <summary>The requests that stay open. A copy with another predecessor keeps none, so none is kept by mistake.</summary>
    internal KeptRequests Kept
    {
        get => field.Policies is [.., var last] && last == Predecessor ? field : KeptRequests.None;
        init;
    } = KeptRequests.None;

    private bool NeedsVersion7 =>
        !Kept.IsEmpty
        || Rules is { ScreensSweeps: true }
        || !Lifts.IsEmpty
        || !OwnPasskeys.IsEmpty
        || Rules is { Reviewers.IsEmpty: false } or { BlockedBelow.IsEmpty: false }
        || Rules?.Rules.Any(rule => rule.NeedsVersion7) is true;

    private bool NeedsScreeningVersion => Rules is { Prices.IsEmpty: false } or { Screeners.IsEmpty: false };

    private bool NeedsSweepVersion => Rules is { NeedsSweepVersion: true } || !Names.IsEmpty || !TokenNames.IsEmpty;

    private bool NeedsPermissions => Permissions.Length > 0 || Refresh is not null;

    /// <summary>True if it lists an administrator's own key, or passkey.</summary>
    public bool Lists(PolicyAdmin admin) => Admins.Contains(admin) || Passkeys?.Find(admin) is not null;

    /// <summary>The own passkeys of an administrator; none for a namesake with another key.</summary>
    public IEnumerable<OwnPasskey> OwnPasskeysOf(PolicyAdmin admin) =>
        Admins.Contains(admin) ? OwnPasskeys.Where(passkey => passkey.Identity == admin.Identity) : [];

    /// <summary>The same policy with these own passkeys, put in order.</summary>
    public KeyPolicy WithOwnPasskeys(IEnumerable<OwnPasskey> passkeys) => this with { OwnPasskeys = OwnPasskeyList.Ordered(passkeys) };

    /// <summary>Writes it down; the hash of these bytes names it.</summary>
    public byte[] ToUtf8()
    {
        var version =
            NeedsVersion7 ? VersionWithOwnPasskeys
            : NeedsScreeningVersion ? VersionWithScreening
            : NeedsSweepVersion ? VersionWithSweeps
            : Passkeys is not null ? VersionWithPasskeys
            : Rules is not null ? VersionWithRules
            : NeedsPermissions ? VersionWithPermissions
            : Version;
        var writer = new CanonicalWriter(version)
            .Add("keyId", KeyId)
            .Add("number", Number)
            .Add("predecessor", Predecessor)
            .Add("quorum", (ulong)Quorum)
            .AddAll("admins", Admins)
            .AddAll("algorithms", Algorithms.Select(algorithm => algorithm.Name()))
            .AddAll("paths", Paths);
        if (version >= VersionWithPermissions)
            writer.AddAll("permissions", Permissions).Add("refresh", (object)RefreshText);
        if (Rules is { } rules)
            writer
                .AddAll("rules", rules.Rules)
                .AddAll("tokens", rules.Tokens)
                .AddAll("addresses", rules.Addresses)
                .AddAll("groups", rules.Groups);
        if (Rules is { Descriptors: { IsEmpty: false } descriptors })
            writer.AddAll("descriptors", descriptors);
        if (version >= VersionWithScreening && Rules is not null)
            writer.AddAll("prices", Rules.Prices);
        if (Rules is { BlockedBelow.IsEmpty: false })
            writer.AddAll(DustBounds.Member, Rules.BlockedBelow);
        if (Rules?.DepositScreener is { } screener)
            writer.Add("depositScreener", (object)screener);
        if (Rules is { ScreensSweeps: true })
            writer.Add("sweeps", (object)"screened");
        if (Rules is { Reviewers.IsEmpty: false })
            writer.AddAll(ReviewerList.Member, Rules.Reviewers);
        Passkeys?.AddTo(writer);
        if (!OwnPasskeys.IsEmpty)
            writer.AddAll(OwnPasskeyList.Member, OwnPasskeys);
        PolicyNames.AddTo(writer, this);
        Kept.AddTo(writer);
        Lifts.AddTo(writer);
        return writer.ToUtf8();
    }

    private string RefreshText =>
        Refresh is { } refresh ? ((ulong)refresh.TotalSeconds).ToString(CultureInfo.InvariantCulture) : DocumentReader.None;

    /// <summary>The hash that requests and successors name it by.</summary>
    public Hash256 Hash() => Hash256.Of("policy", ToUtf8());

    /// <summary>Reads a policy and checks that it can be satisfied and means one thing.</summary>
    public static Outcome<KeyPolicy> Parse(ReadOnlySpan<byte> utf8)
    {
        if (!CanonicalObject.Parse(utf8, RefusalCode.PolicyMalformed, What).Is(out var document, out var refusal))
            return refusal;

        var reader = new DocumentReader(document, RefusalCode.PolicyMalformed, What, Version, VersionWithOwnPasskeys);
        var policy = new KeyPolicy
        {
            KeyId = reader.Parsed<KeyId>("keyId", KeyId.TryParse),
            Number = reader.Number("number"),
            Predecessor = reader.HashOrNone("predecessor"),
            Quorum = (int)Math.Min(reader.Number("quorum"), AdminLimit + 1UL),
            Admins = reader.All<PolicyAdmin>("admins", PolicyAdmin.TryParse, AdminLimit),
            Algorithms = reader.All<SigningAlgorithm>("algorithms", SigningAlgorithms.TryParse, Enum.GetValues<SigningAlgorithm>().Length),
            Paths = reader.All<PathPattern>("paths", TryParsePath, PathLimit),
            Permissions =
                reader.Version >= VersionWithPermissions ? reader.All<KeyGrant>("permissions", KeyGrant.TryParse, PermissionLimit) : [],
            Refresh =
                reader.Version >= VersionWithPermissions && reader.Text("refresh") != DocumentReader.None
                    ? TimeSpan.FromSeconds(Math.Min(reader.Number("refresh"), 1UL << 40))
                    : null,
            Rules =
                reader.Version == VersionWithRules || (reader.Version > VersionWithRules && reader.Has("rules"))
                    ? PolicyRules.Take(reader)
                    : null,
            Passkeys =
                reader.Version == VersionWithPasskeys || (reader.Version >= VersionWithSweeps && reader.Has("passkeys"))
                    ? PasskeyRules.Take(reader)
                    : null,
            OwnPasskeys = OwnPasskeyList.Take(reader),
            Names = PolicyNames.TakePeople(reader),
            TokenNames = PolicyNames.TakeTokens(reader),
            Kept = KeptRequests.Take(reader),
            Lifts = FreezeLifts.Take(reader),
        };
        if (reader.Version == VersionWithPermissions && !policy.NeedsPermissions)
            reader.Fail("a policy without permissions and refresh is written in version 1");
        if ((reader.Version == VersionWithOwnPasskeys) != policy.NeedsVersion7)
            reader.Fail($"version {VersionWithOwnPasskeys} is for the policies that no earlier version can express, and for no others");
        if (reader.Version < VersionWithOwnPasskeys && (reader.Version == VersionWithScreening) != policy.NeedsScreeningVersion)
            reader.Fail($"version {VersionWithScreening} is for the policies that have prices or screeners, and for no others");
        if (reader.Version < VersionWithScreening && (reader.Version == VersionWithSweeps) != policy.NeedsSweepVersion)
            reader.Fail(
                $"version {VersionWithSweeps} is for the policies that have names, a path behind 'to' or a 'fee-total', and for no others"
            );
        if (policy.Fault() is { } fault)
            reader.Fail(fault);
        return reader.End(out refusal) ? policy : refusal;
    }

    /// <summary>Checks that its document isn't too large to be read; <c>input.too-large</c> with the way out.</summary>
    public Outcome<Done> CheckSize()
    {
        var size = ToUtf8().Length;
        return size <= CanonicalObject.SizeLimit
            ? default(Done)
            : new Refusal(
                RefusalCode.InputTooLarge,
                $"the policy has {size} bytes; at most {CanonicalObject.SizeLimit} are allowed: "
                    + "list fewer addresses, give lists shorter names, or divide them among several keys"
            );
    }

    /// <summary>Checks that this policy may follow another: same key, next number, names it by hash, revives no request.</summary>
    public Outcome<Done> CheckFollows(KeyPolicy predecessor)
    {
        ArgumentNullException.ThrowIfNull(predecessor);
        if (
            KeyId != predecessor.KeyId
            || Number != predecessor.Number + 1
            || Predecessor != predecessor.Hash()
            || !KeptRequests.Follow(predecessor, this)
        )
            return new Refusal(
                RefusalCode.StateConflict,
                $"policy {Number} of '{KeyId}' does not follow policy {predecessor.Number} of '{predecessor.KeyId}'"
            );
        if (!Lifts.Follows(predecessor.Lifts))
            return new Refusal(RefusalCode.StateConflict, $"policy {Number} of '{KeyId}' must carry on the 'lifts' of the one before");
        return default(Done);
    }

    /// <summary>Checks that the key may sign this there.</summary>
    public Outcome<Done> CheckUse(SignRequest request)
    {
        ArgumentNullException.ThrowIfNull(request);
        return CheckUse(request.Algorithm, request.Path);
    }

    /// <summary>
    /// True where the key may sign this way. Whoever may have raw digests or messages signed can have anything signed, so they include what
    /// enclaves read themselves, and the taproot outputs of the same accounts.
    /// </summary>
    public bool Allows(SigningAlgorithm algorithm) =>
        Algorithms.Contains(algorithm)
        || (
            Algorithms.Contains(SigningAlgorithm.EcdsaSecp256k1)
            && (algorithm == SigningAlgorithm.Taproot || algorithm.IsSignedWith(SigningAlgorithm.EcdsaSecp256k1))
        )
        || (Algorithms.Contains(SigningAlgorithm.Ed25519) && algorithm.IsSignedWith(SigningAlgorithm.Ed25519));

    /// <summary>Checks that the key may sign this way there; <c>policy.algorithm</c>, <c>policy.path</c>.</summary>
    public Outcome<Done> CheckUse(SigningAlgorithm algorithm, DerivationPath path)
    {
        ArgumentNullException.ThrowIfNull(path);
        if (!Allows(algorithm))
            return new Refusal(RefusalCode.PolicyAlgorithm, $"the policy of '{KeyId}' does not allow {algorithm.Name()}");
        if (!Paths.Any(pattern => pattern.Allows(path)))
            return new Refusal(RefusalCode.PolicyPath, $"the policy of '{KeyId}' does not allow the path {path}");
        return default(Done);
    }

    /// <summary>Checks that a client may use the key this way by a call of its own; <c>call.denied</c> for whatever isn't listed.</summary>
    public Outcome<Done> CheckPermission(RoleCertificate caller, KeyOperations operation)
    {
        ArgumentNullException.ThrowIfNull(caller);
        return Permissions.Any(permission => permission.Permits(caller, operation))
            ? default(Done)
            : new Refusal(
                RefusalCode.CallDenied,
                $"the policy of '{KeyId}' does not permit {caller.Identity} to {operation.Name()} with it"
            );
    }

    /// <summary>Equal where the documents are.</summary>
    public bool Equals(KeyPolicy? other) => other is not null && Hash() == other.Hash();

    /// <inheritdoc/>
    public override int GetHashCode() => HashCode.Combine(KeyId, Number, Predecessor);

    private static bool TryParsePath(string text, out PathPattern pattern) => PathPattern.TryParse(text, out pattern!);

    private string? Fault()
    {
        if (Number == 0 || (Number == 1) != (Predecessor is null))
            return "the first policy is number 1 and has no predecessor; every other has one";
        if (Number == 1 && !Lifts.IsEmpty)
            return "the first policy has lifted nothing";
        if (Quorum < 1 || Quorum > Admins.Length)
            return "the quorum lies between 1 and the number of administrators";
        for (var i = 1; i < Admins.Length; i++)
        {
            if (string.CompareOrdinal(Admins[i - 1].Identity, Admins[i].Identity) >= 0)
                return "administrators stand in order of identity, each once";
        }

        // One person under two names must not count twice, so keys are distinct as well as names.
        if (Admins.DistinctBy(admin => admin.Key).Count() != Admins.Length)
            return "two administrators share one key";
        if (Algorithms.Distinct().Count() != Algorithms.Length || Paths.Distinct().Count() != Paths.Length)
            return "an algorithm or a path stands twice";
        for (var i = 1; i < Permissions.Length; i++)
        {
            if (string.CompareOrdinal(Permissions[i - 1].Identity, Permissions[i].Identity) >= 0)
                return "permissions stand in order of the clients' identities, each once";
        }

        if (Refresh is { } refresh && (refresh < ShortestRefresh || refresh > LongestRefresh))
            return "shares are refreshed every minute at most, and every ten years at least";
        if ((Rules?.Misfit(this) ?? Passkeys?.Misfit(this) ?? OwnPasskeyList.Misfit(this) ?? PolicyNames.Misfit(this)) is { } misfit)
            return misfit;
        if (KeyId == KeyId.Provisioning && NeedsPermissions)
            return "the provisioning policy permits clients nothing";
        if (KeyId == KeyId.Provisioning && (Algorithms.Length > 0 || Paths.Length > 0))
            return "the provisioning policy signs nothing: no algorithms, no paths";
        return null;
    }
}
