using System.Text.RegularExpressions;

namespace VaultGrid.Agent.Tests;

/// <summary>The requests that an agent's log names, each once.</summary>
internal sealed partial class FiledRequests(Func<string> log)
{
    private int _taken;

    public IReadOnlyList<string> All => [.. Id().Matches(log()).Select(match => match.Groups[1].Value).Distinct()];

    public bool HasNext => All.Count > _taken;

    /// <summary>Waits for the one after those that were taken.</summary>
    public async Task<string> NextAsync()
    {
        await Wait.UntilAsync(() => $"a request is filed:\n{log()}", () => Task.FromResult(HasNext));
        return All[_taken++];
    }

    [GeneratedRegex("request ([0-9a-f-]{36})")]
    private static partial Regex Id();
}
