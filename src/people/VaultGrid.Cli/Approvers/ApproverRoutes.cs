using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Routing;

namespace VaultGrid.Cli.Approvers;

/// <summary>Maps what the pages call. Each call is like one command: it stops at its first refusal, which becomes its answer.</summary>
internal sealed class ApproverRoutes(IEndpointRouteBuilder endpoints, Invocation run, IApproverDoor door)
{
    // A file of payees, in hex.
    private const int MaxAdmittedBodyBytes = 512 * 1024;

    private static readonly JsonDocumentOptions Strict = new() { AllowDuplicateProperties = false };

    public void Get<T>(string route, Func<ApproverCall, Task<T>> answer) =>
        endpoints.MapGet(route, http => ServeAsync(http, answer, isOpen: false));

    public void Post<T>(string route, Func<ApproverCall, Task<T>> answer) =>
        endpoints.MapPost(route, http => ServeAsync(http, answer, isOpen: false));

    /// <summary>A route for those who have yet to sign in.</summary>
    public void PostOpen<T>(string route, Func<ApproverCall, Task<T>> answer) =>
        endpoints.MapPost(route, http => ServeAsync(http, answer, isOpen: true));

    public static Task RefuseAsync(HttpResponse response, CommandEndedException ended, int? status = null) =>
        WriteAsync(response, status ?? StatusOf(ended), new PageProblem(ended.Code, ended.Message));

    // Never 403 or 404, which pages pass over in silence: an inbox that the grid refuses must not look empty.
    private static int StatusOf(CommandEndedException ended) =>
        ended switch
        {
            { Exit: ExitCode.Usage } => StatusCodes.Status400BadRequest,
            { Exit: ExitCode.Unreachable } => StatusCodes.Status503ServiceUnavailable,
            _ when ended.Code == RefusalCode.CallerUnauthenticated.Name() => StatusCodes.Status401Unauthorized,
            _ => StatusCodes.Status422UnprocessableEntity,
        };

    private static Task WriteAsync<T>(HttpResponse response, int status, T answer)
    {
        response.StatusCode = status;
        response.ContentType = "application/json";
        response.Headers.CacheControl = "no-store";
        return response.WriteAsync(ApproverJson.Of(answer).ToJsonString());
    }

    private static async Task<JsonObject> BodyAsync(HttpRequest request)
    {
        if (!request.HasJsonContentType())
            return [];
        try
        {
            return await JsonNode.ParseAsync(request.Body, documentOptions: Strict) as JsonObject ?? [];
        }
        catch (JsonException)
        {
            throw CommandEndedException.Usage("the body is not JSON");
        }
    }

    private async Task ServeAsync<T>(HttpContext http, Func<ApproverCall, Task<T>> answer, bool isOpen)
    {
        try
        {
            var person = isOpen ? null : await door.AdmitAsync(http);
            if (person is not null)
                http.Features.GetRequiredFeature<IHttpMaxRequestBodySizeFeature>().MaxRequestBodySize = MaxAdmittedBodyBytes;
            var call = new ApproverCall(run, http, door, person, await BodyAsync(http.Request));
            await WriteAsync(http.Response, StatusCodes.Status200OK, await answer(call));
        }
        catch (ApproverAnswerException early)
        {
            await WriteAsync(http.Response, early.Status, early.Answer);
        }
        catch (Exception fault) when (!http.Response.HasStarted)
        {
            await RefuseAsync(http.Response, LeafCommand.Translate(fault, run.Cancellation));
        }
    }
}
