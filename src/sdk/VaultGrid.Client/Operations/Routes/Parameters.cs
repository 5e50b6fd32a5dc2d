using System.Text.Json;

namespace VaultGrid.Client.Operations;

/// <summary>Writes a value into a request's path, query and body, and reads it back. Reading stops at the first refusal.</summary>
/// <param name="Names">The parameters of path and query, in order.</param>
/// <param name="BodyType">The type of the JSON body, if there is one.</param>
/// <param name="Write">The client's side.</param>
/// <param name="ReadAsync">The relay's side.</param>
internal sealed record Parameters<T>(
    IReadOnlyList<string> Names,
    Type? BodyType,
    Action<RequestWriter, T> Write,
    Func<IRequestReader, ValueTask<Outcome<T>>> ReadAsync
)
    where T : notnull
{
    public Parameters<(T, TSecond)> And<TSecond>(Parameters<TSecond> second)
        where TSecond : notnull =>
        new(
            [.. Names, .. second.Names],
            BodyType ?? second.BodyType,
            (request, values) =>
            {
                Write(request, values.Item1);
                second.Write(request, values.Item2);
            },
            async request =>
                (await ReadAsync(request)).Is(out var first, out var refusal)
                    ? (await second.ReadAsync(request)).Then<(T, TSecond)>(value => (first, value))
                    : refusal
        );

    public Parameters<(T, TSecond, TThird)> And<TSecond, TThird>(Parameters<TSecond> second, Parameters<TThird> third)
        where TSecond : notnull
        where TThird : notnull =>
        And(second)
            .And(third)
            .As<(T, TSecond, TThird)>(
                flat => ((flat.Item1, flat.Item2), flat.Item3),
                nested => (nested.Item1.Item1, nested.Item1.Item2, nested.Item2)
            );

    /// <summary>The same parameters as a value of another type.</summary>
    public Parameters<TValue> As<TValue>(Func<TValue, T> split, Func<T, Outcome<TValue>> join)
        where TValue : notnull =>
        new(Names, BodyType, (request, value) => Write(request, split(value)), async request => (await ReadAsync(request)).Then(join));

    /// <summary>Adds a query parameter that sets one member of the value, and may be left out.</summary>
    public Parameters<T> WithOptional(string name, Func<T, string?> format, Func<T, string, Outcome<T>> parse) =>
        new(
            [.. Names, name],
            BodyType,
            (request, value) =>
            {
                Write(request, value);
                request.Text(name, format(value));
            },
            async request => (await ReadAsync(request)).Then(value => request.Text(name) is { } text ? parse(value, text) : value)
        );
}

/// <summary>The elements from which <see cref="Parameters{T}"/> are combined.</summary>
internal static class Parameters
{
    public static Parameters<T> Constant<T>(T value)
        where T : notnull => new([], null, (_, _) => { }, _ => new(value));

    /// <summary>A required parameter of the path or the query. A missing one is parsed as empty.</summary>
    public static Parameters<T> Text<T>(string name, Func<T, string?> format, Func<string, Outcome<T>> parse)
        where T : notnull =>
        new([name], null, (request, value) => request.Text(name, format(value)), request => new(parse(request.Text(name) ?? "")));

    /// <summary>A JSON body, whose type must be listed in <see cref="Json.VaultGridJson"/>.</summary>
    public static Parameters<T> Body<T>()
        where T : notnull =>
        new(
            [],
            typeof(T),
            (request, value) => request.Body = () => JsonSerializer.SerializeToUtf8Bytes(value, OperationJson.Body<T>()),
            request => new(request.BodyAsync(OperationJson.Body<T>()))
        );
}
