namespace VaultGrid.Client.Device;

/// <summary>How a device chooses platforms and how long it waits.</summary>
public sealed record DeviceOptions
{
    /// <summary>The name of the platform to try first; by default the first by name. Afterwards it is the one that answered last.</summary>
    public string? Platform { get; init; }

    /// <summary>
    /// After this long without a word a platform counts as down: 10 seconds. One that waits for a node says so every second.
    /// </summary>
    public TimeSpan Silence { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>How long each platform has to bring a node's answer: one minute. Give at least two of the node's cycles.</summary>
    public TimeSpan Patience { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>How long an instruction holds: 15 minutes, at most 7 days. A platform can delay it for that long.</summary>
    public TimeSpan Life { get; init; } = TimeSpan.FromMinutes(15);

    /// <summary>Told when a node keeps the device waiting, and when a platform is given up.</summary>
    public Action<string>? Progress { get; init; }

    /// <summary>The clock that expiries go by.</summary>
    public TimeProvider Time { get; init; } = TimeProvider.System;
}
