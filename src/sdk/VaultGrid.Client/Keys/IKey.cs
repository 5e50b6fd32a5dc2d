namespace VaultGrid.Client;

/// <summary>
/// A key of any custody, opened by a <see cref="KeyDirectory"/>. Safe from any thread; it holds no secret and no connection.
/// </summary>
/// <remarks>
/// Every signature is verified here, over the input and under the public key of its path, before it is returned; one that fails is refused
/// with <c>enclave.fault</c>. A cancelled call throws <see cref="OperationCanceledException"/>, and the key may still sign.
/// </remarks>
public interface IKey
{
    /// <summary>The key as it was last read: when it was opened, or when a request for approval was filed.</summary>
    KeyDescription Description { get; }

    /// <summary>What this caller may do by its own calls, as last read. Enclaves decide, and a policy's rules may permit less.</summary>
    KeyOperations OwnCalls { get; }

    /// <summary>The public key at a path; <see cref="DerivationPath.Master"/> is the key itself.</summary>
    /// <returns>
    /// The public key; <c>input.unsupported</c> for a symmetric key or a path that the key can't derive, <c>policy.path</c> for one that
    /// its policy excludes.
    /// </returns>
    Task<Outcome<PublicKeyInfo>> GetPublicKeyAsync(DerivationPath path, CancellationToken cancellationToken);

    /// <summary>Signs by the caller's own call, or files a request for approval.</summary>
    /// <returns>
    /// The signature or the pending request; <c>policy.algorithm</c> if the key doesn't sign that way, <c>key.unknown</c> if it was
    /// deleted, <c>call.denied</c> or <c>policy.rules</c> if the caller may not.
    /// </returns>
    Task<Outcome<SignResult>> SignAsync(SignInput input, Authorisation authorisation, CancellationToken cancellationToken);

    /// <summary>
    /// Signs if a pending request has its approvals by now. It can be called again, from any process, with the same result.
    /// </summary>
    /// <param name="request">The bytes of <see cref="SignResult.AwaitingApproval.Request"/>.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    /// <returns>The signature, or the request while it is pending; <c>request.expired</c> when it is too late.</returns>
    Task<Outcome<SignResult>> ResumeAsync(ReadOnlyMemory<byte> request, CancellationToken cancellationToken);

    /// <summary>Encrypts with a symmetric key: AES-256-GCM here, under a fresh data key that the key wraps.</summary>
    /// <param name="plaintext">Stays the caller's.</param>
    /// <param name="associatedData">Authenticated, and not part of the result: decrypting needs the same bytes.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    /// <returns>
    /// The ciphertext; <c>input.unsupported</c> for a key that isn't symmetric, <c>call.denied</c> if the caller may not.
    /// </returns>
    Task<Outcome<byte[]>> EncryptAsync(SecretBytes plaintext, ReadOnlyMemory<byte> associatedData, CancellationToken cancellationToken);

    /// <summary>Decrypts what <see cref="EncryptAsync"/> wrote or, with an RSA key, OAEP with SHA-256 and no label.</summary>
    /// <param name="ciphertext">The ciphertext.</param>
    /// <param name="associatedData">What it was encrypted with; empty for RSA.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    /// <returns>
    /// The plaintext, which the caller disposes of; <c>input.malformed</c> if either input was changed or is another key's.
    /// </returns>
    Task<Outcome<SecretBytes>> DecryptAsync(
        ReadOnlyMemory<byte> ciphertext,
        ReadOnlyMemory<byte> associatedData,
        CancellationToken cancellationToken
    );

    /// <summary>
    /// Decrypts PKCS#1 v1.5 with an RSA key, for software that has no OAEP. The caller must be permitted to decrypt and to sign.
    /// </summary>
    /// <param name="ciphertext">As many bytes as the modulus has.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    /// <returns>The plaintext, which the caller disposes of. A wrong ciphertext gives bytes that look random, and no refusal.</returns>
    Task<Outcome<SecretBytes>> DecryptPkcs1Async(ReadOnlyMemory<byte> ciphertext, CancellationToken cancellationToken) =>
        Task.FromResult<Outcome<SecretBytes>>(KeyHandle.NoRsaKey(Description));
}
