using System.Net.Sockets;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.Hosting;
using VaultGrid.Client;
using VaultGrid.Client.Json;

namespace VaultGrid.Cli.Dpk;

/// <summary>The small web server of a module or a key manager, on a Unix socket that its user and group may use.</summary>
internal static class JsonServer
{
    private const int PathLimit = 107,
        ConnectionLimit = 256;

    // Leaves the '+' of base64 as it is, for the small parsers of devices.
    private static readonly JsonSerializerOptions Plain = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>The full path of a socket that nobody listens on; what a killed process left there is removed.</summary>
    public static async Task<string> FreeSocketAsync(string given)
    {
        var file = new FileInfo(given);
        const string Hint = "choose another with --socket";
        if (Encoding.UTF8.GetByteCount(file.FullName) > PathLimit)
            throw CommandEndedException.Usage($"{file.FullName} is longer than the {PathLimit} bytes that a socket's path may have", Hint);
        if (file is { Exists: true, Length: > 0 })
            throw CommandEndedException.Usage($"{given} is a file, not a socket", Hint);
        using var probe = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        try
        {
            await probe.ConnectAsync(new UnixDomainSocketEndPoint(file.FullName));
        }
        catch (SocketException)
        {
            file.Delete();
            return file.FullName;
        }

        throw CommandEndedException.Usage($"another process listens at {given}", Hint);
    }

    /// <summary>Shows a report once it listens, and serves until the command is stopped.</summary>
    public static async Task<Report> RunAsync(
        Invocation run,
        string socket,
        Action<KestrelServerOptions> listen,
        Func<JsonRequest, Task<Outcome<JsonObject>>> answer,
        Report ready
    )
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder
            .WebHost.UseKestrelCore()
            .ConfigureKestrel(kestrel =>
            {
                (kestrel.AddServerHeader, kestrel.Limits.MaxRequestBodySize, kestrel.Limits.MaxConcurrentConnections) = (
                    false,
                    JsonRequest.BodyLimit,
                    ConnectionLimit
                );
                kestrel.ListenUnixSocket(socket);
                listen(kestrel);
            });
        await using var app = builder.Build();
        app.Run(async http =>
            await WriteAsync(
                http.Response,
                (await JsonRequest.ReadAsync(http)).Is(out var request, out var refusal) ? await answer(request) : refusal
            )
        );
        try
        {
            await app.StartAsync(run.Cancellation);
        }
        catch (SocketException fault)
        {
            throw CommandEndedException.Usage($"can't listen on {socket} or on one of the ports: {fault.Message}");
        }

        if (!OperatingSystem.IsWindows())
            File.SetUnixFileMode(socket, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.GroupRead | UnixFileMode.GroupWrite);
        run.Screen.Show(ready.Line("ready; Ctrl-C stops it"));
        await app.WaitForShutdownAsync(run.Cancellation);
        return Report.ShownAlready;
    }

    private static Task WriteAsync(HttpResponse response, Outcome<JsonObject> outcome)
    {
        (response.ContentType, response.Headers.CacheControl) = ("application/json", "no-store");
        if (!outcome.Is(out var json, out var refusal))
        {
            var status = StatusOf(refusal.Code);
            (response.StatusCode, response.ContentType) = (status, ProblemDetails.MediaType);
            var problem = ProblemDetails.Of(refusal, status, ReasonPhrases.GetReasonPhrase(status));
            json = JsonSerializer.SerializeToNode(problem, VaultGridJson.Answers.ProblemDetails)!.AsObject();
        }

        // With its length: small devices don't read chunks.
        var body = Encoding.UTF8.GetBytes(json.ToJsonString(Plain) + "\n");
        response.ContentLength = body.Length;
        return response.Body.WriteAsync(body).AsTask();
    }

    private static int StatusOf(RefusalCode code) =>
        code switch
        {
            RefusalCode.InputMalformed => StatusCodes.Status400BadRequest,
            RefusalCode.CallerUnauthenticated => StatusCodes.Status401Unauthorized,
            RefusalCode.ResourceUnknown or RefusalCode.DpkUnknown => StatusCodes.Status404NotFound,
            RefusalCode.DpkUnreachable or RefusalCode.DpkHandshake or RefusalCode.ChainProof or RefusalCode.ChainMismatch =>
                StatusCodes.Status502BadGateway,
            _ => code.IsRetriable() ? StatusCodes.Status503ServiceUnavailable : StatusCodes.Status403Forbidden,
        };
}
