using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using VaultGrid.LocalGrid;

namespace VaultGrid.Testing;

/// <summary>
/// A relay in an attacker's hands: it has the real relay's key, stands in front of it, and passes on what no lie matches. A route is a
/// method and a path without <c>/v1</c> and query, where <c>*</c> stands for any text: <c>GET /clusters/1/keys/*/accounts</c>.
/// </summary>
internal sealed class LyingRelay : IAsyncDisposable
{
    private readonly Lies<RelayCall, RelayAnswer> _lies = new();
    private readonly ConcurrentQueue<(RelayCall Call, RelayAnswer Answer)> _seen = new();
    private readonly RelayProxy _proxy;

    public LyingRelay(LocalVaultGrid grid) => _proxy = new RelayProxy(grid, call => _lies.AnswerAsync(call, PassAsync));

    public Uri Address => _proxy.Address;

    /// <summary>Every call that reached the real grid in this test, with the true answer.</summary>
    public IReadOnlyCollection<(RelayCall Call, RelayAnswer Answer)> Seen => _seen;

    public Task StartAsync() => _proxy.StartAsync();

    /// <summary>Answers a route in any way; the other lies are made of this one.</summary>
    public void On(string route, Func<RelayCall, Task<RelayAnswer>> answer) => _lies.Add(route, call => Matches(route, call), answer);

    /// <summary>Edits the grid's answers. Refusals pass unchanged.</summary>
    public void Change(string route, Action<JsonNode> edit) => On(route, async call =>
        {
            var answer = await PassAsync(call);
            if (!answer.IsSuccess)
                return answer;
            var json = answer.Json;
            edit(json);
            return answer with { Body = json.ToJsonString() };
        });

    /// <summary>Keeps the calls from the grid, and answers them itself.</summary>
    public void Answer(string route, RelayAnswer answer) => On(route, _ => Task.FromResult(answer));

    /// <summary>Keeps the calls from the grid, and refuses them.</summary>
    public void Withhold(string route, RefusalCode code, int status = 404) => Answer(route, RelayAnswer.Refused(code, status));

    /// <summary>Gives the route's last true answer again, whatever is asked.</summary>
    public void Replay(string route) => Answer(route, Last(route));

    /// <summary>Asks the grid about something else, such as another key, and passes off that answer.</summary>
    public void Substitute(string route, string asked, string other) =>
        On(route, call =>
            PassAsync(
                call with
                {
                    Path = call.Path.Replace(asked, other, StringComparison.Ordinal),
                    Query = call.Query.Replace(asked, other, StringComparison.Ordinal),
                    Body = call.Body.Replace(asked, other, StringComparison.Ordinal),
                }
            )
        );

    /// <summary>The last true answer on a route.</summary>
    public RelayAnswer Last(string route) => _seen.Last(seen => Matches(route, seen.Call)).Answer;

    /// <summary>Sends a call to the real grid.</summary>
    public async Task<RelayAnswer> PassAsync(RelayCall call)
    {
        var answer = await _proxy.ForwardAsync(call);
        _seen.Enqueue((call, answer));
        return answer;
    }

    /// <summary>The relay's own question to the real grid, in the name of the grid's client.</summary>
    public Task<RelayAnswer> GetAsync(string path, string query = "") =>
        PassAsync(new RelayCall("GET", path, query, "", $"vaultgrid://client/{LocalCeremony.ClientName}"));

    public IReadOnlyList<string> EndLies() => _lies.End();

    public void Forget() => _seen.Clear();

    public ValueTask DisposeAsync() => _proxy.DisposeAsync();

    private static bool Matches(string route, RelayCall call) =>
        Regex.IsMatch($"{call.Method} {call.Path}", $"^{Regex.Escape(route).Replace(@"\*", ".*", StringComparison.Ordinal)}$");
}
