namespace VaultGrid.Node;

/// <summary>
/// A board's lines by name: a directory of links to the <c>value</c> files of GPIO pins. Without a board the lamps are plain files.
/// </summary>
internal sealed class Lines(string directory)
{
    public static string NameOf(Lamp lamp) => $"lamp-{lamp.ToString().ToLowerInvariant()}";

    public GpioLine Power(Side side) => Line($"{side.Name()}-power");

    /// <summary>High while the side has voltage, whatever its relay was told.</summary>
    public GpioLine Fed(Side side) => Line($"{side.Name()}-fed");

    public GpioLine Done(Side side) => Line($"{side.Name()}-done");

    public Lamp? Lit => Wired.Cast<Lamp?>().FirstOrDefault(lamp => Line(NameOf(lamp!.Value)).IsHigh);

    public IEnumerable<string> LampFiles => Wired.Select(lamp => Line(NameOf(lamp)).Path);

    private IEnumerable<Lamp> Wired => Enum.GetValues<Lamp>().Where(lamp => File.Exists(Line(NameOf(lamp)).Path));

    /// <summary>Lights one lamp of those that are wired, or none.</summary>
    public void Light(Lamp? lit)
    {
        foreach (var lamp in Wired)
            Line(NameOf(lamp)).Set(lamp == lit);
    }

    private GpioLine Line(string name) => new(Path.Combine(directory, name));
}
