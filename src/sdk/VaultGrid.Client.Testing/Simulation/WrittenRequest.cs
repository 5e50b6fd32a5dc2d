using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using System.Web;
using VaultGrid.Client.Operations;

namespace VaultGrid.Client.Testing;

/// <summary>A request that a route wrote, for the same route to read.</summary>
internal sealed class WrittenRequest(string template, RequestWriter written) : IRequestReader
{
    public string? Text(string name)
    {
        var parts = written.Target.Split('?');
        var place = Array.IndexOf(template.Split('/'), $"{{{name}}}");
        return place >= 0 ? parts[0].Split('/')[place] : HttpUtility.ParseQueryString(parts.ElementAtOrDefault(1) ?? "")[name];
    }

    public Task<Outcome<T>> BodyAsync<T>(JsonTypeInfo<T> type)
        where T : notnull => Task.FromResult<Outcome<T>>(JsonSerializer.Deserialize(written.Body!(), type)!);
}
