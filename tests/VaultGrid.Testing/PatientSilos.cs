namespace VaultGrid.Testing;

/// <summary>
/// An assembly fixture: all silos that its tests start, in whatever way, wait for enclaves as long as their settings allow. By default they
/// take an enclave for silent after seconds, and a busy machine stalls it for longer. One that was killed is still missed at once.
/// </summary>
/// <remarks>A test of a timeout gives its silo a setting, which overrides these variables. A configuration file doesn't.</remarks>
public sealed class PatientSilos
{
    private static readonly (string Name, int Seconds)[] Timeouts =
    [
        ("StatusTimeout", 25),
        ("EnclaveTimeout", 25),
        ("Sessions:StepTimeout", 25),
        ("Sessions:Deadline", 28),
        ("SharedKeys:StepTimeout", 25),
        ("SharedKeys:Deadline", 28),
    ];

    public PatientSilos()
    {
        foreach (var (name, value) in Settings)
            Environment.SetEnvironmentVariable(name.Replace(":", "__", StringComparison.Ordinal), value);
    }

    /// <summary>The same for one grid, in an assembly whose other tests pause processes.</summary>
    public static IReadOnlyDictionary<string, string> Settings { get; } =
        Timeouts.ToDictionary(timeout => $"VaultGrid:Grains:{timeout.Name}", timeout => $"00:00:{timeout.Seconds}");
}
