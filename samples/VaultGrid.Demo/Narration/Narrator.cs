using System.Diagnostics;
using System.Globalization;

namespace VaultGrid.Demo;

/// <summary>Tells what happens in plain words: one heading for each act, one line for each thing. Colours on a terminal only.</summary>
internal sealed class Narrator(TextWriter output, bool terminal) : IProgress<string>
{
    private readonly long _start = Stopwatch.GetTimestamp();
    private TextWriter _output = output;

    public string Elapsed => $"{Stopwatch.GetElapsedTime(_start).TotalSeconds.ToString("0.0", CultureInfo.InvariantCulture)} s";

    public void Act(string title)
    {
        Blank();
        _output.WriteLine(Styled("1", title) + Styled("2", $"   ({Elapsed})"));
    }

    /// <summary>Plays an act and tells only its summary. If the act fails, all of it is told.</summary>
    public async Task BrieflyAsync(Func<Task> play, string summary)
    {
        var shown = _output;
        await using var untold = new StringWriter();
        _output = untold;
        try
        {
            await play();
        }
        catch
        {
            await shown.WriteAsync(untold.ToString());
            throw;
        }
        finally
        {
            _output = shown;
        }

        Done(summary);
    }

    public void Say(string what) => _output.WriteLine($"   {what}");

    /// <summary>Something that was asked for and done.</summary>
    public void Done(string what) => Say($"{Styled("32", "done   ")}  {what}");

    /// <summary>Something that was refused, as it should be.</summary>
    public void Refused(string what, string code) => Say($"{Styled("33", "refused")}  {what}: {code}");

    public void Failed(string what) => Say($"{Styled("31;1", "FAILED ")}  {what}");

    public void Blank() => _output.WriteLine();

    void IProgress<string>.Report(string value) => Say(value + " …");

    private string Styled(string style, string text) => terminal ? $"\e[{style}m{text}\e[0m" : text;
}
