using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using VaultGrid.Cli.Keys;
using VaultGrid.Cli.Requests;
using VaultGrid.Client;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Json;

namespace VaultGrid.Cli.Approvers;

/// <summary>One call of a page: who makes it, and what they send.</summary>
internal sealed class ApproverCall(Invocation run, HttpContext http, IApproverDoor door, RoleCertificate? person, JsonObject body)
{
    public Invocation Run => run;

    public HttpContext Http => http;

    public RoleCertificate Person => person ?? throw new InvalidOperationException("Nobody is admitted on an open route.");

    /// <inheritdoc cref="IApproverDoor.Now"/>
    public DateTimeOffset Now => door.Now(http);

    public byte[] Sign(byte[] statement) => door.Sign(http, statement);

    /// <inheritdoc cref="IApproverDoor.CheckConcernsAsync"/>
    public Task CheckConcernsAsync(Request request) => door.CheckConcernsAsync(Person, request);

    public string Route(string name) => (string)http.GetRouteValue(name)!;

    /// <summary>A parameter of the query; null where it is left out.</summary>
    public string? Query(string name) => http.Request.Query[name];

    /// <summary>A listing's query, for the page that is asked for.</summary>
    public T Paged<T>(T query)
        where T : PageQuery =>
        query with
        {
            After = Query("after"),
            Limit = int.TryParse(Query("limit"), out var limit) ? limit : PageQuery.LimitMax,
        };

    /// <summary>Files a change of the key for the reason that was typed, or for <paramref name="purpose"/>.</summary>
    public async Task<FiledProposal> ProposeAsync(NamedKey key, KeyAction action, string? purpose = null, RequestId? id = null)
    {
        var terms = await RequestOptions.DefaultTermsAsync(run, purpose ?? Reason());
        return await ChangeFiling.FileAsync(run, key.Cluster, KeyTerms.Of(key), action, terms with { Id = id ?? terms.Id });
    }

    /// <summary>Null for a field that was left empty.</summary>
    public string? OptionalText(string member) =>
        body[member] is JsonValue value && value.TryGetValue(out string? text) && !string.IsNullOrWhiteSpace(text) ? text.Trim() : null;

    public string Text(string member) => OptionalText(member) ?? throw CommandEndedException.Usage($"the {member} is missing");

    public Hash256 Hash(string member) =>
        Hash256.TryParse(Text(member), out var hash) ? hash : throw CommandEndedException.Usage($"'{member}' is not a hash");

    public Hash256? OptionalHash(string member) => OptionalText(member) is null ? null : Hash(member);

    public byte[] Bytes(string member) =>
        Hex.TryDecode(Text(member), out var bytes) ? bytes : throw CommandEndedException.Usage($"'{member}' is not hex");

    /// <summary>Why the person does it: one line of visible text.</summary>
    public string Reason()
    {
        var reason = PlainText.Tidy(Text("reason"));
        return reason.Length <= Rejection.ReasonLimit && PlainText.FirstUnseen(reason) is null
            ? reason
            : throw CommandEndedException.Usage($"a reason is one line of at most {Rejection.ReasonLimit} visible characters");
    }
}
