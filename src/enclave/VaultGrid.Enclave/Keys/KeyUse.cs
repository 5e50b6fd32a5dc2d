using System.Collections.Immutable;
using VaultGrid.Model.Effects;

namespace VaultGrid.Enclave;

/// <summary>
/// Everything that uses a key and changes nothing: approved signatures, audit signatures, extended public keys. Runs on snapshots, in
/// parallel.
/// </summary>
internal sealed class KeyUse(Standing standing, RequestCheck requests, KeySigner signer, RuleGate rules, TokenBucket audits)
{
    /// <summary>Signs what administrators approved.</summary>
    public Outcome<Performed> Sign(ApprovedRequest approved, PerformCall call, CallContext context)
    {
        var (request, asked, state) = ((SignRequest)approved.Document.Request, approved.Subject, context.State);
        if (call.Document.Length > 0 && asked is not (SigningSubject.Document or SigningSubject.Batch))
            return new Refusal(RefusalCode.InputMalformed, "the request names no document, and one came with it");
        if (request.Clusters is { } several)
            return new Refusal(RefusalCode.RequestCluster, $"the request is for clusters {several} together: it is signed in a session");
        if (request.Cluster != state.Node.Cluster)
            return new Refusal(
                RefusalCode.RequestCluster,
                $"the request is for cluster {request.Cluster}, this enclave is of {state.Node.Cluster}"
            );
        if (!state.Keys.Find(request.Key).Is(out var key, out var refusal))
            return refusal;
        if (key.Material is not Seed)
            return InSessions(key);
        if (!standing.Member(state).Is(out _, out refusal))
            return refusal;
        if (!Permitted(approved, call, key, context).Is(out var permitted, out refusal))
            return refusal;
        return asked switch
        {
            SigningSubject.Document subject => signer.SignDocument(key, subject, permitted.Reading!, call.Document),
            SigningSubject.Batch batch => signer.SignBatch(key, request.Path, batch, call.Document),
            SigningSubject.Message message => signer
                .SignMessage(key, request.Path, message)
                .Then<Performed>(signed => new Performed.MessageSigned(signed.PublicKey, signed.Signature)),
            _ => signer.Sign(key, request.Path, asked).Then<Performed>(answer => new Performed.Signed(answer)),
        };
    }

    /// <summary>Signs at most 8 bytes under their own tag at the root path; runs on overdue lists, and not too often.</summary>
    public Outcome<EcdsaAnswer> Audit(AuditSignCall call, VaultState state)
    {
        if (call.Message.Length > EnclaveLimits.AuditMessage)
            return new Refusal(
                RefusalCode.AuditTooLong,
                $"an audit message has at most {EnclaveLimits.AuditMessage} bytes, not {call.Message.Length}"
            );
        if (!state.Keys.Find(call.Key).Is(out var key, out var refusal))
            return refusal;
        if (key.Material is not Seed)
            return InSessions(key);
        if (!standing.Member(state, OverdueLists.Tolerated).Is(out _, out refusal))
            return refusal;
        if (!audits.TryTake())
            return new Refusal(RefusalCode.AuditRate, "audit signatures are asked for too often; wait a second");
        return signer.SignDigest(key, DerivationPath.Master, AuditSignCall.DigestOf(call.Message.Span));
    }

    /// <summary>The extended public key of an account that the key's policy leads to.</summary>
    public Outcome<ExtendedPublicKey> Account(Hash256 hash, DerivationPath path, VaultState state)
    {
        if (!state.Keys.Find(hash).Is(out var key, out var refusal))
            return refusal;
        if (!standing.Member(state).Is(out _, out refusal))
            return refusal;
        return key.Policies.Current.Paths.Any(pattern => pattern.AllowsAbove(path))
            ? signer.ExtendedPublic(key, path)
            : new Refusal(RefusalCode.PolicyPath, $"the policy of '{key.Birth.KeyId}' does not lead to the path {path}");
    }

    /// <summary>The public side of a key that several clusters hold.</summary>
    public static Outcome<ThresholdDescription> Describe(DescribeThresholdCall call, VaultState state)
    {
        if (!state.Keys.Find(call.Key).Is(out var key, out var refusal))
            return refusal;
        if (key.Material is not DealtShare part)
            return new Refusal(RefusalCode.KeyUnknown, $"'{key.Birth.KeyId}' is a key of this cluster alone");
        var statement = part.Statement;
        return new ThresholdDescription(
            statement.PublicKey.Compressed.ToArray(),
            statement.ChainCode.ToArray(),
            (byte)statement.Table.Threshold,
            [.. statement.Table.Clusters.Select(number => new ClusterId(number))],
            part.Version,
            part.Manifest
        );
    }

    // The quorum, or what rules ask for; then algorithm and paths; what nobody asked about isn't read.
    private Outcome<Permission> Permitted(ApprovedRequest approved, PerformCall call, VaultKey key, CallContext context)
    {
        var (document, request, policy) = (approved.Document, (SignRequest)approved.Document.Request, key.Policies.Current);
        var approvals = Clearances.Without(call.Approvals, key);
        ImmutableArray<PolicyAdmin> approvers = [];
        if (
            policy.Rules is null
                ? !requests.Approved(document, approvals, key.Policies, context.State).Is(out _, out var refusal)
                : !requests.Approvers(document, approvals, key.Policies, context.State).Is(out approvers, out refusal)
        )
            return refusal;

        SigningReading? reading = null;
        if (approved.Subject is SigningSubject.Document)
        {
            if (!approved.Read(call.Document, key, path => signer.ExtendedPublic(key, path)).Is(out reading, out refusal))
                return refusal;
        }
        else if (!policy.CheckUse(request).Is(out _, out refusal))
        {
            return refusal;
        }

        if (!approved.CheckNotRejected(reading, context.State).Is(out _, out refusal))
            return refusal;
        if (
            policy.Rules is not null
            && reading is null
            && !SigningReader.Read(request.Subject, request.Path, default, policy.Rules.Book).Is(out reading, out refusal)
        )
            return refusal;
        var asker = new RuleAsker(document.Hash, approvers) { Ticket = Hash256.Sha256(call.Request.Span) };
        if (!rules.Clearances.Add(asker, call.Approvals, key, document, Reading, context.State).Is(out asker, out refusal))
            return refusal;
        return rules.Pass(key, document, Reading, asker, [context.State.Node], context) is { } unpermitted
            ? unpermitted
            : new Permission(reading);

        SigningReading Reading() => reading ?? SigningReader.Read(request.Subject, request.Path, default, TokenBook.BuiltIn).Value;
    }

    /// <summary>What a cluster answers alone for a key of several.</summary>
    public static Refusal InSessions(VaultKey key) =>
        new(RefusalCode.RequestCluster, $"no cluster signs with '{key.Birth.KeyId}' alone: it is used in sessions of several clusters");

    private readonly record struct Permission(SigningReading? Reading);
}
