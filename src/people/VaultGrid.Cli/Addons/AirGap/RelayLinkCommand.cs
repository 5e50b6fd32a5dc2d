using System.Text.Json.Nodes;
using VaultGrid.Channels;

namespace VaultGrid.Cli.Relays;

/// <summary>Carries a channel over a serial device, such as a data cable or Bluetooth RFCOMM.</summary>
internal sealed class RelayLinkCommand()
    : LeafCommand(
        "link",
        "Carry a channel's messages over a serial line or Bluetooth",
        "vaultgrid relay link channel --side outer --device /dev/ttyUSB0"
    )
{
    private const int BaudMin = 300;
    private const int BaudMax = 4_000_000;

    private readonly Argument<string> _channel = Inputs.Argument("CHANNEL", "The channel's directory");
    private readonly Option<string> _side = Inputs
        .Required("--side", "This end: outer opens the device when requests wait, inner listens")
        .Among("outer", "inner");
    private readonly Option<string> _device = Inputs.Required("--device FILE", "The serial device; it is waited for if it is missing");
    private readonly Option<int> _baud = Inputs.Optional("--baud N", "The baud rate, the same at both ends", SerialOptions.DefaultBaudRate);
    private readonly Option<bool> _once = Inputs.Flag("--once", "End when the outer side has nothing left to carry");

    protected override Task<Report> RunAsync(Invocation run)
    {
        if (run.Get(_baud) is < BaudMin or > BaudMax)
            throw CommandEndedException.Usage($"--baud {run.Get(_baud)} is not a rate from {BaudMin} to {BaudMax}");
        var options = new SerialOptions { Device = run.Get(_device), BaudRate = run.Get(_baud) };
        var channel = new ChannelDirectory(run.Get(_channel));
        if (!run.Get(_once))
            run.Screen.Progress($"linking {channel.Path} over {options.Device}; Ctrl-C ends");
        return run.Get(_side) == "outer" ? CarryAsync(run, channel, options) : ListenAsync(run, channel, options);
    }

    private async Task<Report> CarryAsync(Invocation run, ChannelDirectory channel, SerialOptions options)
    {
        using var link = new OuterSerialLink(channel, options, run.Screen.Progress, run.Time);
        while (true)
        {
            var (answered, refused) = await link.CarryAsync(run.Cancellation);
            if (run.Get(_once))
            {
                var counts = new JsonObject { ["answered"] = answered, ["refused"] = refused };
                var report = new Report(counts) { Exit = refused == 0 ? ExitCode.Done : ExitCode.Refused };
                return report.Line($"{answered} answered, {refused} refused");
            }

            await Task.Delay(options.Poll, run.Time, run.Cancellation);
        }
    }

    private async Task<Report> ListenAsync(Invocation run, ChannelDirectory channel, SerialOptions options)
    {
        using var link = new InnerSerialLink(channel, options, run.Screen.Progress, run.Time);
        do
        {
            await link.ListenAsync(run.Cancellation);
        } while (!run.Get(_once));
        return new Report(new JsonObject()).Line("the outer side has nothing left to carry");
    }
}
