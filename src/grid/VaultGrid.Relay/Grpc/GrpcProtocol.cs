using System.Buffers;
using System.Buffers.Binary;
using System.Globalization;
using System.Text;
using System.Text.Json;
using Google.Protobuf;
using Microsoft.AspNetCore.Http.Features;

namespace VaultGrid.Relay;

/// <summary>
/// Unary calls and server streams by the specification "gRPC over HTTP2". It is written here so that a call passes the relay's own checks
/// of size and time, and every refusal carries its code.
/// </summary>
internal static class GrpcProtocol
{
    public const string CodeTrailer = "vaultgrid-code";
    public const string ReasonTrailer = "vaultgrid-reason";

    private const string MediaType = "application/grpc";
    private const string StatusTrailer = "grpc-status";

    // A flag for compression, then the message's length.
    private const int PrefixLength = 5;
    private const int TimeoutDigitsMax = 8;

    // Clients drop trailers of more than 8 KiB, and the refusal's code with them.
    private const int DetailMax = 4096;
    private const int ReasonMax = 2048;

    public static bool IsCall(HttpRequest request) =>
        request.ContentType is MediaType or $"{MediaType}+proto" && HttpProtocol.IsHttp2(request.Protocol);

    /// <summary>The time that the caller allows; null if it names none that is well-formed.</summary>
    public static TimeSpan? Timeout(HttpRequest request)
    {
        if (
            request.Headers["grpc-timeout"] is not [{ Length: > 1 and <= TimeoutDigitsMax + 1 } text]
            || !long.TryParse(text.AsSpan(..^1), NumberStyles.None, CultureInfo.InvariantCulture, out var count)
        )
            return null;
        return text[^1] switch
        {
            'H' => TimeSpan.FromHours((int)count),
            'M' => TimeSpan.FromMinutes(count),
            'S' => TimeSpan.FromSeconds(count),
            'm' => TimeSpan.FromMilliseconds(count),
            'u' => TimeSpan.FromMicroseconds(count),
            'n' => TimeSpan.FromTicks(count / TimeSpan.NanosecondsPerTick),
            _ => null,
        };
    }

    /// <summary>Reads a call's one message.</summary>
    public static Task<Outcome<byte[]>> ReadMessageAsync(HttpContext http, int limit) =>
        BodyReader.ReadWholeAsync(http, received => CheckSize(received, limit), Unframe);

    /// <summary>Answers a unary call.</summary>
    public static Task WriteMessageAsync(HttpContext http, IMessage message)
    {
        http.Response.AppendTrailer(StatusTrailer, Text(GrpcStatus.Ok));
        return WriteStreamedAsync(http, message);
    }

    /// <summary>Sends one message at once, and leaves the call open.</summary>
    public static async Task WriteStreamedAsync(HttpContext http, IMessage message)
    {
        var frame = new byte[PrefixLength + message.CalculateSize()];
        BinaryPrimitives.WriteInt32BigEndian(frame.AsSpan(1), frame.Length - PrefixLength);
        message.WriteTo(frame.AsSpan(PrefixLength));
        if (!http.Response.HasStarted)
            http.Response.ContentType = MediaType;
        await http.Response.Body.WriteAsync(frame, http.RequestAborted);
    }

    /// <summary>Ends a call with trailers. Where no message was sent, they travel as the headers.</summary>
    public static void WriteRefusal(HttpResponse response, Refusal refusal, GrpcStatus status, TimeSpan? retryAfter)
    {
        var trailers = response.HasStarted
            ? response.HttpContext.Features.GetRequiredFeature<IHttpResponseTrailersFeature>().Trailers
            : response.Headers;
        if (!response.HasStarted)
            (response.StatusCode, response.ContentType) = (StatusCodes.Status200OK, MediaType);
        trailers[StatusTrailer] = Text(status);
        trailers["grpc-message"] = PercentEncode(refusal.Detail);
        trailers["grpc-accept-encoding"] = "identity";
        trailers[CodeTrailer] = refusal.Code.Name();
        if (refusal.Reason is { } reason)
            trailers[ReasonTrailer] = JsonOf(reason);
        if (retryAfter is { } pause)
            trailers["grpc-retry-pushback-ms"] = ((long)pause.TotalMilliseconds).ToString(CultureInfo.InvariantCulture);
    }

    // The serializer escapes all that isn't printable ASCII, so the JSON is a valid header value. Oversized facts are left out.
    private static string JsonOf(RefusalReason reason)
    {
        var type = VaultGridJson.Answers.RefusalReason;
        var json = JsonSerializer.Serialize(reason, type);
        return json.Length <= ReasonMax ? json : JsonSerializer.Serialize(new RefusalReason(reason.Name, reason.Remedy), type);
    }

    // The prefix announces the size, so nobody has to wait for a message that is too large.
    private static Refusal? CheckSize(ReadOnlySequence<byte> received, int limit) =>
        Math.Max(AnnouncedLength(received) ?? 0, received.Length - PrefixLength) > limit
            ? new Refusal(RefusalCode.InputTooLarge, $"a gRPC message has at most {limit} bytes")
            : null;

    private static Outcome<byte[]> Unframe(ReadOnlySequence<byte> body)
    {
        if (AnnouncedLength(body) != body.Length - PrefixLength)
            return new Refusal(RefusalCode.InputMalformed, "a gRPC call has exactly one whole message");
        if (body.Slice(0, 1).ToArray() is not [0])
            return new Refusal(RefusalCode.InputUnsupported, "the gRPC message is compressed: send it uncompressed");
        return body.Slice(PrefixLength).ToArray();
    }

    private static long? AnnouncedLength(ReadOnlySequence<byte> received) =>
        received.Length < PrefixLength ? null : BinaryPrimitives.ReadUInt32BigEndian(received.Slice(1, sizeof(uint)).ToArray());

    // Only what must be encoded: some clients leave an encoded '/' or ':' as it is.
    private static string PercentEncode(string detail)
    {
        var encoded = new StringBuilder();
        foreach (var rune in detail.EnumerateRunes().TakeWhile(_ => encoded.Length < DetailMax))
            encoded.Append(rune.Value is >= ' ' and <= '~' and not '%' ? rune.ToString() : Uri.EscapeDataString(rune.ToString()));

        // HTTP/2 forbids blanks around a header's value.
        return encoded.ToString().Trim();
    }

    private static string Text(GrpcStatus status) => ((int)status).ToString(CultureInfo.InvariantCulture);
}
