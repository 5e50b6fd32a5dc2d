using System.Globalization;

namespace VaultGrid.Agent.Kms;

/// <summary><c>Sign</c> and <c>Verify</c>.</summary>
internal sealed class SigningOperations(AgentCore core, KmsKeys keys)
{
    public async Task<KmsResult<KmsResponse>> SignAsync(KmsRequest request, KmsCaller caller, CancellationToken cancellationToken)
    {
        if (!(await SubjectOfAsync(request, caller, cancellationToken)).Is(out var subject, out var error))
            return error;
        var (key, algorithm, digest) = subject;
        var input = algorithm.InputOf(digest) with { Path = key.Key.Path };
        var outcome = await core.SignAsync(key.Key, input, $"KMS Sign by access key {caller.AccessKey}", cancellationToken);
        if (!outcome.Is(out var result, out var refusal))
            return refusal;
        if (result is SignResult.AwaitingApproval pending)
            return KmsError.AccessDenied(Describe(pending));

        var signature = KmsSignatures.Encode(key.Type, ((SignResult.Signed)result).Parts[0].Signature);
        return new KmsResponse(json =>
        {
            json.WriteString("KeyId", key.Arn);
            json.WriteBase64String("Signature", signature.Span);
            json.WriteString("SigningAlgorithm", algorithm.Name);
        });
    }

    public async Task<KmsResult<KmsResponse>> VerifyAsync(KmsRequest request, KmsCaller caller, CancellationToken cancellationToken)
    {
        if (request.Signature is null)
            return KmsError.Validation("Signature is required");
        if (!(await SubjectOfAsync(request, caller, cancellationToken)).Is(out var subject, out var error))
            return error;
        var (key, algorithm, digest) = subject;
        if (!KmsSignatures.Verify(key.Key, algorithm, digest, request.Signature))
            return new KmsError("KMSInvalidSignatureException", $"the signature is not one of '{key.Key.Name}' over this message");
        return new KmsResponse(json =>
        {
            json.WriteString("KeyId", key.Arn);
            json.WriteBoolean("SignatureValid", true);
            json.WriteString("SigningAlgorithm", algorithm.Name);
        });
    }

    private static string Describe(SignResult.AwaitingApproval pending) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"request {pending.Id} awaits approval ({pending.Reason?.Detail ?? $"{pending.Approvals} so far"}): "
                + $"repeat this call once it is approved, before {pending.Expires:u}"
        );

    private async Task<KmsResult<Subject>> SubjectOfAsync(KmsRequest request, KmsCaller caller, CancellationToken cancellationToken)
    {
        if (request.Message is null || request.SigningAlgorithm is null)
            return KmsError.Validation("Message and SigningAlgorithm are required");
        if (!(await keys.FindAsync(request.KeyId, caller, cancellationToken)).Is(out var key, out var error))
            return error;
        if (key.SigningAlgorithms.FirstOrDefault(each => each.Name == request.SigningAlgorithm) is not { } algorithm)
        {
            var names = string.Join(", ", key.SigningAlgorithms.Select(each => each.Name));
            return KmsError.InvalidKeyUsage($"'{key.Key.Name}' {(names.Length == 0 ? "doesn't sign" : $"signs only with {names}")}");
        }

        if (!algorithm.DigestOf(request.Message, request.MessageType).Is(out var digest, out error))
            return error;
        return request.DryRun ? KmsError.DryRun : new Subject(key, algorithm, digest);
    }

    private sealed record Subject(KmsKey Key, KmsAlgorithm Algorithm, byte[] Digest);
}
