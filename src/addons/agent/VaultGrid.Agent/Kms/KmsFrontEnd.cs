using System.Collections.Frozen;
using System.Net;
using System.Security.Cryptography;
using Microsoft.AspNetCore.Http;

namespace VaultGrid.Agent.Kms;

/// <summary>
/// The API of AWS KMS over the agent's keys (docs/more/agent.md): authenticates a request, and hands it to its operation.
/// </summary>
public sealed class KmsFrontEnd
{
    // The longest blob in base64, and a generous encryption context.
    private const int BodyLimit = 64 * 1024;
    private const string TargetPrefix = "TrentService.";

    private readonly SignatureV4 _signatures;
    private readonly FrozenDictionary<string, Operation> _operations;

    private KmsFrontEnd(AgentCore core, AccessKeys accessKeys)
    {
        var keys = new KmsKeys(core.Keys);
        var catalogue = new CatalogueOperations(keys);
        var signing = new SigningOperations(core, keys);
        var encryption = new EncryptionOperations(core, keys);
        _signatures = new SignatureV4(accessKeys, core.Time);
        _operations = new Dictionary<string, Operation>
        {
            ["DescribeKey"] = catalogue.DescribeKeyAsync,
            ["GetPublicKey"] = catalogue.GetPublicKeyAsync,
            ["ListKeys"] = catalogue.ListKeysAsync,
            ["ListAliases"] = catalogue.ListAliasesAsync,
            ["Sign"] = signing.SignAsync,
            ["Verify"] = signing.VerifyAsync,
            ["Encrypt"] = encryption.EncryptAsync,
            ["Decrypt"] = encryption.DecryptAsync,
            ["GenerateRandom"] = (request, _, _) => Task.FromResult(EncryptionOperations.GenerateRandom(request)),
            ["GenerateDataKey"] = (request, caller, token) => encryption.GenerateDataKeyAsync(request, caller, withPlaintext: true, token),
            ["GenerateDataKeyWithoutPlaintext"] = (request, caller, token) =>
                encryption.GenerateDataKeyAsync(request, caller, withPlaintext: false, token),
        }.ToFrozenDictionary(operation => TargetPrefix + operation.Key, operation => operation.Value);
    }

    private delegate Task<KmsResult<KmsResponse>> Operation(KmsRequest request, KmsCaller caller, CancellationToken cancellationToken);

    /// <summary>The front end for <see cref="AgentHost.ServeHttp"/>. The access keys stay the caller's to dispose of.</summary>
    public static HttpFrontEnd Create(AgentCore core, AccessKeys accessKeys, IPEndPoint address)
    {
        ArgumentNullException.ThrowIfNull(core);
        return new HttpFrontEnd("kms", address, new KmsFrontEnd(core, accessKeys).AnswerAsync)
        {
            BodyLimit = BodyLimit,
            Wait = core.Waits.Patience,
            ChecksCredentials = true,
        };
    }

    private async Task AnswerAsync(HttpContext http, ReadOnlyMemory<byte> body)
    {
        http.Response.Headers["x-amzn-RequestId"] = new Guid(RandomNumberGenerator.GetBytes(16)).ToString();
        if (!(await RunAsync(http, body)).Is(out var response, out var error))
        {
            KmsResponse.Write(http.Response, error);
            return;
        }

        using (response)
            response.WriteTo(http.Response);
    }

    private async Task<KmsResult<KmsResponse>> RunAsync(HttpContext http, ReadOnlyMemory<byte> body)
    {
        if (http.Request.Path != "/" || http.Request.QueryString.HasValue)
            return new KmsError("UnknownOperationException", "the endpoint's URL has no path and no query", StatusCodes.Status404NotFound);
        if (!_signatures.Authenticate(http.Request, body.Span).Is(out var caller, out var error))
            return error;
        if (!_operations.TryGetValue(http.Request.Headers["X-Amz-Target"].ToString(), out var operation))
        {
            var names = string.Join(", ", _operations.Keys.Select(target => target[TargetPrefix.Length..]).Order(StringComparer.Ordinal));
            return new KmsError("UnknownOperationException", $"the agent has only {names}: manage keys with 'vaultgrid key'");
        }

        if (!KmsRequest.FromJson(body.Span).Is(out var request, out error))
            return error;
        using (request)
            return await operation(request, caller, http.RequestAborted);
    }
}
