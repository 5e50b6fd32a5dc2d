using System.Globalization;
using System.Text;

namespace VaultGrid.Simulation;

/// <summary>What happened, twice: as a story for people, and with every call between its lines.</summary>
internal sealed class Trace(SimulatedClock clock)
{
    private readonly List<string> _story = [];
    private readonly StringBuilder _calls = new();

    public IReadOnlyList<string> Story => _story;

    public string Calls => _calls.ToString();

    private string Now => Format(clock.Elapsed);

    public static string Format(TimeSpan time) =>
        string.Create(CultureInfo.InvariantCulture, $@"{(int)time.TotalHours}:{time:mm\:ss\.fff}");

    public void Tell(string what)
    {
        _story.Add($"{Now} {what}");
        _calls.AppendLine(_story[^1]);
    }

    public void Call(string what) => _calls.Append(Now).Append("     ").AppendLine(what);
}
