namespace VaultGrid.Grains.Grid;

internal sealed partial class GridGrain
{
    [LoggerMessage(EventId = 4301, Level = LogLevel.Information, Message = "Silo {Silo} has {Count} enclaves")]
    private static partial void LogAttached(ILogger logger, string silo, int count);

    [LoggerMessage(
        EventId = 4302,
        Level = LogLevel.Warning,
        Message = "Silo {Silo} was not heard of for {Days} days: its enclaves are none of the grid's any more"
    )]
    private static partial void LogGone(ILogger logger, string silo, int days);
}
