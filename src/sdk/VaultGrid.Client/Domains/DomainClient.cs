using System.Runtime.CompilerServices;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Client;

/// <summary>
/// Uses Domains for one client: signs calls with the key of its certificate, seals secrets to enclaves and opens what they answer. Whatever
/// size a file has, one call and 32 sealed bytes cross the boundary.
/// </summary>
/// <param name="grid">The grid.</param>
/// <param name="identity">Who calls. A Domain's list of users says what it may do, or else the claims in its certificate.</param>
/// <param name="authorities">What Domains and nodes are verified by.</param>
/// <param name="time">The clock.</param>
public sealed partial class DomainClient(ITrustGrid grid, TlsIdentity identity, KnownAuthorities authorities, TimeProvider time)
{
    private readonly CertificateCache _certificates = new();
    private readonly DomainRoute _route = new();
    private volatile StrongBox<NodeId>? _lastNode;

    /// <summary>
    /// Verifies Domains and lineages that are named by id against the client's pins. Without one, a hostile grid can serve another Domain
    /// of the same id.
    /// </summary>
    public GridVerifier? Verifier { get; init; }

    /// <summary>The node that answered last: to be shown, not to be decided by.</summary>
    public NodeId? LastNode => _lastNode?.Value;

    /// <summary>Asks the grid for a Domain and checks it (<see cref="DomainAssurance"/>).</summary>
    public async Task<Outcome<Domain>> GetAsync(DomainId domain, CancellationToken cancellationToken)
    {
        if (!(await grid.GetDomainAsync(domain, cancellationToken).ConfigureAwait(false)).Is(out var status, out var refusal))
            return refusal;
        return await TakeByIdAsync(domain, status.Document ?? default, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>
    /// Makes a Domain under the newest Trust of a lineage. The caller is a Trust operator of that Trust, or a client whose certificate
    /// claims <c>create</c> for the id.
    /// </summary>
    /// <param name="domain">Its id.</param>
    /// <param name="kind">What its master key is.</param>
    /// <param name="owner">The Trust operator whose signing key it will be (identity), or empty.</param>
    /// <param name="chain">The lineage.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public Task<Outcome<Domain>> CreateAsync(
        DomainId domain,
        MasterKeyKind kind,
        string owner,
        TrustId chain,
        CancellationToken cancellationToken
    ) => CreateAsync(domain, kind, owner, chain, users: null, cancellationToken);

    /// <summary>The same for a Domain that only these users may use; null leaves that to the claims in certificates.</summary>
    public async Task<Outcome<Domain>> CreateAsync(
        DomainId domain,
        MasterKeyKind kind,
        string owner,
        TrustId chain,
        DomainUsers? users,
        CancellationToken cancellationToken
    )
    {
        if (!(await NewestAsync(chain, cancellationToken).ConfigureAwait(false)).Is(out var newest, out var refusal))
            return refusal;
        var (status, trust) = newest;
        if (trust.Body.Id != chain)
            return new Refusal(RefusalCode.TrustChain, $"the grid answered with a Trust of lineage {trust.Body.Id}, not of {chain}");
        if (
            Verifier is not null
            && !(await Verifier.VerifyTrustAsync(trust, status.First, cancellationToken).ConfigureAwait(false)).Is(out _, out refusal)
        )
            return refusal;
        var parameters = new DomainParameters.Create(kind, owner, status.First, trust.Hash) { Users = users };
        var answer = await AskAsync(domain, trust.Body, parameters, null, cancellationToken).ConfigureAwait(false);
        return answer
            .Then(given => Take(domain, given.Answer.Domain ?? default))
            .Then(made => DomainAssurance.CheckMade(made, parameters))
            .Then(Pin);
    }

    /// <summary>Has the key of a new file wrapped under the newest master key.</summary>
    /// <param name="domain">The Domain, checked. From an earlier revision the client catches up (<see cref="CatchUpAsync"/>).</param>
    /// <param name="streamPart">The file's stream part (<see cref="FileHeader.NewStreamPart"/>).</param>
    /// <param name="fileKey">32 random bytes; sealed to one enclave, stays the caller's.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    /// <returns>The file's header.</returns>
    public async Task<Outcome<FileHeader>> WrapAsync(
        Domain domain,
        ReadOnlyMemory<byte> streamPart,
        SecretBytes fileKey,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(domain);
        ArgumentNullException.ThrowIfNull(fileKey);
        return await UnderNewestAsync(domain, WrapUnderAsync, cancellationToken).ConfigureAwait(false);

        Task<Outcome<FileHeader>> WrapUnderAsync(Domain newest) =>
            CallAgain.AskAsync(time, () => WrapAtSomeAsync(newest, streamPart, fileKey, cancellationToken), cancellationToken);
    }

    /// <summary>Has the key of a file opened, into locked memory here. For a later master key, the client catches up.</summary>
    public async Task<Outcome<SecretBytes>> UnwrapAsync(Domain domain, FileHeader header, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(domain);
        ArgumentNullException.ThrowIfNull(header);
        if (header.Domain != domain.Keys.Id.Value)
            return new Refusal(
                RefusalCode.DomainInvalid,
                $"the file belongs to Domain {new DomainId(header.Domain)}, not to {domain.Keys.Id}"
            );
        if (
            !(await HoldingAsync(domain, header.MasterVersion, cancellationToken).ConfigureAwait(false)).Is(
                out var holding,
                out var refusal
            )
        )
            return refusal;
        var parameters = new DomainParameters.DecryptFile(holding.Keys.Hash, header.Bytes) { Authenticated = true };
        return await OpenAsync(holding, parameters, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>
    /// Has a file's key wrapped under the newest master key; the chunks stay as they are. Needs the claims decrypt and encrypt.
    /// </summary>
    /// <returns>The header to put in place of the old one.</returns>
    public async Task<Outcome<FileHeader>> RewrapAsync(Domain domain, FileHeader header, CancellationToken cancellationToken)
    {
        if (!(await UnwrapAsync(domain, header, cancellationToken).ConfigureAwait(false)).Is(out var fileKey, out var refusal))
            return refusal;
        using (fileKey)
            return await WrapAsync(domain, header.StreamPart, fileKey, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Decrypts with an RSA Domain (OAEP, SHA-256).</summary>
    public Task<Outcome<SecretBytes>> DecryptAsync(
        Domain domain,
        uint master,
        ReadOnlyMemory<byte> ciphertext,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(domain);
        return OpenAsync(
            domain,
            new DomainParameters.DecryptData(domain.Keys.Hash, master, ciphertext) { Authenticated = true },
            cancellationToken
        );
    }

    /// <inheritdoc cref="IKey.DecryptPkcs1Async"/>
    internal Task<Outcome<SecretBytes>> DecryptPkcs1Async(
        Domain domain,
        uint master,
        ReadOnlyMemory<byte> ciphertext,
        CancellationToken cancellationToken
    ) => OpenAsync(domain, new DomainParameters.DecryptPkcs1(domain.Keys.Hash, master, ciphertext), cancellationToken);

    /// <summary>Signs with a key-pair Domain: ed25519 the message, RSA a <see cref="PssDigest"/>, others a SHA-256 digest.</summary>
    /// <returns>The signature with the version of the master key that made it.</returns>
    public async Task<Outcome<DomainAnswer>> SignAsync(
        Domain domain,
        uint master,
        ReadOnlyMemory<byte> message,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(domain);
        return await SignAsync(domain, new DomainParameters.Sign(domain.Keys.Hash, master, message), cancellationToken)
            .ConfigureAwait(false);
    }

    /// <summary>Signs a <see cref="DigestInfo"/> with an RSA Domain and PKCS#1 v1.5.</summary>
    /// <returns>The signature with the version of the master key that made it.</returns>
    public Task<Outcome<DomainAnswer>> SignPkcs1Async(
        Domain domain,
        uint master,
        ReadOnlyMemory<byte> digestInfo,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(domain);
        return SignAsync(domain, new DomainParameters.SignPkcs1(domain.Keys.Hash, master, digestInfo), cancellationToken);
    }

    /// <summary>Has the next revision written for the newest Trust, with a new master key if asked.</summary>
    /// <param name="domain">The Domain as it is.</param>
    /// <param name="newMaster">Draws a new master key for new data.</param>
    /// <param name="oldest">Drops master keys below this version, so that the grid's Domain opens nothing under them; 0 drops none.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public Task<Outcome<Domain>> RotateAsync(Domain domain, bool newMaster, uint oldest, CancellationToken cancellationToken) =>
        RotateAsync(domain, newMaster, oldest, users: null, cancellationToken);

    /// <summary>
    /// The same with another list of users; null keeps the list. Earlier revisions keep theirs, so a Domain's first list needs a new master
    /// key, and so does shutting a user out of new data.
    /// </summary>
    public async Task<Outcome<Domain>> RotateAsync(
        Domain domain,
        bool newMaster,
        uint oldest,
        DomainUsers? users,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(domain);
        if (!(await NewestAsync(domain.Trust.Body.Id, cancellationToken).ConfigureAwait(false)).Is(out var newest, out var refusal))
            return refusal;
        if (
            Verifier is not null
            && newest.Trust.Hash != domain.Trust.Hash
            && !(await Verifier.VerifyTrustAsync(newest.Trust, domain.Keys.First, cancellationToken).ConfigureAwait(false)).Is(
                out _,
                out refusal
            )
        )
            return refusal;
        var parameters = new DomainParameters.Rotate(domain.Keys.Hash, newest.Trust.Hash, newMaster, oldest) { Users = users };

        // Who rotates must have a token in the Domain as it is.
        var answer = await AskAsync(domain.Keys.Id, domain.Trust.Body, parameters, domain, cancellationToken).ConfigureAwait(false);
        return answer
            .Then(given => Take(domain.Keys.Id, given.Answer.Domain ?? default))
            .Then(next => DomainAssurance.CheckRotated(next, domain, parameters))
            .Then(Pin);
    }

    /// <summary>Has the grid serve the Domain no more; the caller must be permitted to rotate it.</summary>
    public async Task<Outcome<DomainStatus>> RetireAsync(Domain domain, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(domain);
        using var signer = new CallSigner(identity, new CallTarget.OfDomain(domain.Keys.Id));
        var call = signer.Sign(
            new DomainParameters.Retire(domain.Keys.Hash),
            _route.Nodes(domain.Trust.Body)[0].Cluster,
            time.GetUtcNow(),
            node: null
        );
        return await grid.RetireDomainAsync(domain.Keys.Id, call, cancellationToken).ConfigureAwait(false);
    }

    internal KeyOperations OwnCallsOn(Domain domain)
    {
        var caller = identity.Certificate;
        KeyOperations If(DomainOperations needed, KeyOperations operation) =>
            (domain.Keys.Users?.Permit(caller.Key.Hash, needed) ?? caller.Claims.Permit(domain.Keys.Id, needed))
                ? operation
                : KeyOperations.None;

        return If(DomainOperations.Sign, KeyOperations.Sign)
            | If(DomainOperations.Encrypt, KeyOperations.Encrypt)
            | If(DomainOperations.Decrypt, KeyOperations.Decrypt);
    }

    private async Task<Outcome<DomainAnswer>> SignAsync(Domain domain, DomainParameters parameters, CancellationToken cancellationToken)
    {
        var answer = await AskAsync(domain.Keys.Id, domain.Trust.Body, parameters, domain, cancellationToken).ConfigureAwait(false);
        if (!answer.Is(out var given, out var refusal))
            return refusal;
        given.Dispose();
        return given.Answer;
    }

    private async Task<Outcome<SecretBytes>> OpenAsync(Domain domain, DomainParameters parameters, CancellationToken cancellationToken)
    {
        var answer = await AskAsync(domain.Keys.Id, domain.Trust.Body, parameters, domain, cancellationToken).ConfigureAwait(false);
        if (!answer.Is(out var given, out var refusal))
            return refusal;
        using (given)
            return given.Signer.Open(given.Answer, domain.Trust.Body, time.GetUtcNow());
    }

    private async Task<Outcome<FileHeader>> WrapAtSomeAsync(
        Domain domain,
        ReadOnlyMemory<byte> streamPart,
        SecretBytes fileKey,
        CancellationToken cancellationToken
    )
    {
        Refusal? last = null;
        foreach (var node in _route.Nodes(domain.Trust.Body))
        {
            var answer = await WrapAtAsync(node, domain, streamPart, fileKey, cancellationToken).ConfigureAwait(false);

            // An enclave that started since its session key was asked for has another one.
            if (answer.Refusal?.Code == RefusalCode.CallInvalid)
                answer = await WrapAtAsync(node, domain, streamPart, fileKey, cancellationToken).ConfigureAwait(false);
            if (answer.Is(out var header, out var refusal))
                return header;
            if (!DomainRoute.GoesOn(refusal.Code))
                return refusal;
            last = DomainRoute.Telling(last, refusal);
        }

        return last ?? DomainRoute.Nobody;
    }

    private async Task<Outcome<FileHeader>> WrapAtAsync(
        NodeId node,
        Domain domain,
        ReadOnlyMemory<byte> streamPart,
        SecretBytes fileKey,
        CancellationToken cancellationToken
    )
    {
        if (!(await grid.GetSessionKeyAsync(node, cancellationToken).ConfigureAwait(false)).Is(out var status, out var refusal))
            return refusal;
        var now = time.GetUtcNow();
        if (
            !SessionKeyOffer
                .Check(status.Statement.Span, status.Certificate.Span, status.Signature.Span, domain.Trust.Body, now)
                .Is(out var offer, out refusal)
        )
            return refusal;

        // The certificate that the enclave has now; the Trust may name an older one of the same key.
        if (!_certificates.Parse(status.Certificate.Span).Is(out var device, out refusal))
            return refusal;
        if (!ChainVerifier.Verify(device, CertificateRole.Device, authorities.Current, now).Is(out _, out refusal))
            return refusal;
        using var signer = new CallSigner(identity, new CallTarget.OfDomain(domain.Keys.Id));
        var box = signer.Seal(fileKey, offer, "domain-encrypt");
        var parameters = new DomainParameters.Encrypt(domain.Keys.Hash, streamPart, offer.Name, box) { Authenticated = true };
        var call = signer.Sign(parameters, node.Cluster, now, node);
        if (!(await CallAsync(domain.Keys.Id, call, domain, cancellationToken).ConfigureAwait(false)).Is(out var answer, out refusal))
            return refusal;
        if (!signer.Open(answer, domain.Trust.Body, time.GetUtcNow()).Is(out var opened, out refusal))
            return refusal;
        using (opened)
        {
            var wrapped = new byte[opened.Length];
            opened.CopyTo(wrapped);
            return FileHeader.Create(streamPart.Span, domain.Keys.Id.Value, answer.Master, wrapped);
        }
    }

    private Task<Outcome<Asked>> AskAsync(
        DomainId domain,
        TrustBody trust,
        DomainParameters parameters,
        Domain? document,
        CancellationToken cancellationToken
    ) => CallAgain.AskAsync(time, () => AskAtSomeAsync(domain, trust, parameters, document, cancellationToken), cancellationToken);

    // Each cluster that has an HSM in the Trust may answer; a new call for each, because a call names its cluster and is answered once.
    private async Task<Outcome<Asked>> AskAtSomeAsync(
        DomainId domain,
        TrustBody trust,
        DomainParameters parameters,
        Domain? document,
        CancellationToken cancellationToken
    )
    {
        Refusal? last = null;
        foreach (var cluster in _route.Clusters(trust))
        {
            var outcome = await AskAtAsync(cluster, domain, parameters, document, cancellationToken).ConfigureAwait(false);
            if (outcome.Refusal is not { } refusal || !DomainRoute.GoesOn(refusal.Code))
                return outcome;
            last = DomainRoute.Telling(last, refusal);
        }

        return last ?? DomainRoute.Nobody;
    }

    private async Task<Outcome<Asked>> AskAtAsync(
        ClusterId cluster,
        DomainId domain,
        DomainParameters parameters,
        Domain? document,
        CancellationToken cancellationToken
    )
    {
        var signer = new CallSigner(identity, new CallTarget.OfDomain(domain));
        var outcome = await CallAsync(domain, signer.Sign(parameters, cluster, time.GetUtcNow(), node: null), document, cancellationToken)
            .ConfigureAwait(false);
        if (outcome.Is(out var answer, out var refusal))
            return new Asked(signer, answer);
        signer.Dispose();
        return refusal;
    }

    // The grid has most Domains, and a document is many times a call's size: it is sent along where it is asked for. The call isn't used up
    // by then.
    private async Task<Outcome<DomainAnswer>> CallAsync(DomainId id, DomainCall call, Domain? domain, CancellationToken cancellationToken)
    {
        var outcome = await grid.CallDomainAsync(id, call, cancellationToken).ConfigureAwait(false);
        if (outcome.Refusal?.Code == RefusalCode.DomainUnknown && domain is not null)
            outcome = await grid.CallDomainAsync(id, call with { Domain = domain.ToBytes() }, cancellationToken).ConfigureAwait(false);
        if (outcome.Is(out var answer, out _))
            _lastNode = new StrongBox<NodeId>(answer.Node);
        return outcome;
    }

    private async Task<Outcome<(ChainStatus Status, Trust Trust)>> NewestAsync(TrustId chain, CancellationToken cancellationToken)
    {
        if (!(await grid.GetChainAsync(chain, cancellationToken).ConfigureAwait(false)).Is(out var status, out var refusal))
            return refusal;
        if (!(await grid.GetTrustAsync(status.Newest, cancellationToken).ConfigureAwait(false)).Is(out var found, out refusal))
            return refusal;
        return Trust.Parse((found.Document ?? default).Span, _certificates).Then<(ChainStatus, Trust)>(trust => (status, trust));
    }

    /// <summary>Reads and checks the document that the grid answered for an id, also against the pins.</summary>
    internal async Task<Outcome<Domain>> TakeByIdAsync(DomainId id, ReadOnlyMemory<byte> document, CancellationToken cancellationToken)
    {
        var taken = Take(id, document);
        return Verifier is not null && taken.Is(out var domain, out _)
            ? await Verifier.VerifyDomainAsync(domain, cancellationToken).ConfigureAwait(false)
            : taken;
    }

    // The client asked for this revision itself.
    private Outcome<Domain> Pin(Domain domain)
    {
        if (domain.Keys.Users is not null)
            Verifier?.Pins.Update(pins => pins.WithDomain(domain.Keys));
        return domain;
    }

    private Outcome<Domain> Take(DomainId id, ReadOnlyMemory<byte> document) =>
        Domain
            .Parse(document.Span, _certificates)
            .Then<Domain>(domain =>
            {
                if (domain.Keys.Id != id)
                    return new Refusal(RefusalCode.DomainInvalid, $"the grid answered with Domain {domain.Keys.Id}, not {id}");
                return DomainAssurance.Check(domain, authorities.Current).Is(out _, out var refusal) ? domain : refusal;
            });

    private sealed record Asked(CallSigner Signer, DomainAnswer Answer) : IDisposable
    {
        public void Dispose() => Signer.Dispose();
    }
}
