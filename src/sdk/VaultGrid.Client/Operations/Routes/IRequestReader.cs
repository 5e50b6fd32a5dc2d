using System.Text.Json.Serialization.Metadata;

namespace VaultGrid.Client.Operations;

/// <summary>An incoming request, as the relay gives it to a route.</summary>
internal interface IRequestReader
{
    /// <summary>A parameter of the path or the query; null where it is missing.</summary>
    string? Text(string name);

    Task<Outcome<T>> BodyAsync<T>(JsonTypeInfo<T> type)
        where T : notnull;
}
