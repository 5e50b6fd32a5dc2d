using System.Buffers;
using System.IO.Pipelines;
using System.Net.Http.Headers;
using System.Text.Json.Serialization.Metadata;

namespace VaultGrid.Relay;

/// <summary>Reads a body: whole, within size and time, and JSON strictly.</summary>
internal static class BodyReader
{
    public static async Task<Outcome<T>> ReadAsync<T>(HttpContext http, JsonTypeInfo<T> type)
        where T : notnull
    {
        var limits = http.RequestServices.GetRequiredService<RelayLimits>();
        if (!IsJson(http.Request))
            return new Refusal(RefusalCode.InputUnsupported, "a body is application/json in UTF-8, not encoded otherwise");
        if (http.Request.ContentLength > limits.RequestBody)
            return TooLarge(limits);

        return await ReadWholeAsync(
            http,
            received => received.Length > limits.RequestBody ? TooLarge(limits) : null,
            body => RequestBody.Parse(body, type)
        );
    }

    /// <summary>Reads a body of any format within the time limit.</summary>
    /// <param name="http">The request.</param>
    /// <param name="checkSize">Sees all that has arrived so far, and ends the reading with a refusal.</param>
    /// <param name="parse">Sees the whole body, and must not keep it.</param>
    public static async Task<Outcome<T>> ReadWholeAsync<T>(
        HttpContext http,
        Func<ReadOnlySequence<byte>, Refusal?> checkSize,
        Func<ReadOnlySequence<byte>, Outcome<T>> parse
    )
        where T : notnull
    {
        var timeout = http.RequestServices.GetRequiredService<RelayLimits>().BodyTimeout;
        using var limit = new CancellationTokenSource(timeout, http.RequestServices.GetRequiredService<TimeProvider>());
        using var either = CancellationTokenSource.CreateLinkedTokenSource(http.RequestAborted, limit.Token);
        try
        {
            return await ReadAsync(http.Request.BodyReader, checkSize, parse, either.Token);
        }
        catch (OperationCanceledException) when (limit.IsCancellationRequested && !http.RequestAborted.IsCancellationRequested)
        {
            return new Refusal(RefusalCode.InputTimeout, $"the body did not arrive within {timeout.TotalSeconds:0.###} seconds");
        }
    }

    // Whatever comes of it, what was read is given back as consumed: else the web server can't get past this body to the connection's next
    // request.
    private static async Task<Outcome<T>> ReadAsync<T>(
        PipeReader body,
        Func<ReadOnlySequence<byte>, Refusal?> checkSize,
        Func<ReadOnlySequence<byte>, Outcome<T>> parse,
        CancellationToken cancellationToken
    )
        where T : notnull
    {
        while (true)
        {
            var read = await body.ReadAsync(cancellationToken);
            var tooLarge = checkSize(read.Buffer);
            if (tooLarge is null && !read.IsCompleted)
            {
                body.AdvanceTo(read.Buffer.Start, read.Buffer.End);
                continue;
            }

            try
            {
                return tooLarge ?? parse(read.Buffer);
            }
            finally
            {
                body.AdvanceTo(read.Buffer.End);
            }
        }
    }

    /// <summary>Refuses a body where none belongs.</summary>
    public static Refusal? Absent(HttpContext http) =>
        http.Request.ContentLength is null or 0 && !http.Request.Headers.ContainsKey("Transfer-Encoding")
            ? null
            : new(RefusalCode.InputMalformed, "this resource takes no body");

    private static bool IsJson(HttpRequest request) =>
        MediaTypeHeaderValue.TryParse(request.ContentType, out var type)
        && string.Equals(type.MediaType, "application/json", StringComparison.OrdinalIgnoreCase)
        && (type.CharSet is null || string.Equals(type.CharSet.Trim('"'), "utf-8", StringComparison.OrdinalIgnoreCase))
        && request.Headers.ContentEncoding.Count == 0;

    private static Refusal TooLarge(RelayLimits limits) => new(RefusalCode.InputTooLarge, $"a body has at most {limits.RequestBody} bytes");
}
