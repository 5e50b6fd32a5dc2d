namespace VaultGrid.Testing;

/// <summary>The clock that tests wait and date by: the system's, or the simulated one while a test runs on the loop.</summary>
public static class TestClock
{
    public static TimeProvider Current { get; set; } = TimeProvider.System;

    public static DateTimeOffset Now => Current.GetUtcNow();
}
