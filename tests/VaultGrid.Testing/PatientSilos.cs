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
        ("Sessions__StepTimeout", 25),
        ("Sessions__Deadline", 28),
        ("SharedKeys__StepTimeout", 25),
        ("SharedKeys__Deadline", 28),
    ];

    public PatientSilos()
    {
        foreach (var (name, seconds) in Timeouts)
            Environment.SetEnvironmentVariable($"VaultGrid__Grains__{name}", $"00:00:{seconds}");
    }
}
