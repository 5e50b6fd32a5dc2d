namespace VaultGrid.Client;

/// <summary>
/// Verifies that a grid's answer is the signature that was asked for, by the key that was asked (docs/build/backend.md, "Signatures"). Get
/// it from <see cref="KeyDirectory.Signatures"/>. Safe from any thread.
/// </summary>
/// <remarks>
/// A wrong answer is <c>enclave.fault</c>. With pins, a key that no member vouches for is refused as <see cref="GridVerifier"/> refuses
/// it. For your own request, only a cause that the grid can't invent, such as a signed deletion, sets
/// <see cref="VerifiedSignature.Unverified"/> instead. For an audit signature, so does an overdue revocation list.
/// </remarks>
public sealed partial class SignatureVerifier
{
    private const int MaxCachedSigners = 1024;
    private const string ByIdAlone = "the grid supplied the request; give the approved hash, as in 'request status ID --hash HASH'";

    private static readonly ExpectedSigner Unpinned = ExpectedSigner.Unknown("without pins, that is only the grid's word");

    private readonly RecentlyUsed<(Hash256 Key, DerivationPath Account), ExpectedSigner> _signers = new(MaxCachedSigners);
    private readonly GridVerifier? _verifier;
    private readonly ISignerSource? _shared;

    internal SignatureVerifier(GridVerifier? verifier, ISignerSource? shared) => (_verifier, _shared) = (verifier, shared);

    /// <summary>True if a status carries a signature of any kind.</summary>
    public static bool HasSignature(RequestStatus status) =>
        status is not { Signature: null, Message: null, Signatures: null } and not null;

    /// <summary>Checks that a status has the id, the hash and the action of a request, of any kind.</summary>
    public static Outcome<Done> CheckAbout(RequestDocument request, RequestStatus status)
    {
        ArgumentNullException.ThrowIfNull(request);
        ArgumentNullException.ThrowIfNull(status);
        return (request.Hash, request.Request.Id, request.Request.Action) == (status.Hash, status.RequestId, status.Action)
            ? default(Done)
            : OtherRequest(request.Request.Id);
    }

    /// <summary>Reads the request in a status, which must have this id and, unless that is null, this hash.</summary>
    public static Outcome<RequestDocument> ReadFiled(RequestId id, Hash256? hash, RequestStatus status)
    {
        ArgumentNullException.ThrowIfNull(status);
        if (status.RequestId != id || !RequestDocument.ParseAsked((status.Request ?? default).Span).Is(out var filed, out _))
            return OtherRequest(id);
        return hash is null || hash == filed.Hash
            ? CheckAbout(filed, status).Then<RequestDocument>(_ => filed)
            : Unverified.Because($"the grid has another request under the id {id}: its hash is {filed.Hash}, not {hash}");
    }

    /// <summary>Verifies the answer to your own copy of a request.</summary>
    /// <param name="request">The request, or what was sent in its place (<see cref="RequestDocument.ParseAsked"/>).</param>
    /// <param name="document">The document that the request names; empty if none.</param>
    /// <param name="answer">The grid's answer to its execution.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public async Task<Outcome<VerifiedSignature>> VerifyAsync(
        RequestDocument request,
        ReadOnlyMemory<byte> document,
        RequestStatus answer,
        CancellationToken cancellationToken
    ) => (await PrepareAsync(request, document, cancellationToken).ConfigureAwait(false)).Then(verify => verify(answer));

    /// <summary>
    /// The same in two steps. Among several sites, find the key first, so that the site which answers can't withhold the key's evidence.
    /// </summary>
    /// <returns>A function that verifies answers, and asks nobody.</returns>
    public async Task<Outcome<Func<RequestStatus, Outcome<VerifiedSignature>>>> PrepareAsync(
        RequestDocument request,
        ReadOnlyMemory<byte> document,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(request);
        if (
            !(await ExpectAsync(request, document, isFiled: false, cancellationToken).ConfigureAwait(false)).Is(
                out var expected,
                out var refusal
            )
        )
            return refusal;
        return new Func<RequestStatus, Outcome<VerifiedSignature>>(answer =>
            CheckAbout(request, answer).Then(_ => expected.Verify(answer, mayBePartial: false))
        );
    }

    /// <summary>Verifies the signatures of a filed request. While it is open, a PSBT may be signed in part.</summary>
    /// <param name="id">The id that was asked for.</param>
    /// <param name="hash">
    /// The hash that was approved. An id binds no bytes, so with null the grid chooses the request, and
    /// <see cref="VerifiedSignature.Unverified"/> says so.
    /// </param>
    /// <param name="status">The answer of <see cref="IVaultGrid.GetRequestAsync"/> or <see cref="IVaultGrid.ExecuteAsync"/>.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public async Task<Outcome<VerifiedSignature>> VerifyFiledAsync(
        RequestId id,
        Hash256? hash,
        RequestStatus status,
        CancellationToken cancellationToken
    )
    {
        if (!ReadFiled(id, hash, status).Is(out var request, out var refusal))
            return refusal;
        var expected = await ExpectAsync(request, status.Document ?? default, isFiled: true, cancellationToken).ConfigureAwait(false);
        return expected.Then(answer =>
            (hash is null ? answer with { Signer = answer.Signer.WithoutRequest(ByIdAlone) } : answer).Verify(
                status,
                mayBePartial: status.State != "done"
            )
        );
    }

    /// <summary>Verifies an audit signature, which a key's root makes.</summary>
    /// <param name="cluster">The cluster that was asked.</param>
    /// <param name="name">The name of the key that was asked.</param>
    /// <param name="digest">The digest of the audit message.</param>
    /// <param name="answer">The answer of <see cref="IVaultGrid.AuditSignAsync"/>.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public async Task<Outcome<VerifiedSignature>> VerifyAuditAsync(
        ClusterId cluster,
        KeyId name,
        Hash256 digest,
        SignatureStatus answer,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(answer);
        var signer = _verifier is null
            ? Unpinned
            : await _verifier.FindAuditSignerAsync(cluster, name, cancellationToken).ConfigureAwait(false);
        return signer.Then(found => ExpectedAnswer.OfDigest(digest, DerivationPath.Master, found).Verify(answer));
    }

    /// <summary>Verifies that a session's key made its signature. The session's journal has no request to compare with.</summary>
    public async Task<Outcome<VerifiedSignature>> VerifySessionAsync(SessionStatus session, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(session);
        if (session.Signature is not { } answer)
            return new Refusal(RefusalCode.EnclaveFault, $"session {session.Session} has no signature");
        List<ClusterId> clusters = [.. (answer.Participants ?? [answer.Node]).Select(node => node.Cluster).Distinct()];
        var signer = await FindSignerAsync(session.Key, clusters, DerivationPath.Master, false, cancellationToken).ConfigureAwait(false);
        return signer
            .Then(found => ExpectedAnswer.NamedBy(answer, found.WithoutRequest("a session's journal doesn't have the request")))
            .Then(expected => expected.Verify(answer));
    }

    private static Refusal OtherRequest(RequestId id) => Unverified.Because($"the grid answered for another request than {id}");

    private static Refusal NoSigning(RequestDocument request) =>
        new(RefusalCode.RequestAction, $"request {request.Request.Id} asks for no signature, but for {request.Request.Action}");

    // The path up to its last hardened step. Keys below it are derived here, so one statement serves all addresses of an account.
    private static DerivationPath AccountOf(DerivationPath path) =>
        new(path.Steps[..(path.Steps.LastIndexOfAnyInRange(DerivationPath.Hardened, uint.MaxValue) + 1)]);

    private async Task<Outcome<ExpectedAnswer>> ExpectAsync(
        RequestDocument request,
        ReadOnlyMemory<byte> document,
        bool isFiled,
        CancellationToken cancellationToken
    )
    {
        if (request.Request is not SignRequest sign)
            return NoSigning(request);

        // Only shared keys sign raw messages, but for Taproot's, and they have evidence. A filed request may have outlived its key.
        var needsEvidence = !isFiled && sign.Subject is SigningSubject.Message { Algorithm: not SigningAlgorithm.Taproot };
        var signer = await FindSignerAsync(
                sign.Key,
                sign.Clusters?.All ?? [sign.Cluster],
                AccountOf(sign.Path),
                needsEvidence,
                cancellationToken
            )
            .ConfigureAwait(false);
        return signer.Then(found => ExpectedAnswer.Of(request, document, found));
    }

    private async Task<Outcome<ExpectedSigner>> FindSignerAsync(
        Hash256 key,
        IReadOnlyList<ClusterId> clusters,
        DerivationPath account,
        bool needsEvidence,
        CancellationToken cancellationToken
    )
    {
        if (_signers.TryFind((key, account), out var known))
            return known;

        // A key in shares has no hardened steps.
        Refusal? noEvidence = null;
        if (account.Depth == 0 && _shared is not null)
        {
            if ((await _shared.FindSignerAsync(key, cancellationToken).ConfigureAwait(false)).Is(out var shared, out noEvidence))
                return Keep(shared);
        }

        if (_verifier is null)
            return needsEvidence && noEvidence is not null ? noEvidence : Unpinned;
        if (
            (await _verifier.FindSignerAsync(key, clusters, account, cancellationToken).ConfigureAwait(false)).Is(
                out var stated,
                out var refusal
            )
        )
            return stated.KeyAt is null ? stated : Keep(stated);

        // Members state extended keys on secp256k1 alone.
        return refusal.Code == RefusalCode.InputUnsupported ? noEvidence ?? refusal : refusal;

        // A key's public side never changes.
        ExpectedSigner Keep(ExpectedSigner signer)
        {
            _signers.Set((key, account), signer);
            return signer;
        }
    }
}
