using System.Text.Json.Serialization.Metadata;
using VaultGrid.Client.Json;

namespace VaultGrid.Client.Operations;

/// <summary>Finds a type's generated serialiser. A type that <see cref="VaultGridJson"/> doesn't list throws.</summary>
internal static class OperationJson
{
    public static JsonTypeInfo<T> Body<T>() => VaultGridJson.Requests.Options.GetTypeInfo<T>();

    public static JsonTypeInfo<T> Answer<T>() => VaultGridJson.Answers.Options.GetTypeInfo<T>();
}
