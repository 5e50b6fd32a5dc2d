using System.Net.Mime;
using System.Text;
using System.Text.Json;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.WebUtilities;
using VaultGrid.Client.Operations;

namespace VaultGrid.Agent.Wallets;

/// <summary>An answer or a refusal in the relay's form. It is written from what was verified, so no member passes unread.</summary>
internal sealed class RestAnswer(int status, string mediaType, byte[] content, bool isRetriable)
{
    public static RestAnswer Of<T>(T answer) =>
        new(StatusCodes.Status200OK, MediaTypeNames.Application.Json, JsonOf(answer), isRetriable: false);

    public static RestAnswer OfCsv(string text) =>
        new(StatusCodes.Status200OK, $"{MediaTypeNames.Text.Csv}; charset=utf-8", Encoding.UTF8.GetBytes(text), isRetriable: false);

    public static RestAnswer Refusing(Refusal refusal)
    {
        var status = ProblemStatus.Of(refusal.Code);
        var problem = ProblemDetails.Of(refusal, status, ReasonPhrases.GetReasonPhrase(status));
        return new(status, ProblemDetails.MediaType, JsonOf(problem), refusal.Code.IsRetriable());
    }

    public async Task WriteAsync(HttpResponse response)
    {
        response.StatusCode = status;
        response.ContentType = mediaType;
        response.ContentLength = content.Length;
        if (isRetriable)
            response.Headers.RetryAfter = "1";
        await response.Body.WriteAsync(content, response.HttpContext.RequestAborted);
    }

    private static byte[] JsonOf<T>(T value) => JsonSerializer.SerializeToUtf8Bytes(value, OperationJson.Answer<T>());
}
