namespace VaultGrid.Node;

/// <summary>How a part or the switch runs.</summary>
internal sealed record NodeSettings(NodeDirectory Directory)
{
    public string Mailbox { get; init; } = Directory.Mailbox;

    /// <summary>The directory of a board's lines; null on one machine.</summary>
    public string? Gpio { get; init; }

    /// <summary>How long the outer part gathers work that doesn't fill the mailbox.</summary>
    public TimeSpan Every { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>How long the outer part waits for a platform's answer.</summary>
    public TimeSpan Silence { get; init; } = TimeSpan.FromSeconds(5);

    public TimeSpan EntropyPatience { get; init; } = TimeSpan.FromSeconds(20);

    /// <summary>The bytes of the audit log, unless <c>--audit-limit</c> names others.</summary>
    public long LogLimit { get; init; } = 1L << 30;

    public long LogFileBytes { get; init; } = 32 * 1024;

    public TimeProvider Time { get; init; } = TimeProvider.System;

    /// <summary>Told of each step of a commit: where tests cut the power.</summary>
    public Action<CommitStep>? Probe { get; init; }

    public Lines Lines => new(Gpio ?? Directory.Shared);
}
