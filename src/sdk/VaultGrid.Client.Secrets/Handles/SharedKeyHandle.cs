namespace VaultGrid.Client.Secrets;

/// <summary>A shared key. Its public keys are derived here, from what its holders signed.</summary>
internal sealed class SharedKeyHandle(GridCaller caller, SharedKeySource source, SharedKeyCaller keys, VerifiedKey opened)
    : PolicyKey(caller, StateOf(opened))
{
    private volatile VerifiedKey _key = opened;

    // Evaluations are checked against one version of the shares; signatures hold across versions.
    protected override string Route => Description.Type == KeyType.Symmetric ? _key.Certified.Version.Hash().ToString() : base.Route;

    protected override GridSites Sites => Caller.Sites;

    protected override async Task<Outcome<PolicyKeyState>> ReadAsync(CancellationToken cancellationToken) =>
        (await source.ReadAsync(State.Hash, cancellationToken).ConfigureAwait(false)).Then<PolicyKeyState>(key => StateOf(_key = key));

    protected override async Task<Outcome<PublicKeyInfo>> DeriveAsync(DerivationPath path, CancellationToken cancellationToken)
    {
        // As enclaves do for other keys: coins that are paid to an address outside the policy could not be spent.
        if (!LeadsTo(path) && (await ReloadAsync(cancellationToken).ConfigureAwait(false)).Refusal is { } unread)
            return unread;
        if (!LeadsTo(path))
            return new Refusal(RefusalCode.PolicyPath, $"the policy of '{Description.Name}' does not lead to the path {path}");
        return _key.KeyAt(path);
    }

    protected override async Task<Outcome<SignResult>> CallAsync(ExpectedSignature expected, CancellationToken cancellationToken)
    {
        if (expected.Subject is SigningSubject.Digest)
            return await CallForDigestAsync(expected, cancellationToken).ConfigureAwait(false);
        if (expected.Subject is not SigningSubject.Message message)
            return await base.CallAsync(expected, cancellationToken).ConfigureAwait(false);
        if (SigningRequests.CheckSize(expected) is { } tooLarge)
            return tooLarge;

        // SharedKeyCaller verifies the signature, and begins with that while the holders work.
        var path = expected.Input.Path;
        var answer = await keys.SignAsync(_key, new SignParameters(message, path), cancellationToken).ConfigureAwait(false);
        return answer.Then<SignResult>(signed => expected.SignedBy(new SignaturePart(path, signed.PublicKey, signed.Signature)));
    }

    protected override async Task<Outcome<byte[]>> WrapAsync(SecretBytes dataKey, CancellationToken cancellationToken) =>
        (await keys.EncryptAsync(_key, dataKey, cancellationToken).ConfigureAwait(false)).Then<byte[]>(evaluated => evaluated.Value);

    protected override async Task<Outcome<SecretBytes>> UnwrapAsync(ReadOnlyMemory<byte> wrapped, CancellationToken cancellationToken) =>
        (await keys.DecryptAsync(_key, wrapped, cancellationToken).ConfigureAwait(false)).Then<SecretBytes>(evaluated => evaluated.Value);

    private static PolicyKeyState StateOf(VerifiedKey key) =>
        new(
            new KeyReference.Shared(key.Key),
            key.Key,
            key.Birth.Kind,
            key.Policy,
            key.Clusters?.All ?? [key.Cluster],
            key.Birth.Imported is not null
        );

    private async Task<Outcome<SignResult>> CallForDigestAsync(ExpectedSignature expected, CancellationToken cancellationToken)
    {
        var digest = new SigningSubject.Message(SigningAlgorithm.EcdsaSecp256k1, expected.Input.Data, null);
        var answer = await keys.SignAsync(_key, new SignParameters(digest, expected.Input.Path), cancellationToken).ConfigureAwait(false);
        if (!answer.Is(out var signed, out var refusal))
            return refusal;

        // The answer is r ‖ s, and one of the two recovery ids gives the key.
        var even = WithRecoveryId(0);
        return even.Refusal is null ? even : WithRecoveryId(1);

        Outcome<SignResult> WithRecoveryId(byte id) => expected.Verify(new ReadOnlyMemory<byte>([.. signed.Signature.Span, id]));
    }

    private bool LeadsTo(DerivationPath path) => State.Policy.Paths.Any(pattern => pattern.AllowsAbove(path));
}
