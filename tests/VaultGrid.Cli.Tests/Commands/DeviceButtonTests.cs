using System.Text.Json.Nodes;
using VaultGrid.Cli.Running;
using VaultGrid.Cli.UserDevices;
using VaultGrid.Tunnels;

namespace VaultGrid.Cli.Tests.Commands;

public sealed class DeviceButtonTests
{
    [Fact]
    public async Task A_press_approves_and_a_button_that_is_stuck_or_untouched_does_not()
    {
        var line = new GpioLine(Path.GetTempFileName());
        foreach (var level in (bool[])[true, false])
        {
            line.Set(level);
            Assert.False(await DeviceButton.IsPressedAsync(line, TimeSpan.FromMilliseconds(150), default));
        }

        var pressed = DeviceButton.IsPressedAsync(line, TimeSpan.FromMinutes(1), default);
        for (var held = 50; !pressed.IsCompleted; held *= 2)
        {
            await Task.Delay(held);
            line.Set(!line.IsHigh);
        }

        Assert.True(await pressed);
        File.Delete(line.Path);
    }

    [Fact]
    public async Task Press_for_a_question_that_has_lapsed_approves_no_other()
    {
        var (shown, presses) = (new List<Report>(), new Queue<bool>([false, true, false, false, true, true, true]));
        var questions = new ButtonQuestions(report =>
        {
            shown.Add(report);
            return Task.FromResult(presses.Dequeue());
        });
        var question = new Report(new JsonObject());

        var answers = new List<bool>();
        while (presses.Count > 0)
            answers.Add(await questions.AskAsync(question));

        Assert.Equal([false, false, false, true, true], answers);
        Assert.Equal([true, false, true, false, false, true, true], shown.Select(report => report == question));
    }
}
