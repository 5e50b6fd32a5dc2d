using System.Text.Json;
using System.Text.Json.Serialization;
using VaultGrid.Client.Operations;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Relay;

/// <summary>
/// <c>/console/api</c>: what the pages need worked out beside <c>/v1</c>, with their caller's rights. It changes with the pages and is no
/// interface for others.
/// </summary>
internal static class ConsoleResource
{
    // What is verified well within the time that a request has.
    private const ulong VerifiedEntriesMax = 100_000;

    private static readonly Lazy<ConsoleJson> Json = new(() => new ConsoleJson(new JsonSerializerOptions(VaultGridJson.Requests.Options)));

    public static void Map(IEndpointRouteBuilder endpoints)
    {
        var api = endpoints.MapGroup(ConsoleSite.Root + "/api");
        Add(HttpMethods.Get, "/caller", http =>
            Task.FromResult(Results.Json(http.Features.Get<Caller>()!.Identity.Uri, Json.Value.String))
        );
        Add(HttpMethods.Get, "/requests/{id}", http =>
            http.AnswerAsync(ReadingJson.Pages.RequestReading, async (grid, cancel) =>
                Ids.ParseRequest(Id(http)).Is(out var id, out var refusal) ? await RequestReading.AskAsync(grid, id, cancel) : refusal
            )
        );
        Add(HttpMethods.Get, StatementRoute.Path, http =>
            http.AnswerAsync(Json.Value.String, (grid, _) => StatementRoute.AskAsync(grid.Wallet, http))
        );
        Add(HttpMethods.Post, "/clusters/{id}/verify", http =>
            http.AnswerAsync(Json.Value.AuditVerdict, async (grid, cancel) =>
                Ids.ParseCluster(Id(http)).Is(out var id, out var refusal)
                    ? await VerifyAsync(grid, id, Authorities(http).Current, cancel)
                    : refusal
            )
        );
        Add(HttpMethods.Post, "/policy", http =>
            http.AnswerAsync(VaultGridJson.Requests.DocumentSubmission, ReadingJson.Pages.SummaryLineArray, (_, body, _) =>
                Task.FromResult(KeyPolicy.Parse(body.Document.Span).Then<SummaryLine[]>(policy => PolicySummary.Of(policy).ToArray()))
            )
        );
        Add(HttpMethods.Post, "/certificate", http =>
            http.AnswerAsync(VaultGridJson.Requests.DocumentSubmission, Json.Value.CertifiedAdmin, (_, body, _) =>
                Task.FromResult(
                    Certified(body.Document.Span, Authorities(http), http.RequestServices.GetRequiredService<TimeProvider>().GetUtcNow())
                )
            )
        );

        void Add(string method, string route, Func<HttpContext, Task<IResult>> answer) =>
            api.MapMethods(route, [method], async http => await (await answer(http)).ExecuteAsync(http));
    }

    private static string Id(HttpContext http) => (string)http.GetRouteValue("id")!;

    private static KnownAuthorities Authorities(HttpContext http) => http.RequestServices.GetRequiredService<KnownAuthorities>();

    private static Outcome<CertifiedAdmin> Certified(ReadOnlySpan<byte> der, KnownAuthorities authorities, DateTimeOffset now) =>
        RoleCertificate
            .Parse(der)
            .Then(certificate => authorities.Verify(certificate, CertificateRole.Admin, now))
            .Then<CertifiedAdmin>(certificate => new CertifiedAdmin(
                certificate.Identity.Uri,
                PolicyAdmin.Of(certificate).Key,
                certificate.NotAfter
            ));

    private static async Task<Outcome<AuditVerdict>> VerifyAsync(
        IVaultGrid grid,
        ClusterId cluster,
        TrustedAuthorities trusted,
        CancellationToken cancellationToken
    )
    {
        if (!(await AuditSource.AskAsync(grid, cluster, cancellationToken)).Is(out var source, out var refusal))
            return refusal;
        return source.Log.Size > VerifiedEntriesMax
            ? new Refusal(
                RefusalCode.InputTooLarge,
                $"the console verifies logs of up to {VerifiedEntriesMax} entries: run 'vaultgrid audit verify {cluster}'"
            )
            : await source.VerifyAsync(trusted);
    }
}

/// <summary>An administrator's certificate that counts now.</summary>
internal sealed record CertifiedAdmin(string Identity, Hash256 Key, DateTimeOffset NotAfter);

[JsonSerializable(typeof(AuditVerdict))]
[JsonSerializable(typeof(CertifiedAdmin))]
[JsonSourceGenerationOptions(GenerationMode = JsonSourceGenerationMode.Metadata)]
internal sealed partial class ConsoleJson : JsonSerializerContext;
