using VaultGrid.Channels;

namespace VaultGrid.Cli.UserDevices;

/// <summary>The serial line between a device and its PC.</summary>
internal sealed class LineOptions(string example) : OptionGroup
{
    private readonly Option<string> _line = Inputs.Required("--line FILE", $"The serial port of the cable, such as {example}");
    private readonly Option<int> _baud = Inputs.Optional(
        "--baud N",
        "The line's baud rate, which USB ignores",
        SerialOptions.DefaultBaudRate
    );

    public SerialOptions Read(Invocation run) =>
        run.Get(_baud) > 0
            ? new SerialOptions { Device = run.Get(_line), BaudRate = run.Get(_baud) }
            : throw CommandEndedException.Usage("--baud is more than 0");
}
