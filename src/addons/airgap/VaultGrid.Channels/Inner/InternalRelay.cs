using System.Net;
using System.Net.Http.Headers;
using System.Text.Json;
using VaultGrid.Client.Json;

namespace VaultGrid.Channels;

/// <summary>Sends a channel's verified requests to the internal relay, over mutual TLS.</summary>
internal sealed class InternalRelay(ChannelServerOptions options, TlsIdentity identity, KnownAuthorities authorities, TimeProvider time)
    : IDisposable
{
    private readonly HttpMessageInvoker _http = Connect(options, identity, authorities, time, OverdueLists.Refused);
    private readonly HttpMessageInvoker _overdueTolerant = Connect(options, identity, authorities, time, OverdueLists.Tolerated);

    public void Dispose()
    {
        _http.Dispose();
        _overdueTolerant.Dispose();
    }

    // Refused where the grid can't answer now, or the internal relay wasn't reached: the message is tried again, and nobody is told a
    // failure that may pass.
    public async Task<Outcome<ChannelAnswer>> CarryAsync(ChannelRequest request, CancellationToken cancellationToken)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        limit.CancelAfter(options.Timeout);
        using var call = new HttpRequestMessage(new HttpMethod(request.Method), new Uri(options.Address, request.Route))
        {
            Version = new Version(2, 0),
        };
        if (request.Caller.Length > 0)
        {
            call.Headers.Add(GridHeaders.Caller, request.Caller);
            call.Headers.Add(GridHeaders.Hops, request.Hops.ToString(System.Globalization.CultureInfo.InvariantCulture));
        }

        if (!request.Body.IsEmpty)
            call.Content = new ByteArrayContent(request.Body.ToArray())
            {
                Headers = { ContentType = new MediaTypeHeaderValue("application/json") },
            };
        try
        {
            var way = request.Overdue == OverdueLists.Tolerated ? _overdueTolerant : _http;
            using var response = await way.SendAsync(call, limit.Token).ConfigureAwait(false);
            await response.Content.LoadIntoBufferAsync(ChannelAnswer.BodyLimit, limit.Token).ConfigureAwait(false);
            var body = await response.Content.ReadAsByteArrayAsync(limit.Token).ConfigureAwait(false);
            if (MayPass(response.StatusCode))
                return Passing(Why(body) ?? $"the internal relay answered {(int)response.StatusCode}");
            if (request.Overdue == OverdueLists.Tolerated && response.IsSuccessStatusCode)
                Learn(request.Body.IsEmpty ? body : request.Body.Span);
            return new ChannelAnswer
            {
                Request = Hash256.Sha256(request.ToBytes()),
                Subject = request.Subject,
                From = identity.Certificate.Identity.Uri,
                To = request.From,
                Made = time.GetUtcNow(),
                Status = (uint)response.StatusCode,
                MediaType = response.Content.Headers.ContentType?.ToString() ?? "",
                Body = body,
            };
        }
        catch (Exception failure)
            when (failure is HttpRequestException || (failure is OperationCanceledException && !cancellationToken.IsCancellationRequested))
        {
            return Passing("the internal relay did not answer");
        }
    }

    // Too busy, away for now, or not content with this relay's own certificate: all that is mended on this side, and the sender can do
    // nothing about it.
    private static bool MayPass(HttpStatusCode status) =>
        status
            is HttpStatusCode.ServiceUnavailable
                or HttpStatusCode.TooManyRequests
                or HttpStatusCode.RequestTimeout
                or HttpStatusCode.Unauthorized;

    public static Refusal Passing(string why) => new(RefusalCode.GridUnavailable, $"{why}; the message stays and is tried again");

    // Lists that pass by are news for this side too: else it would go on refusing its peers under the old ones.
    private void Learn(ReadOnlySpan<byte> json)
    {
        try
        {
            if (
                JsonSerializer.Deserialize(json, VaultGridJson.Answers.AuthorityFile) is { } file
                && AuthorityBundle.ParsePem(file.Pem).Is(out var bundle, out _)
            )
                _ = authorities.Take(bundle, time.GetUtcNow());
        }
        catch (JsonException)
        {
            // Whoever asked gets it as it is.
        }
    }

    private static string? Why(byte[] problem)
    {
        try
        {
            return JsonSerializer.Deserialize(problem, VaultGridJson.Answers.ProblemDetails) is { } details
                ? $"{details.Code}: {details.Detail}"
                : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private static HttpMessageInvoker Connect(
        ChannelServerOptions options,
        TlsIdentity identity,
        KnownAuthorities authorities,
        TimeProvider time,
        OverdueLists overdue
    )
    {
        var reach = new VaultGridClientOptions { Address = options.Address, Timeout = options.Timeout };
        return new HttpMessageInvoker(VaultGridClient.Handler(reach, identity, authorities, time, overdue), disposeHandler: true);
    }
}
