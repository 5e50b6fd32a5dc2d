using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Routing.Template;
using VaultGrid.Client.Operations;

namespace VaultGrid.Agent.Wallets;

/// <summary>Serves operations at the routes that a relay has for them.</summary>
internal sealed class RestRoutes(IEnumerable<IOperation> operations, IOperationTransport transport)
{
    private static readonly Refusal Unknown = new(
        RefusalCode.ResourceUnknown,
        "the agent has no such resource for this method: it serves the relay's /v1/wallet, /v1/events, /v1/webhooks and /v1/rights"
    );

    private readonly ILookup<string, (TemplateMatcher Path, IOperation Operation)> _byMethod = operations.ToLookup(
        operation => operation.Route.Method.Method,
        operation => (new TemplateMatcher(TemplateParser.Parse(operation.Route.Path), []), operation)
    );

    public async Task AnswerAsync(HttpContext http, ReadOnlyMemory<byte> body)
    {
        var answer = await CallAsync(http.Request, body);
        await answer.WriteAsync(http.Response);
    }

    private async Task<RestAnswer> CallAsync(HttpRequest request, ReadOnlyMemory<byte> body)
    {
        foreach (var (path, operation) in _byMethod[request.Method])
        {
            var values = new RouteValueDictionary();
            if (path.TryMatch(request.Path, values))
                return await operation.AcceptAsync(new RestCall(request, values, body, transport));
        }

        return RestAnswer.Refusing(Unknown);
    }
}
