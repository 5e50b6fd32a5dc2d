using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json.Nodes;
using Amazon.KeyManagementService;
using Amazon.Runtime;
using Google.Protobuf;
using Grpc.Net.Client;
using Proto = VaultGrid.Rpc.V1;

namespace VaultGrid.Benchmarks;

/// <summary>A signature of 32 fresh bytes through each front end on the network, by the client that its users would take.</summary>
internal sealed class FrontEndClients : IDisposable
{
    private readonly AgentSite _site;
    private readonly CancellationToken _cancellation;
    private readonly HttpClient _http;
    private readonly AmazonKeyManagementServiceClient _kms;
    private readonly GrpcChannel _channel;
    private readonly Lazy<Task<JsonNode>> _accounts;

    public FrontEndClients(AgentSite site, CancellationToken cancellationToken)
    {
        (_site, _cancellation) = (site, cancellationToken);
        _http = new() { BaseAddress = site.Address("ethereum"), DefaultRequestHeaders = { Authorization = new("Bearer", site.Secret) } };
        _accounts = new(() => CallAsync("eth_accounts"));

        // An AWS client otherwise reads the user's files, and looks for the metadata service of EC2.
        Environment.SetEnvironmentVariable("AWS_EC2_METADATA_DISABLED", "true");
        Environment.SetEnvironmentVariable("AWS_CONFIG_FILE", "/dev/null");
        Environment.SetEnvironmentVariable("AWS_SHARED_CREDENTIALS_FILE", "/dev/null");
        Environment.SetEnvironmentVariable("AWS_PROFILE", null);
        var kms = new AmazonKeyManagementServiceConfig
        {
            ServiceURL = site.Address("kms").ToString(),
            AuthenticationRegion = "us-east-1",
            DefaultConfigurationMode = DefaultConfigurationMode.Standard,
        };
        _kms = new(new BasicAWSCredentials(AgentSite.AccessKey, site.Secret), kms);

        var handler = new SocketsHttpHandler();
        handler.SslOptions.ClientCertificateContext = site.Identity.Context;
        handler.SslOptions.CertificateChainPolicy = new()
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
            DisableCertificateDownloads = true,
            CustomTrustStore = { X509CertificateLoader.LoadCertificate(site.Grid.Ceremony.Trusted().Root.Der.Span) },
        };
        _channel = GrpcChannel.ForAddress(site.Grid.Address, new() { HttpHandler = handler, DisposeHttpClient = true });
    }

    public Task SignByKmsAsync() =>
        _kms.SignAsync(
            new()
            {
                KeyId = $"alias/{AgentSite.Digests}",
                Message = new MemoryStream(Fresh()),
                MessageType = MessageType.DIGEST,
                SigningAlgorithm = SigningAlgorithmSpec.ECDSA_SHA_256,
            },
            _cancellation
        );

    public async Task SignByJsonRpcAsync() => await CallAsync("personal_sign", Hex.Encode(Fresh()), (string)(await _accounts.Value)[0]!);

    public async Task SignByGrpcAsync()
    {
        var message = Fresh();
        var subject = new SigningSubject.Document(Model.SigningAlgorithm.EthereumMessage, Hash256.Sha256(message));
        var call = OwnCall.ToSign(
            _site.Identity,
            _site.MessagesKey,
            [.. _site.Grid.Clusters],
            new(subject, DerivationPath.Master),
            message,
            TimeProvider.System.GetUtcNow()
        );
        var asked = new Proto.ApprovedSubmission
        {
            Request = ByteString.CopyFrom(call.Request.Span),
            Document = ByteString.CopyFrom(message),
        };
        var status = await new Proto.Bridge.BridgeClient(_channel).ExecuteApprovedAsync(asked, cancellationToken: _cancellation);
        if (status.Signature is null)
            throw new BenchmarkException($"a call over gRPC ended as '{status.State}'");
    }

    public void Dispose()
    {
        _http.Dispose();
        _kms.Dispose();
        _channel.Dispose();
    }

    private static byte[] Fresh() => RandomNumberGenerator.GetBytes(Hash256.Length);

    private async Task<JsonNode> CallAsync(string method, params string[] arguments)
    {
        using var response = await _http.PostAsJsonAsync(
            "",
            new
            {
                jsonrpc = "2.0",
                id = 1,
                method,
                @params = arguments,
            },
            _cancellation
        );
        var answer = await response.Content.ReadFromJsonAsync<JsonNode>(_cancellation);
        return answer?["result"] ?? throw new BenchmarkException($"{method} was refused: {answer}");
    }
}
