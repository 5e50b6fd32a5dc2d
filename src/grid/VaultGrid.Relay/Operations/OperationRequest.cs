using System.Text.Json.Serialization.Metadata;
using VaultGrid.Client.Operations;
using VaultGrid.Grains;

namespace VaultGrid.Relay;

/// <summary>
/// Serves one call, by REST or gRPC: reads the operation's arguments, and calls the grid on behalf of the verified caller.
/// </summary>
internal abstract class OperationRequest(HttpContext http) : IOperationVisitor<IResult>, IRequestReader
{
    protected HttpContext Http => http;

    public async Task<IResult> VisitAsync<TArguments, TAnswer>(Operation<TArguments, TAnswer> operation)
        where TArguments : notnull
        where TAnswer : notnull
    {
        if (operation.Audience == Audience.Relays && http.Features.Get<Caller>() is not { Identity.Role: CertificateRole.Relay })
            return new ProblemResult(
                new Refusal(RefusalCode.CallerRefused, "this route is for relays of other grids, which ask for themselves")
            );
        if (WalletNames.Check(PathValue("account"), PathValue("payment")) is { } misnamed)
            return new ProblemResult(misnamed);
        if (!(await operation.Route.ReadAsync(this)).Is(out var arguments, out var refusal))
            return new ProblemResult(refusal);
        if (operation.Route.BodyType is null && CheckNoBody() is { } unexpected)
            return new ProblemResult(unexpected);
        if (arguments is EventQuery events)
            return await AnswerEventsAsync(events);
        if (ReferenceEquals(operation, AuthorityOperations.GetAuthorities) && OwnLists() is { } lists)
            return Answer(lists, OperationJson.Answer<AuthorityFile>());
        if (!(await operation.Call(http.Grid(), arguments, http.RequestAborted)).Is(out var answer, out refusal))
            return new ProblemResult(refusal);

        if (operation.PaymentStep.IsTaken(answer))
            http.RequestServices.GetRequiredService<CallerLimits>().Payments.Take(http.Features.Get<Caller>()!.ToString());

        // Lists that the grid accepted apply here from the next request on, not from the next refresh.
        if (operation.CarriesRevocationLists && arguments is AuthorityFile published)
            http.RequestServices.GetRequiredService<AuthorityIntake>().Take(published);
        return Answer(answer, OperationJson.Answer<TAnswer>());
    }

    public abstract string? Text(string name);

    public abstract Task<Outcome<T>> BodyAsync<T>(JsonTypeInfo<T> type)
        where T : notnull;

    protected virtual async Task<IResult> AnswerEventsAsync(EventQuery query) =>
        (await EventPolling.ListAsync(http, query)).Is(out var page, out var refusal)
            ? Answer(page, OperationJson.Answer<EventPage>())
            : new ProblemResult(refusal);

    protected abstract string? PathValue(string name);

    protected abstract Refusal? CheckNoBody();

    protected abstract IResult Answer<T>(T answer, JsonTypeInfo<T> type)
        where T : notnull;

    private static bool Forwards(IVaultGridProvider grid) => grid is UpstreamRelay || RelayAddons.IsBehindAirGap(grid);

    // Clients refresh often. A relay that forwards has the grid's lists already, and an air gap may lie behind it.
    private AuthorityFile? OwnLists() =>
        http.Request.GetTypedHeaders().CacheControl is { MaxStale: true }
        && Forwards(http.RequestServices.GetRequiredService<IVaultGridProvider>())
            ? new AuthorityFile(http.RequestServices.GetRequiredService<KnownAuthorities>().Current.ToBundle().ToPem())
            : null;
}
