using System.Text.Json.Serialization.Metadata;
using VaultGrid.Client.Operations;
using VaultGrid.Grains;

namespace VaultGrid.Relay;

/// <summary>Serves one HTTP request: reads the operation's arguments, and calls the grid on behalf of the verified caller.</summary>
internal sealed class OperationRequest(HttpContext http) : IOperationVisitor<IResult>, IRequestReader
{
    public async Task<IResult> VisitAsync<TArguments, TAnswer>(Operation<TArguments, TAnswer> operation)
        where TArguments : notnull
        where TAnswer : notnull
    {
        if (operation.Audience == Audience.Relays && http.Features.Get<Caller>() is not { Identity.Role: CertificateRole.Relay })
            return new ProblemResult(
                new Refusal(RefusalCode.CallerRefused, "this door is for relays of other grids, which ask for themselves")
            );
        if (WalletNames.Check(PathValue("account"), PathValue("payment")) is { } misnamed)
            return new ProblemResult(misnamed);
        if (!(await operation.Route.ReadAsync(this)).Is(out var arguments, out var refusal))
            return new ProblemResult(refusal);
        if (operation.Route.BodyType is null && BodyReader.Absent(http) is { } unexpected)
            return new ProblemResult(unexpected);

        var answer = await operation.Call(http.Grid(), arguments, http.RequestAborted);

        // Lists that the grid accepted apply here from the next request on, not from the next refresh.
        if (operation.CarriesRevocationLists && arguments is AuthorityFile published && answer.Refusal is null)
            http.RequestServices.GetRequiredService<AuthorityIntake>().Take(published);
        return Answering.Result(answer, OperationJson.Answer<TAnswer>());
    }

    public string? Text(string name) => PathValue(name) ?? (string?)http.Request.Query[name];

    public Task<Outcome<T>> BodyAsync<T>(JsonTypeInfo<T> type)
        where T : notnull => BodyReader.ReadAsync(http, type);

    private string? PathValue(string name) => http.GetRouteValue(name) as string;
}
