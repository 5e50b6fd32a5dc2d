using System.Globalization;
using System.Net;
using System.Net.Http.Headers;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json;
using VaultGrid.Chain;
using VaultGrid.Client;
using VaultGrid.Client.Json;
using VaultGrid.Grains;

namespace VaultGrid.Silo.Webhooks;

/// <summary>What came of posting an event.</summary>
/// <param name="Status">The receiver's HTTP status, if it answered.</param>
/// <param name="Problem">Why the event did not arrive. It never quotes the receiver, nor an address.</param>
/// <param name="RetryAfter">The pause that the receiver asked for.</param>
internal sealed record PostResult(int? Status, string? Problem, TimeSpan? RetryAfter = null);

/// <summary>
/// Posts signed events. Callers choose the URLs, so it connects only to addresses that it has checked, and follows nothing that could lead
/// elsewhere: no redirect, no proxy, no URL in a certificate.
/// </summary>
internal sealed class WebhookSender : IDisposable
{
    private const int HeaderKilobytes = 16;
    private const string Unresolved = "the host's name can't be resolved";
    private const string Unlisted = $"the host has an address that is neither public nor in {WebhookOptions.Section}:PrivateNetworks";

    private static readonly TimeSpan MaxLookup = TimeSpan.FromSeconds(2);

    private readonly WebhookOptions _options;
    private readonly IWebhookNetwork _network;
    private readonly TimeProvider _time;
    private readonly IPNetwork[] _listed;
    private readonly Lazy<HttpMessageInvoker> _http;

    public WebhookSender(WebhookOptions options, IWebhookNetwork network, TimeProvider time)
    {
        (_options, _network, _time) = (options, network, time);
        _listed = [.. options.PrivateNetworks.Select(IPNetwork.Parse)];
        var trust = TrustOf(options);
        _http = new(() => new HttpMessageInvoker(Handler(trust)));
    }

    /// <summary>Why nothing would be posted to the host. It connects to nobody, and a slow name server is no finding.</summary>
    public async Task<string?> CheckAddressAsync(Webhook webhook, CancellationToken cancellationToken)
    {
        try
        {
            var addresses = await ResolveAsync(new Uri(webhook.Url).IdnHost, cancellationToken)
                .WaitAsync(MaxLookup, _time, cancellationToken);
            return addresses.All(IsAllowed) ? null : Unlisted;
        }
        catch (Exception fault) when (fault is SocketException or ArgumentException or UriFormatException)
        {
            return Unresolved;
        }
        catch (TimeoutException)
        {
            return null;
        }
    }

    public Task<PostResult> PostAsync(Webhook webhook, GridEvent news, CancellationToken cancellationToken) =>
        PostAsync(webhook, news, _options.Timeout, cancellationToken);

    public async Task<PostResult> PostAsync(Webhook webhook, GridEvent news, TimeSpan maxWait, CancellationToken cancellationToken)
    {
        var timeout = maxWait < _options.Timeout ? maxWait : _options.Timeout;
        using var request = RequestFor(webhook, news);
        using var limit = new CancellationTokenSource(timeout, _time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(limit.Token, cancellationToken);
        try
        {
            using var response = await _http.Value.SendAsync(request, either.Token);
            return ResultOf(response);
        }
        catch (HttpRequestException failure)
        {
            return new PostResult(null, ProblemOf(failure));
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return new PostResult(null, $"no answer within {timeout.TotalSeconds:0.###} seconds");
        }
    }

    public void Dispose()
    {
        if (_http.IsValueCreated)
            _http.Value.Dispose();
    }

    private static X509ChainPolicy TrustOf(WebhookOptions options)
    {
        var policy = new X509ChainPolicy { DisableCertificateDownloads = true, RevocationMode = X509RevocationMode.NoCheck };
        if (options.Authorities is not { } file)
            return policy;
        policy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        policy.CustomTrustStore.ImportFromPemFile(file);
        return policy;
    }

    private static string ProblemOf(HttpRequestException failure) =>
        failure switch
        {
            { InnerException: UnauthorizedAccessException refused } => refused.Message,
            { HttpRequestError: HttpRequestError.NameResolutionError } => Unresolved,
            { HttpRequestError: HttpRequestError.ConnectionError } => "no connection to the host",
            { HttpRequestError: HttpRequestError.SecureConnectionError } =>
                $"no TLS connection: the host needs a certificate for its name, of a CA that the silos trust ({WebhookOptions.Section}:Authorities)",
            _ => "the connection ended without a valid HTTP answer",
        };

    private SocketsHttpHandler Handler(X509ChainPolicy trust) =>
        new()
        {
            ConnectCallback = ConnectAsync,
            SslOptions = { CertificateChainPolicy = trust },
            AllowAutoRedirect = false,
            UseProxy = false,
            UseCookies = false,
            ActivityHeadersPropagator = null,
            ConnectTimeout = _options.Timeout,
            PooledConnectionLifetime = TimeSpan.FromMinutes(2),
            MaxResponseHeadersLength = HeaderKilobytes,
        };

    private async ValueTask<Stream> ConnectAsync(SocketsHttpConnectionContext context, CancellationToken cancellationToken)
    {
        var addresses = await ResolveAsync(context.DnsEndPoint.Host, cancellationToken);
        if (!addresses.All(IsAllowed))
            throw new UnauthorizedAccessException(Unlisted);
        return await _network.ConnectAsync(addresses, context.DnsEndPoint.Port, cancellationToken);
    }

    private async Task<IPAddress[]> ResolveAsync(string host, CancellationToken cancellationToken) =>
        IPAddress.TryParse(host, out var literal) ? [literal] : await _network.ResolveAsync(host, cancellationToken);

    private bool IsAllowed(IPAddress address) => PublicAddresses.Contains(address) || _listed.Any(network => network.Contains(address));

    private HttpRequestMessage RequestFor(Webhook webhook, GridEvent news)
    {
        var (now, body) = (_time.GetUtcNow(), JsonSerializer.SerializeToUtf8Bytes(news, VaultGridJson.Answers.GridEvent));
        var timestamp = now.ToUnixTimeSeconds();
        var signatures = webhook
            .Keys.Where(key => key.Until is null || key.Until > now)
            .Select(key => WebhookSignatures.Sign(key.Bytes.Span, news.Id, timestamp, body));
        return new HttpRequestMessage(HttpMethod.Post, new Uri(webhook.Url))
        {
            Headers =
            {
                { "user-agent", "VaultGrid" },
                { WebhookSignatures.IdHeader, news.Id },
                { WebhookSignatures.TimestampHeader, timestamp.ToString(CultureInfo.InvariantCulture) },
                { WebhookSignatures.SignatureHeader, string.Join(' ', signatures) },
            },
            Content = new ByteArrayContent(body) { Headers = { ContentType = new MediaTypeHeaderValue("application/json") } },
        };
    }

    private PostResult ResultOf(HttpResponseMessage response)
    {
        var (status, asked) = ((int)response.StatusCode, response.Headers.RetryAfter);
        var problem = (status / 100) switch
        {
            2 => null,
            3 => "the receiver redirects, which is not followed",
            _ => $"the receiver answered {status}",
        };
        return new PostResult(status, problem, asked?.Delta ?? asked?.Date - _time.GetUtcNow());
    }
}
