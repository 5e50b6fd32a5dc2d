using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Routing.Template;
using VaultGrid.Client.Operations;

namespace VaultGrid.Agent.Wallets;

/// <summary>Serves operations at the routes that a relay has for them, and statements, which a relay leaves to its clients.</summary>
internal sealed class RestRoutes(IEnumerable<IOperation> operations, IOperationTransport transport, IWallet wallet)
{
    private static readonly Refusal Unknown = new(
        RefusalCode.ResourceUnknown,
        "the agent has no such resource for this method: it serves the relay's /v1/wallet, /v1/events, /v1/webhooks and /v1/rights"
    );

    private static readonly TemplateMatcher Statement = new(TemplateParser.Parse("/v1/wallet/accounts/{account}/statement"), []);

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

        var named = new RouteValueDictionary();
        if (!HttpMethods.IsGet(request.Method) || !Statement.TryMatch(request.Path, named))
            return RestAnswer.Refusing(Unknown);
        var (account, aborted) = ((string)named["account"]!, request.HttpContext.RequestAborted);
        var asked = await StatementDownload.AskAsync(wallet, account, request.Query["from"], request.Query["through"], aborted);
        return asked.Is(out var statement, out var refusal) ? RestAnswer.OfCsv(statement) : RestAnswer.Refusing(refusal);
    }
}
