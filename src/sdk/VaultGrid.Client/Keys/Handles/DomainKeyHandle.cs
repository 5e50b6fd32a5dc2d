namespace VaultGrid.Client;

/// <summary>
/// One master key of a Domain: the one that was asked for, or the newest when it was opened. The handle stays with that key after a
/// rotation, so that its public key never changes. A symmetric Domain's handle follows rotations.
/// </summary>
internal sealed class DomainKeyHandle(DomainKeySource source, DomainClient domains, Domain opened, KeyReference.OfDomain reference)
    : KeyHandle
{
    // An enclave signs any digest for a caller with the claim, so Ethereum's formats can be hashed on this side.
    private static readonly KeyAlgorithm[] OnSecp256k1 =
    [
        SigningAlgorithm.EcdsaSecp256k1,
        SigningAlgorithm.EthereumTransaction,
        SigningAlgorithm.EthereumTypedData,
        SigningAlgorithm.EthereumMessage,
    ];

    private readonly DomainMaster _master = reference.Master == 0 ? opened.Keys.Current : opened.Keys.Master(reference.Master).Value;
    private readonly Lock _advancing = new();
    private volatile Domain _domain = opened;

    public override KeyDescription Description { get; } =
        Describe(opened.Keys.Id, opened.Keys.Current.Kind, opened.Keys.Revision) with
        {
            Reference = reference,
            Masters = [.. opened.Keys.Masters.Select(master => master.Version)],
        };

    public override KeyOperations OwnCalls =>
        domains.OwnCallsOn(_domain)
        & Description.Type switch
        {
            KeyType.Symmetric => KeyOperations.Encrypt | KeyOperations.Decrypt,
            KeyType.Rsa2048 or KeyType.Rsa3072 => KeyOperations.Sign | KeyOperations.Decrypt,
            _ => KeyOperations.Sign,
        };

    protected override string Route => _domain.Keys.Hash.ToString();

    private Task<Outcome<SignResult>> NoApprovers =>
        Task.FromResult<Outcome<SignResult>>(
            new Refusal(
                RefusalCode.InputUnsupported,
                $"Domain {Description.Name} has no approvers: sign by an own call, with a certificate that claims 'sign' for it"
            )
        );

    /// <summary>A master key's type and algorithms. The first algorithm is the one that an enclave uses unless told otherwise.</summary>
    public static (KeyType Type, KeyAlgorithm[] Algorithms) SchemeOf(MasterKeyKind kind) =>
        kind switch
        {
            MasterKeyKind.Aes256 => (KeyType.Symmetric, []),
            MasterKeyKind.Ed25519 => (KeyType.Ed25519, [SigningAlgorithm.Ed25519]),
            MasterKeyKind.EcdsaP256 => (KeyType.P256, [KeyAlgorithm.EcdsaP256]),
            MasterKeyKind.EcdsaSecp256k1 => (KeyType.Secp256k1, [.. OnSecp256k1]),
            MasterKeyKind.Rsa2048 => (KeyType.Rsa2048, [KeyAlgorithm.RsaPss, KeyAlgorithm.RsaPkcs1]),
            MasterKeyKind.Rsa3072 => (KeyType.Rsa3072, [KeyAlgorithm.RsaPss, KeyAlgorithm.RsaPkcs1]),
            _ => throw new ArgumentOutOfRangeException(nameof(kind), kind, "Not a kind of master key."),
        };

    public static KeyDescription Describe(DomainId id, MasterKeyKind kind, ulong revision)
    {
        var key = SchemeOf(kind);
        return new KeyDescription
        {
            Reference = new KeyReference.OfDomain(id),
            Name = id.ToString(),
            Custody = KeyCustody.Domain,
            Type = key.Type,
            Algorithms = key.Algorithms,
            Derivation = KeyDerivation.None,
            Revision = revision,
        };
    }

    public override Task<Outcome<SignResult>> ResumeAsync(ReadOnlyMemory<byte> request, CancellationToken cancellationToken) =>
        cancellationToken.IsCancellationRequested ? Task.FromCanceled<Outcome<SignResult>>(cancellationToken) : NoApprovers;

    public override Task<Outcome<SecretBytes>> DecryptPkcs1Async(ReadOnlyMemory<byte> ciphertext, CancellationToken cancellationToken) =>
        Description.Type is not (KeyType.Rsa2048 or KeyType.Rsa3072) ? base.DecryptPkcs1Async(ciphertext, cancellationToken)
        : ciphertext.Length > DomainParameters.CiphertextLimit ? Task.FromResult<Outcome<SecretBytes>>(KeyEnvelope.Malformed)
        : WithReloadAsync(() => domains.DecryptPkcs1Async(_domain, _master.Version, ciphertext, cancellationToken), cancellationToken);

    protected override async Task<Outcome<Done>> ReloadAsync(CancellationToken cancellationToken)
    {
        if (!(await source.ReadAsync(_domain.Keys.Id, cancellationToken).ConfigureAwait(false)).Is(out var domain, out var refusal))
            return refusal;

        // Under an earlier revision, new data would go to a master key that was replaced, and may have been dropped.
        if (domain.Keys.Revision < _domain.Keys.Revision)
            return new Refusal(RefusalCode.StateStale, $"the grid shows an older revision of Domain {Description.Name} than before");
        if (Description.Type != KeyType.Symmetric && !domain.Keys.Masters.Any(_master.IsSameKey))
            return new Refusal(
                RefusalCode.KeyUnknown,
                $"Domain {Description.Name} has dropped master key {_master.Version}: open it again"
            );
        Advance(domain);
        return default(Done);
    }

    protected override Task<Outcome<PublicKeyInfo>> DeriveAsync(DerivationPath path, CancellationToken cancellationToken) =>
        Task.FromResult<Outcome<PublicKeyInfo>>(new PublicKeyInfo(Description.Type, _master.Public));

    protected override async Task<Outcome<SignResult>> CallAsync(ExpectedSignature expected, CancellationToken cancellationToken)
    {
        if (expected.Input.Algorithm == KeyAlgorithm.RsaPkcs1)
            return Verified(
                await domains.SignPkcs1Async(_domain, _master.Version, expected.Input.Data, cancellationToken).ConfigureAwait(false)
            );
        var isGiven = expected.Subject is SigningSubject.Message || expected.Input.Algorithm == KeyAlgorithm.RsaPss;
        var message = isGiven ? expected.Input.Data : expected.Reading.Parts[0].Digest.ToArray();
        if (message.Length > DomainParameters.MessageLimit)
            return new Refusal(
                RefusalCode.InputTooLarge,
                $"a message has at most {DomainParameters.MessageLimit} bytes, not {message.Length}: sign its hash"
            );
        return Verified(await domains.SignAsync(_domain, _master.Version, message, cancellationToken).ConfigureAwait(false));

        Outcome<SignResult> Verified(Outcome<DomainAnswer> answer) =>
            answer.Then(given => expected.Verify(given.Result.GetValueOrDefault()));
    }

    protected override async Task<Outcome<byte[]>> WrapAsync(SecretBytes dataKey, CancellationToken cancellationToken)
    {
        var wrapped = await domains.WrapAsync(_domain, FileHeader.NewStreamPart(), dataKey, cancellationToken).ConfigureAwait(false);
        Advance(domains.Latest(_domain));
        return wrapped.Then<byte[]>(header => header.Bytes.ToArray());
    }

    protected override async Task<Outcome<SecretBytes>> UnwrapAsync(ReadOnlyMemory<byte> wrapped, CancellationToken cancellationToken)
    {
        if (Description.Type != KeyType.Symmetric)
            return wrapped.Length <= DomainParameters.CiphertextLimit
                ? await domains.DecryptAsync(_domain, _master.Version, wrapped, cancellationToken).ConfigureAwait(false)
                : KeyEnvelope.Malformed;
        return FileHeader.Parse(wrapped.Span).Is(out var header, out _) && header.Domain == _domain.Keys.Id.Value
            ? await domains.UnwrapAsync(_domain, header, cancellationToken).ConfigureAwait(false)
            : KeyEnvelope.Malformed;
    }

    protected override Task<Outcome<SignResult>> RequestApprovalAsync(
        ExpectedSignature expected,
        Authorisation.Approvals approvals,
        CancellationToken cancellationToken
    ) => NoApprovers;

    // Calls overlap, and a slow one must not bring its revision back.
    private void Advance(Domain domain)
    {
        lock (_advancing)
        {
            if (domain.Keys.Revision >= _domain.Keys.Revision)
                _domain = domain;
        }
    }
}
