using System.Security.Cryptography;

namespace VaultGrid.Agent.Kms;

/// <summary><c>Encrypt</c>, <c>Decrypt</c> and data keys. Plaintexts stay in this process: the grid only sees sealed keys.</summary>
internal sealed class EncryptionOperations(AgentCore core, KmsKeys keys)
{
    /// <summary>Random bytes of this machine, so that no part of the grid sees or chooses them.</summary>
    public static KmsResult<KmsResponse> GenerateRandom(KmsRequest request) =>
        request.NumberOfBytes is { } length
            ? new KmsResponse(_ => { }) { Plaintext = SecretBytes.Random(length) }
            : KmsError.Validation("NumberOfBytes is required");

    public async Task<KmsResult<KmsResponse>> EncryptAsync(KmsRequest request, KmsCaller caller, CancellationToken cancellationToken)
    {
        if (request.Plaintext is null)
            return KmsError.Validation("Plaintext is required");
        if (!(await keys.FindAsync(request.KeyId, caller, cancellationToken)).Is(out var key, out var error))
            return error;
        if (Check(key, request, request.EncryptionAlgorithm) is { } unfit)
            return unfit;
        var encrypted =
            key.Type == KeyType.Symmetric
                ? await SealAsync(key, request.Plaintext, request, cancellationToken)
                : EncryptToRsa(key, request.Plaintext);
        if (!encrypted.Is(out var blob, out error))
            return error;
        return new KmsResponse(json =>
        {
            json.WriteBase64String("CiphertextBlob", blob);
            json.WriteString("KeyId", key.Arn);
            json.WriteString("EncryptionAlgorithm", key.EncryptionAlgorithm);
        });
    }

    public async Task<KmsResult<KmsResponse>> DecryptAsync(KmsRequest request, KmsCaller caller, CancellationToken cancellationToken)
    {
        if (request.CiphertextBlob is null)
            return KmsError.Validation("CiphertextBlob is required");
        var blob = KmsBlob.FromBytes(request.CiphertextBlob);
        if (!(await KeyOfAsync(blob, request, caller, cancellationToken)).Is(out var key, out var error))
            return error;
        if (Check(key, request, request.EncryptionAlgorithm) is { } unfit)
            return unfit;

        var opened = await (
            blob is null
                ? core.DecryptAsync(key.Key, request.CiphertextBlob, cancellationToken)
                : key.Key.Handle.DecryptAsync(
                    blob.Ciphertext,
                    KmsBlob.AssociatedData(blob.Key, request.EncryptionContext),
                    cancellationToken
                )
        );
        if (!opened.Is(out var plaintext, out var refusal))
            return ErrorOfDecrypting(refusal);
        return new KmsResponse(json =>
        {
            json.WriteString("KeyId", key.Arn);
            json.WriteString("EncryptionAlgorithm", key.EncryptionAlgorithm);
        })
        {
            Plaintext = plaintext,
        };
    }

    /// <summary>Draws the data key here, so that no part of the grid can choose it.</summary>
    public async Task<KmsResult<KmsResponse>> GenerateDataKeyAsync(
        KmsRequest request,
        KmsCaller caller,
        bool withPlaintext,
        CancellationToken cancellationToken
    )
    {
        var length = (request.KeySpec, request.NumberOfBytes) switch
        {
            ("AES_256", null) => 32,
            ("AES_128", null) => 16,
            (null, { } bytes) => bytes,
            _ => 0,
        };
        if (length == 0)
            return KmsError.Validation("give either KeySpec (AES_256 or AES_128) or NumberOfBytes");
        if (!(await keys.FindAsync(request.KeyId, caller, cancellationToken)).Is(out var key, out var error))
            return error;
        if (Check(key, request, KmsKey.Symmetric) is { } unfit)
            return unfit;

        using var dataKey = SecretBytes.Random(length);
        if (!(await SealAsync(key, dataKey, request, cancellationToken)).Is(out var blob, out error))
            return error;
        return new KmsResponse(json =>
        {
            json.WriteBase64String("CiphertextBlob", blob);
            json.WriteString("KeyId", key.Arn);
        })
        {
            Plaintext = withPlaintext ? dataKey.Clone() : null,
        };
    }

    private static KmsError ErrorOfDecrypting(Refusal refusal) =>
        refusal.Code switch
        {
            RefusalCode.InputMalformed => KmsError.InvalidCiphertext(
                "the blob doesn't open: it was changed, or made with another EncryptionContext or key"
            ),

            // The blob names a master key that the Domain has dropped, or never had.
            RefusalCode.DomainUse => KmsError.InvalidCiphertext($"the blob doesn't open: {refusal.Detail}"),
            _ => KmsError.Of(refusal),
        };

    private static KmsError? Check(KmsKey key, KmsRequest request, string? algorithm)
    {
        if (key.EncryptionAlgorithm is null)
            return KmsError.InvalidKeyUsage($"'{key.Key.Name}' doesn't encrypt");
        if (key.EncryptionAlgorithm != (algorithm ?? KmsKey.Symmetric))
            return KmsError.InvalidKeyUsage($"'{key.Key.Name}' encrypts only with {key.EncryptionAlgorithm}");
        if (key.Type != KeyType.Symmetric && request.EncryptionContext.Count > 0)
            return KmsError.Validation($"{key.EncryptionAlgorithm} can't authenticate an EncryptionContext: leave it out");
        return request.DryRun ? KmsError.DryRun : null;
    }

    private static async Task<KmsResult<byte[]>> SealAsync(
        KmsKey key,
        SecretBytes plaintext,
        KmsRequest request,
        CancellationToken cancellationToken
    )
    {
        var associatedData = KmsBlob.AssociatedData(key.Key.Id, request.EncryptionContext);
        var encrypted = await key.Key.Handle.EncryptAsync(plaintext, associatedData, cancellationToken);
        return encrypted.Is(out var ciphertext, out var refusal) ? new KmsBlob(key.Key.Id, ciphertext).ToBytes() : refusal;
    }

    // As with AWS, the blob is the bare ciphertext, which anybody with the public key can make too.
    private static KmsResult<byte[]> EncryptToRsa(KmsKey key, SecretBytes plaintext)
    {
        using var rsa = RSA.Create();
        rsa.ImportSubjectPublicKeyInfo(key.Key.SubjectPublicKeyInfo.Span, out _);
        var limit = (rsa.KeySize / 8) - (2 * SHA256.HashSizeInBytes) - 2;
        if (plaintext.Length > limit)
            return KmsError.Validation($"Plaintext for {key.Spec} must be 1 to {limit} bytes, not {plaintext.Length}");
        Span<byte> bytes = stackalloc byte[plaintext.Length];
        try
        {
            plaintext.CopyTo(bytes);
            return rsa.Encrypt(bytes, RSAEncryptionPadding.OaepSHA256);
        }
        finally
        {
            CryptographicOperations.ZeroMemory(bytes);
        }
    }

    private async Task<KmsResult<KmsKey>> KeyOfAsync(
        KmsBlob? blob,
        KmsRequest request,
        KmsCaller caller,
        CancellationToken cancellationToken
    )
    {
        if (request.KeyId is null)
        {
            return blob is null
                ? KmsError.InvalidCiphertext("not a blob of a VaultGrid agent; for an RSA key give KeyId and EncryptionAlgorithm")
                : await keys.FindAsync(blob.Key, caller.Arn, cancellationToken);
        }

        if (!(await keys.FindAsync(request.KeyId, caller, cancellationToken)).Is(out var key, out var error))
            return error;
        if (blob is null)
            return key.Type == KeyType.Symmetric ? KmsError.InvalidCiphertext("not a blob of a VaultGrid agent: wrong magic bytes") : key;
        return blob.Key == key.Key.Id
            ? key
            : new KmsError("IncorrectKeyException", $"the blob was made with the key {blob.Key}, not with '{key.Key.Name}'");
    }
}
