namespace VaultGrid.Client.Operations;

/// <summary>The HTTP form of an operation. Parameters that the template doesn't name belong to the query.</summary>
internal abstract class Route(HttpMethod method, string template, IReadOnlyList<string> names, Type? bodyType)
{
    public HttpMethod Method => method;

    /// <summary>The path below <c>/v1</c>, such as <c>/clusters/{cluster}</c>.</summary>
    public string Template => template;

    /// <summary>The path relative to the grid's address, such as <c>v1/clusters/{cluster}</c>.</summary>
    public string Path { get; } = "v1" + template;

    public IEnumerable<string> PathNames => names.Where(IsInPath);

    public IEnumerable<string> QueryNames => names.Where(name => !IsInPath(name));

    public Type? BodyType => bodyType;

    public static Route<Done> Get(string template) => Get(template, Parameters.Constant(default(Done)));

    public static Route<T> Get<T>(string template, Parameters<T> parameters)
        where T : notnull => new(HttpMethod.Get, template, parameters, _ => true);

    /// <summary>A POST that clients repeat only where it certainly had no effect, unless its arguments make it idempotent.</summary>
    public static Route<T> Post<T>(string template, Parameters<T> parameters, Func<T, bool>? isIdempotent = null)
        where T : notnull => new(HttpMethod.Post, template, parameters, isIdempotent ?? (_ => false));

    /// <summary>A POST that clients also repeat after a lost answer.</summary>
    public static Route<T> IdempotentPost<T>(string template, Parameters<T> parameters)
        where T : notnull => Post(template, parameters, _ => true);

    private bool IsInPath(string name) => template.Contains($"{{{name}}}", StringComparison.Ordinal);
}

/// <inheritdoc/>
internal sealed class Route<T>(HttpMethod method, string template, Parameters<T> parameters, Func<T, bool> isIdempotent)
    : Route(method, template, parameters.Names, parameters.BodyType)
    where T : notnull
{
    public bool IsIdempotent(T arguments) => isIdempotent(arguments);

    public RequestWriter Write(T arguments)
    {
        var request = new RequestWriter(Path);
        parameters.Write(request, arguments);
        return request;
    }

    public ValueTask<Outcome<T>> ReadAsync(IRequestReader request) => parameters.ReadAsync(request);
}
