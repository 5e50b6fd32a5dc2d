using System.Buffers;
using System.Text.Json.Serialization.Metadata;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using VaultGrid.Client.Operations;

namespace VaultGrid.Agent.Wallets;

/// <summary>One call: reads an operation's arguments from path, query and body, and sends it.</summary>
internal sealed class RestCall(HttpRequest request, RouteValueDictionary path, ReadOnlyMemory<byte> body, IOperationTransport transport)
    : IOperationVisitor<RestAnswer>,
        IRequestReader
{
    public async Task<RestAnswer> VisitAsync<TArguments, TAnswer>(Operation<TArguments, TAnswer> operation)
        where TArguments : notnull
        where TAnswer : notnull
    {
        var query = request.Query.Select(member => (member.Key, member.Value.Count));
        if (StrictQuery.Check(query, [.. operation.Route.QueryNames]) is { } stray)
            return RestAnswer.Refusing(stray);
        if (operation.Route.BodyType is null && !body.IsEmpty)
            return RestAnswer.Refusing(new Refusal(RefusalCode.InputMalformed, "this resource takes no body"));
        if (!(await operation.Route.ReadAsync(this)).Is(out var arguments, out var refusal))
            return RestAnswer.Refusing(refusal);

        var outcome = await transport.SendAsync(operation, arguments, request.HttpContext.RequestAborted);
        return outcome.Is(out var answer, out refusal) ? RestAnswer.Of(answer) : RestAnswer.Refusing(refusal);
    }

    public string? Text(string name) => path[name] as string ?? (string?)request.Query[name];

    public Task<Outcome<T>> BodyAsync<T>(JsonTypeInfo<T> type)
        where T : notnull => Task.FromResult(RequestBody.Parse(new ReadOnlySequence<byte>(body), type));
}
