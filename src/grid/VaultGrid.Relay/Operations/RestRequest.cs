using System.Text.Json.Serialization.Metadata;

namespace VaultGrid.Relay;

/// <summary>A REST call: arguments in path, query and a JSON body, and a JSON answer.</summary>
internal sealed class RestRequest(HttpContext http) : OperationRequest(http)
{
    public override string? Text(string name) => PathValue(name) ?? (string?)Http.Request.Query[name];

    public override Task<Outcome<T>> BodyAsync<T>(JsonTypeInfo<T> type) => BodyReader.ReadAsync(Http, type);

    protected override string? PathValue(string name) => Http.GetRouteValue(name) as string;

    protected override Refusal? CheckNoBody() => BodyReader.Absent(Http);

    protected override IResult Answer<T>(T answer, JsonTypeInfo<T> type) => Results.Json(answer, type);
}
