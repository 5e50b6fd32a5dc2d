using System.Security.Cryptography;
using VaultGrid.Pkcs11;

namespace VaultGrid.Agent.Pkcs11;

/// <summary>
/// Carries out the module's requests. It checks handle and mechanism again: any program of the user can write to the socket.
/// </summary>
internal sealed class TokenOperations(AgentCore core)
{
    private const string Purpose = "asked for through PKCS#11";

    private readonly Lock _lock = new();
    private TokenContents? _contents;

    public async Task<Answer> RunAsync(RequestHeader request, ReadOnlyMemory<byte> body, CancellationToken cancellationToken)
    {
        if (!(await core.Keys.ListAsync(cancellationToken)).Is(out var keys, out _))
            return ReturnValue.DeviceError;

        var contents = ContentsOf(keys);
        var data = body[..request.DataLength];
        if (request.Kind == RequestKind.ListObjects)
            return new Answer(ReturnValue.Ok, data.Span.SequenceEqual(contents.Revision) ? default : contents.List);

        var half = request.Kind is RequestKind.Sign or RequestKind.Decrypt ? ObjectClass.PrivateKey : ObjectClass.PublicKey;
        if (contents.Find(request.Key, half) is not { } key)
            return ReturnValue.KeyHandleInvalid;
        var isCipher = request.Kind is RequestKind.Encrypt or RequestKind.Decrypt;
        var serves = request.Mechanism == MechanismType.RsaPkcs || isCipher == (request.Mechanism == MechanismType.RsaPkcsOaep);
        if (!key.Mechanisms.Contains(request.Mechanism) || !serves)
            return ReturnValue.MechanismInvalid;

        if (isCipher)
            return request.Kind == RequestKind.Encrypt
                ? Encrypt(key, request.Mechanism, data.Span)
                : await DecryptAsync(key, request.Mechanism, data, cancellationToken);
        if (SignatureForms.InputOf(request.Mechanism, data.Span) is not { } input)
            return ReturnValue.DataLenRange;
        if (request.Kind == RequestKind.Sign)
            return await SignAsync(key, request.Mechanism, input, cancellationToken);
        return SignatureForms.Verify(key, request.Mechanism, input, body.Span[request.DataLength..])
            ? ReturnValue.Ok
            : ReturnValue.SignatureInvalid;
    }

    private static Answer Encrypt(TokenKey key, MechanismType mechanism, ReadOnlySpan<byte> plaintext)
    {
        using var rsa = SignatureForms.RsaOf(key);
        var padding = mechanism == MechanismType.RsaPkcsOaep ? RSAEncryptionPadding.OaepSHA256 : RSAEncryptionPadding.Pkcs1;
        return plaintext.Length > (rsa.KeySize / 8) - mechanism.PaddingLength()
            ? ReturnValue.DataLenRange
            : new Answer(ReturnValue.Ok, rsa.Encrypt(plaintext, padding));
    }

    private TokenContents ContentsOf(KeyList keys)
    {
        lock (_lock)
        {
            if (!ReferenceEquals(_contents?.Keys, keys.All))
                _contents = new TokenContents(keys.All, core.Waits.Patience);
            return _contents;
        }
    }

    private async Task<Answer> SignAsync(TokenKey key, MechanismType mechanism, byte[] data, CancellationToken cancellationToken)
    {
        var type = key.Source.Description.Type;
        var input = new SignInput(TokenKey.AlgorithmOf(type, mechanism)!, data) { Path = key.Source.Path };
        if (!(await core.SignAsync(key.Source, input, Purpose, cancellationToken)).Is(out var result, out var refusal))
            return Refuse(key, refusal, ReturnValue.DataInvalid);
        return result is SignResult.Signed signed
            ? new Answer(ReturnValue.Ok, SignatureForms.OutputOf(type, signed.Parts[0].Signature))
            : ReturnValue.FunctionRejected;
    }

    private async Task<Answer> DecryptAsync(
        TokenKey key,
        MechanismType mechanism,
        ReadOnlyMemory<byte> ciphertext,
        CancellationToken cancellationToken
    )
    {
        var opened = await (
            mechanism == MechanismType.RsaPkcsOaep
                ? core.DecryptAsync(key.Source, ciphertext, cancellationToken)
                : key.Source.Handle.DecryptPkcs1Async(ciphertext, cancellationToken)
        );
        return opened.Is(out var plaintext, out var refusal)
            ? new Answer(ReturnValue.Ok, Plaintext: plaintext)
            : Refuse(key, refusal, ReturnValue.EncryptedDataInvalid);
    }

    // A return value has no room for the reason, so that goes to the log.
    private ReturnValue Refuse(TokenKey key, Refusal refusal, ReturnValue badInput)
    {
        core.Log($"pkcs11: {key.Source.Name}: {refusal}");
        return refusal.Code switch
        {
            RefusalCode.InputMalformed or RefusalCode.InputUnsupported => badInput,
            RefusalCode.RequestRejected or RefusalCode.ScreeningRefused => ReturnValue.FunctionRejected,
            RefusalCode.InputTooLarge => ReturnValue.DataLenRange,
            RefusalCode.GridOverloaded or RefusalCode.CallerRate => ReturnValue.DeviceError,
            var code when code.Cause() == RefusalCause.NodeUnavailable => ReturnValue.DeviceError,
            _ => ReturnValue.FunctionFailed,
        };
    }
}
