using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using Microsoft.AspNetCore.WebUtilities;

namespace VaultGrid.Relay;

/// <summary>A refusal as problem details or as a gRPC status: with the stable code, and when to come back where that helps.</summary>
internal sealed class ProblemResult(Refusal refusal, TimeSpan? retryAfter = null, int? status = null) : IResult
{
    private static readonly TimeSpan SoonAgain = TimeSpan.FromSeconds(1);

    private int Status => status ?? ProblemStatus.Of(refusal.Code);

    private TimeSpan? Pause =>
        refusal.Code.IsRetriable() ? TimeSpan.FromSeconds(Math.Max(1, Math.Ceiling((retryAfter ?? SoonAgain).TotalSeconds))) : null;

    public Task ExecuteAsync(HttpContext httpContext)
    {
        RelayInstruments.OnRefused(refusal.Code);
        Activity.Current?.SetTag("vaultgrid.refusal", refusal.Code.Name());
        if (!GrpcProtocol.IsCall(httpContext.Request))
            return WriteProblemAsync(httpContext);
        GrpcProtocol.WriteRefusal(httpContext.Response, refusal, GrpcStatuses.Of(Status), Pause);
        return Task.CompletedTask;
    }

    private async Task WriteProblemAsync(HttpContext http)
    {
        var response = http.Response;
        response.StatusCode = Status;
        response.ContentType = ProblemDetails.MediaType;
        response.Headers.CacheControl = "no-store";
        if (refusal.Code == RefusalCode.CallerUnauthenticated)
            response.Headers.WWWAuthenticate = "ClientCertificate";

        // What didn't arrive may still come: nobody should take this connection for the next request.
        if (Status == StatusCodes.Status408RequestTimeout && HttpProtocol.IsHttp11(http.Request.Protocol))
            response.Headers.Connection = "close";
        if (Pause is { } pause)
            response.Headers.RetryAfter = pause.TotalSeconds.ToString(CultureInfo.InvariantCulture);

        var details = ProblemDetails.Of(refusal, Status, ReasonPhrases.GetReasonPhrase(Status));
        await response.Body.WriteAsync(
            JsonSerializer.SerializeToUtf8Bytes(details, VaultGridJson.Answers.ProblemDetails),
            http.RequestAborted
        );
    }
}
