using System.Text.Json.Nodes;

namespace VaultGrid.Cli.UserDevices;

/// <summary>
/// The questions of a PC on a device with a button. One that lapses may still be being read, so the next press approves nothing. Otherwise
/// the PC could put another question in its place just before the press.
/// </summary>
/// <param name="isPressed">Shows something, and says whether the button was pressed in time.</param>
internal sealed class ButtonQuestions(Func<Report, Task<bool>> isPressed)
{
    private bool _hasLapsed;

    public async Task<bool> AskAsync(Report question)
    {
        if (
            _hasLapsed
            && !await isPressed(new Report(new JsonObject()).Line("the last question has lapsed; this press only shows the next"))
        )
            return false;
        _hasLapsed = !await isPressed(question);
        return !_hasLapsed;
    }
}
