namespace VaultGrid.Client;

/// <summary>The checks and the order of steps that all custodies share. A custody adds how it derives, calls and files.</summary>
internal abstract class KeyHandle : IKey
{
    private const int CachedPaths = 2048;

    // Saves each signature a round trip for the key that verifies it.
    private readonly RecentlyUsed<DerivationPath, PublicKeyInfo> _publicKeys = new(CachedPaths);

    public abstract KeyDescription Description { get; }

    public virtual KeyOperations OwnCalls => KeyOperations.Sign;

    public async Task<Outcome<PublicKeyInfo>> GetPublicKeyAsync(DerivationPath path, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(path);
        cancellationToken.ThrowIfCancellationRequested();
        if (CheckPath(path) is { } underivable)
            return underivable;
        if (!(await DeriveAsync(path, cancellationToken).ConfigureAwait(false)).Is(out var key, out var refusal))
            return refusal;
        return PublicBytes.Equal(_publicKeys.GetOrAdd(path, key).Bytes.Span, key.Bytes.Span)
            ? key
            : new Refusal(RefusalCode.EnclaveFault, $"'{Description.Name}' has another public key at {path} than before: don't use either");
    }

    public async Task<Outcome<SignResult>> SignAsync(SignInput input, Authorisation authorisation, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(input);
        ArgumentNullException.ThrowIfNull(authorisation);
        cancellationToken.ThrowIfCancellationRequested();
        if (!(await ExpectAsync(input, cancellationToken).ConfigureAwait(false)).Is(out var expected, out var refusal))
            return refusal;
        if (authorisation is Authorisation.Approvals approvals)
            return await RequestApprovalAsync(expected, approvals, cancellationToken).ConfigureAwait(false);

        return await WithReloadAsync(() => CallAsync(expected, cancellationToken), cancellationToken).ConfigureAwait(false);
    }

    public abstract Task<Outcome<SignResult>> ResumeAsync(ReadOnlyMemory<byte> request, CancellationToken cancellationToken);

    public async Task<Outcome<byte[]>> EncryptAsync(
        SecretBytes plaintext,
        ReadOnlyMemory<byte> associatedData,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(plaintext);
        cancellationToken.ThrowIfCancellationRequested();
        if (Description.Type != KeyType.Symmetric)
            return new Refusal(RefusalCode.InputUnsupported, $"'{Description.Name}' doesn't encrypt: it is no symmetric key");
        using var dataKey = SecretBytes.Random(Aes256Gcm.KeyLength);
        var wrapped = await WithReloadAsync(() => WrapAsync(dataKey, cancellationToken), cancellationToken).ConfigureAwait(false);
        return wrapped.Then<byte[]>(wrappedKey => KeyEnvelope.Seal(dataKey, wrappedKey, plaintext, associatedData.Span));
    }

    public async Task<Outcome<SecretBytes>> DecryptAsync(
        ReadOnlyMemory<byte> ciphertext,
        ReadOnlyMemory<byte> associatedData,
        CancellationToken cancellationToken
    )
    {
        cancellationToken.ThrowIfCancellationRequested();
        if (Description.Type is KeyType.Rsa2048 or KeyType.Rsa3072)
            return associatedData.IsEmpty
                ? await WithReloadAsync(() => UnwrapAsync(ciphertext, cancellationToken), cancellationToken).ConfigureAwait(false)
                : new Refusal(
                    RefusalCode.InputUnsupported,
                    $"'{Description.Name}' decrypts OAEP without a label, so it takes no associated data"
                );
        if (Description.Type != KeyType.Symmetric)
            return new Refusal(
                RefusalCode.InputUnsupported,
                $"'{Description.Name}' doesn't decrypt: it is neither a symmetric nor an RSA key"
            );
        if (!KeyEnvelope.Split(ciphertext.Span).Is(out var envelope, out var refusal))
            return refusal;
        var unwrapped = await WithReloadAsync(() => UnwrapAsync(envelope.WrappedKey, cancellationToken), cancellationToken)
            .ConfigureAwait(false);
        if (!unwrapped.Is(out var dataKey, out refusal))
            return refusal.Code is RefusalCode.InputMalformed or RefusalCode.FileTampered ? KeyEnvelope.Malformed : refusal;
        using (dataKey)
            return envelope.Open(dataKey, associatedData.Span);
    }

    public virtual Task<Outcome<SecretBytes>> DecryptPkcs1Async(ReadOnlyMemory<byte> ciphertext, CancellationToken cancellationToken) =>
        Task.FromResult<Outcome<SecretBytes>>(NoRsaKey(Description));

    public static Refusal NoRsaKey(KeyDescription key) => new(RefusalCode.InputUnsupported, $"'{key.Name}' is no RSA key");

    /// <summary>The part of the key's state that calls name. A call that was refused under an outdated one is made again.</summary>
    protected abstract string Route { get; }

    protected Refusal Deleted => new(RefusalCode.KeyUnknown, $"the key '{Description.Name}' was deleted");

    protected Refusal ForeignRequest => new(RefusalCode.RequestAction, $"the request doesn't ask for a signature of '{Description.Name}'");

    /// <summary>True if the key can sign this way, whatever its policy says.</summary>
    protected virtual bool Signs(KeyAlgorithm algorithm) => Description.Algorithms.Contains(algorithm);

    /// <summary>Reads the key's state again; <c>key.unknown</c> if it was deleted.</summary>
    protected abstract Task<Outcome<Done>> ReloadAsync(CancellationToken cancellationToken);

    protected abstract Task<Outcome<PublicKeyInfo>> DeriveAsync(DerivationPath path, CancellationToken cancellationToken);

    protected abstract Task<Outcome<SignResult>> CallAsync(ExpectedSignature expected, CancellationToken cancellationToken);

    protected abstract Task<Outcome<SignResult>> RequestApprovalAsync(
        ExpectedSignature expected,
        Authorisation.Approvals approvals,
        CancellationToken cancellationToken
    );

    /// <summary>Wraps a data key. A custody that has symmetric keys overrides it.</summary>
    protected virtual Task<Outcome<byte[]>> WrapAsync(SecretBytes dataKey, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    /// <summary>Opens a wrapped data key, or an RSA ciphertext. A custody that has such keys overrides it.</summary>
    protected virtual Task<Outcome<SecretBytes>> UnwrapAsync(ReadOnlyMemory<byte> wrapped, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    /// <summary>Checks an input, and finds the public key that its signature must verify under.</summary>
    protected async Task<Outcome<ExpectedSignature>> ExpectAsync(SignInput input, CancellationToken cancellationToken)
    {
        if (!Signs(input.Algorithm))
        {
            var others = Description.Algorithms.Count == 0 ? "nothing" : $"with {string.Join(", ", Description.Algorithms)}";
            return new Refusal(RefusalCode.PolicyAlgorithm, $"'{Description.Name}' doesn't sign with {input.Algorithm}: it signs {others}");
        }

        var signer = await KnownKeyAsync(ExpectedSignature.AccountPath(input), cancellationToken).ConfigureAwait(false);
        if (!signer.Then(key => ExpectedSignature.Of(input, key)).Is(out var expected, out var refusal))
            return refusal;
        var cosigners = new List<PublicKeyInfo>();
        foreach (var path in expected.Cosigners)
        {
            if (!(await KnownKeyAsync(path, cancellationToken).ConfigureAwait(false)).Is(out var key, out refusal))
                return refusal;
            cosigners.Add(key);
        }

        return expected.With(cosigners);
    }

    protected async Task<Outcome<T>> WithReloadAsync<T>(Func<Task<Outcome<T>>> call, CancellationToken cancellationToken)
        where T : notnull
    {
        var route = Route;
        var outcome = await call().ConfigureAwait(false);

        // A busy grid isn't asked for more. Holders in clusters that a call doesn't name look unavailable, though.
        if (outcome.Refusal is not { } refused || (refused.Code.IsRetriable() && refused.Code != RefusalCode.GridUnavailable))
            return outcome;

        // A handle may live for months, while its key is reshared, re-wrapped or deleted.
        var reloaded = await ReloadAsync(cancellationToken).ConfigureAwait(false);
        if (reloaded.Refusal is { Code: RefusalCode.KeyUnknown } deleted)
            return deleted;
        return Route == route ? outcome : await call().ConfigureAwait(false);
    }

    private async Task<Outcome<PublicKeyInfo>> KnownKeyAsync(DerivationPath path, CancellationToken cancellationToken) =>
        _publicKeys.TryFind(path, out var known) ? known : await GetPublicKeyAsync(path, cancellationToken).ConfigureAwait(false);

    private Refusal? CheckPath(DerivationPath path)
    {
        var reason = Description switch
        {
            { Type: KeyType.Symmetric } => "it is a symmetric key",
            { Derivation: KeyDerivation.None } when path.Depth > 0 => "it has no child keys, and its only path is m",
            { Derivation: KeyDerivation.NonHardened } when path.HasHardenedSteps => "a key in shares has no hardened steps",
            _ => null,
        };
        return reason is null
            ? null
            : new Refusal(RefusalCode.InputUnsupported, $"'{Description.Name}' has no public key at {path}: {reason}");
    }
}
