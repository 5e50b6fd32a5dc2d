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
        for (var held = 50; await Task.WhenAny(pressed, Task.Delay(held)) != pressed; held *= 2)
            line.Set(!line.IsHigh);

        Assert.True(await pressed);
        File.Delete(line.Path);
    }
}
