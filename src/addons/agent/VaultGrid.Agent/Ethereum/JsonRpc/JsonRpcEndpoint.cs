using System.Buffers;
using System.Runtime.InteropServices;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Unicode;
using Microsoft.AspNetCore.Http;

namespace VaultGrid.Agent.Ethereum;

/// <summary>JSON-RPC 2.0 over HTTP: calls, notifications and batches. Errors are answered with HTTP 200, as nodes do.</summary>
internal sealed class JsonRpcEndpoint(Func<RpcCall, Task<RpcResult<JsonNode?>>> answer, TimeProvider time)
{
    // The size of viem's batches.
    private const int LongestBatch = 1000;
    private const int CallsAtOnce = 64;
    private const string Json = "application/json";
    private const int BatchAnswerLimit = 32 * 1024 * 1024;

    private static readonly JsonDocumentOptions Strict = new() { AllowDuplicateProperties = false };

    // Well within the 10 seconds after which some clients give up on a silent connection.
    private static readonly TimeSpan Heartbeat = TimeSpan.FromSeconds(3);

    /// <summary>True begins a slow answer with spaces, which JSON ignores, so that clients and proxies go on waiting for it.</summary>
    public bool KeepsAlive { get; init; }

    public async Task AnswerAsync(HttpContext http, ReadOnlyMemory<byte> body)
    {
        var delivery = new Delivery(KeepsAlive ? http.Abort : null, http.RequestAborted);
        try
        {
            var answering = AnswerBodyAsync(body, delivery);
            if (KeepsAlive)
                await KeepAliveAsync(http.Response, answering);
            var answers = await answering;
            await delivery.SendAsync(() => WriteAsync(http.Response, answers));
        }
        finally
        {
            delivery.End();
        }
    }

    private async Task<ReadOnlyMemory<byte>> AnswerBodyAsync(ReadOnlyMemory<byte> body, Delivery delivery)
    {
        using var request = DocumentOf(body);
        return request?.RootElement switch
        {
            null => Envelope(default, new RpcError(RpcError.ParseError, "the body is not JSON in UTF-8 that names each member once")),
            { ValueKind: JsonValueKind.Array } batch => await AnswerBatchAsync(batch, delivery),
            { } call => await AnswerCallAsync(call, delivery, answer),
        };
    }

    private async Task KeepAliveAsync(HttpResponse response, Task answering)
    {
        while (true)
        {
            await answering.WaitAsync(Heartbeat, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (answering.IsCompleted)
                return;
            if (!response.HasStarted)
                response.ContentType = Json;
            await response.WriteAsync(" ", CancellationToken.None);
        }
    }

    private static JsonDocument? DocumentOf(ReadOnlyMemory<byte> body)
    {
        try
        {
            if (!Utf8.IsValid(body.Span))
                return null;

            // Half a surrogate pair throws only when its string is read, which is better done here.
            for (var reader = new Utf8JsonReader(body.Span); reader.Read(); )
            {
                if (reader.ValueIsEscaped)
                    _ = reader.GetString();
            }

            return JsonDocument.Parse(body, Strict);
        }
        catch (Exception failure) when (failure is JsonException or InvalidOperationException)
        {
            return null;
        }
    }

    private async Task<ReadOnlyMemory<byte>> AnswerBatchAsync(JsonElement batch, Delivery delivery)
    {
        var count = batch.GetArrayLength();
        if (count is 0 or > LongestBatch)
            return Envelope(default, new RpcError(RpcError.InvalidRequest, $"a batch has 1 to {LongestBatch} calls, not {count}"));

        var answers = new ReadOnlyMemory<byte>[count];
        long length = 0;
        var limits = new ParallelOptions { MaxDegreeOfParallelism = CallsAtOnce, CancellationToken = delivery.Aborted };
        await Parallel.ForEachAsync(batch.EnumerateArray().Index(), limits, async (call, _) =>
        {
            var hasRoom = Interlocked.Read(ref length) < BatchAnswerLimit;
            answers[call.Index] = await AnswerCallAsync(call.Item, delivery, hasRoom ? answer : RefuseForLengthAsync);
            Interlocked.Add(ref length, answers[call.Index].Length);
        });

        var joined = new ArrayBufferWriter<byte>();
        foreach (var one in answers.Where(one => !one.IsEmpty))
        {
            joined.Write(joined.WrittenCount == 0 ? "["u8 : ","u8);
            joined.Write(one.Span);
        }

        if (joined.WrittenCount > 0)
            joined.Write("]"u8);
        return joined.WrittenMemory;
    }

    private static Task<RpcResult<JsonNode?>> RefuseForLengthAsync(RpcCall call) =>
        Task.FromResult<RpcResult<JsonNode?>>(
            new RpcError(RpcError.LimitExceeded, $"{call.Method} was not run: the batch's answers have over {BatchAnswerLimit} bytes")
        );

    // Empty for a notification.
    private static async Task<ReadOnlyMemory<byte>> AnswerCallAsync(
        JsonElement call,
        Delivery delivery,
        Func<RpcCall, Task<RpcResult<JsonNode?>>> answer
    )
    {
        var (id, method, parameters) = (Member(call, "id"), Member(call, "method"), Member(call, "params"));
        var hasValidId = id.ValueKind is JsonValueKind.Undefined or JsonValueKind.Null or JsonValueKind.Number or JsonValueKind.String;
        var isVersion2 = Member(call, "jsonrpc") is { ValueKind: JsonValueKind.String } version && version.ValueEquals("2.0");
        if (!hasValidId || !isVersion2 || method.ValueKind != JsonValueKind.String)
        {
            const string Form = "a call is an object with 'jsonrpc' 2.0, a 'method', and a number or string as its 'id'";
            return Envelope(hasValidId ? id : default, new RpcError(RpcError.InvalidRequest, Form));
        }

        RpcResult<JsonNode?> result;
        try
        {
            result = parameters.ValueKind is JsonValueKind.Undefined or JsonValueKind.Null or JsonValueKind.Array
                ? await answer(new RpcCall(method.GetString()!, parameters, delivery))
                : RpcError.BadParameters("'params' is an array");
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            // The other calls of a batch may have paid, and must get their answers.
            result = new RpcError(RpcError.InternalError, $"the agent can't keep its state: {failure.Message}");
        }

        return id.ValueKind == JsonValueKind.Undefined ? default : Envelope(id, result);
    }

    private static JsonElement Member(JsonElement call, string name) =>
        call.ValueKind == JsonValueKind.Object && call.TryGetProperty(name, out var member) ? member : default;

    private static ReadOnlyMemory<byte> Envelope(JsonElement id, RpcResult<JsonNode?> result)
    {
        var output = new ArrayBufferWriter<byte>();
        using var json = new Utf8JsonWriter(output);
        json.WriteStartObject();
        json.WriteString("jsonrpc", "2.0");
        json.WritePropertyName("id");
        json.WriteRawValue(id.ValueKind == JsonValueKind.Undefined ? "null"u8 : JsonMarshal.GetRawUtf8Value(id), skipInputValidation: true);
        if (result.Is(out var value, out var error))
            WriteMember(json, "result", value);
        else
            WriteError(json, error);
        json.WriteEndObject();
        json.Flush();
        return output.WrittenMemory;
    }

    private static void WriteError(Utf8JsonWriter json, RpcError error)
    {
        json.WriteStartObject("error");
        json.WriteNumber("code", error.Code);
        json.WriteString("message", error.Message);
        if (error.Data is not null)
            WriteMember(json, "data", error.Data);
        json.WriteEndObject();
    }

    private static void WriteMember(Utf8JsonWriter json, string name, JsonNode? value)
    {
        json.WritePropertyName(name);
        if (value is null)
            json.WriteNullValue();
        else
            value.WriteTo(json);
    }

    private static async Task WriteAsync(HttpResponse response, ReadOnlyMemory<byte> answers)
    {
        if (answers.IsEmpty && !response.HasStarted)
        {
            response.StatusCode = StatusCodes.Status204NoContent;
            return;
        }

        if (!response.HasStarted)
            (response.ContentType, response.ContentLength) = (Json, answers.Length);
        await response.BodyWriter.WriteAsync(answers, CancellationToken.None);
    }
}
