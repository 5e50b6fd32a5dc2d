namespace VaultGrid.Client;

/// <summary>When a <see cref="ListScreening"/> trusts its lists.</summary>
public sealed record ListScreeningOptions
{
    /// <summary>How long ago a file may have been written. The day that it states may be 30 days before that.</summary>
    /// <value>Seven days.</value>
    public TimeSpan MaxAge { get; init; } = TimeSpan.FromDays(7);

    /// <summary>Where each list's size is kept, by its path.</summary>
    /// <value><c>~/.local/state/vaultgrid/screener</c>.</value>
    public string StateDirectory { get; init; } = StateHome.Of("screener");

    /// <summary>True to write nothing there. New sizes are then kept in memory.</summary>
    public bool IsDryRun { get; init; }

    /// <summary>The clock.</summary>
    public TimeProvider Time { get; init; } = TimeProvider.System;
}
