using System.Buffers;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using Google.Protobuf.Reflection;

namespace VaultGrid.Relay;

/// <summary>
/// A gRPC call. Its message is given to the operation's route in the forms of REST, so both have one parser for ids, pages and bodies.
/// </summary>
internal sealed class GrpcRequest(HttpContext http, GrpcMethod method, JsonObject fields) : OperationRequest(http)
{
    public static async Task ServeAsync(HttpContext http, GrpcMethod method)
    {
        var result = (await ReadAsync(http, method)).Is(out var fields, out var refusal)
            ? await method.Operation.AcceptAsync(new GrpcRequest(http, method, fields))
            : new ProblemResult(refusal);
        await result.ExecuteAsync(http);
    }

    // Protocol Buffers don't tell an empty or zero field from one that isn't set, unless it is declared optional.
    public override string? Text(string name) =>
        method.Descriptor.InputType.FindFieldByName(name) is { } field
        && fields[name]?.ToString() is { } text
        && (field.HasPresence || text != ProtobufReader.DefaultOf(field)!.ToString())
            ? text
            : null;

    public override Task<Outcome<T>> BodyAsync<T>(JsonTypeInfo<T> type)
    {
        var json = new ArrayBufferWriter<byte>();
        using (var writer = new Utf8JsonWriter(json))
            Body().WriteTo(writer);
        return Task.FromResult(RequestBody.Parse(new ReadOnlySequence<byte>(json.WrittenMemory), type));
    }

    protected override Task<IResult> AnswerEventsAsync(EventQuery query) => Task.FromResult<IResult>(new EventStream(query));

    protected override string? PathValue(string name) => Text(name);

    // A message has no fields but its method's.
    protected override Refusal? CheckNoBody() => null;

    protected override IResult Answer<T>(T answer, JsonTypeInfo<T> type) =>
        new MessageResult(ProtobufWriter.Write(answer, type, method.Descriptor.OutputType));

    private static async Task<Outcome<JsonObject>> ReadAsync(HttpContext http, GrpcMethod method)
    {
        if (!GrpcProtocol.IsCall(http.Request))
            return new Refusal(RefusalCode.InputUnsupported, "a gRPC call is application/grpc over HTTP/2");

        // REST writes bytes as hex, and a relay in front of another forwards by REST: half the bytes hold the same documents.
        var limit = http.RequestServices.GetRequiredService<RelayLimits>().RequestBody / 2;
        var message = await GrpcProtocol.ReadMessageAsync(http, limit);
        return message.Then(bytes => ProtobufReader.Read(bytes, method.Descriptor.InputType));
    }

    private JsonNode Body()
    {
        if (method.TakesOnlyBody)
            return fields;
        var body = method.Descriptor.InputType.Fields.InDeclarationOrder().Single(field => field.FieldType == FieldType.Message);
        return fields[body.JsonName] ?? ProtobufReader.Read([], body.MessageType).Value;
    }

    private sealed class MessageResult(Google.Protobuf.IMessage message) : IResult
    {
        public Task ExecuteAsync(HttpContext httpContext) => GrpcProtocol.WriteMessageAsync(httpContext, message);
    }
}
