namespace VaultGrid.Client.Hosting;

internal static partial class Log
{
    [LoggerMessage(EventId = 7001, Level = LogLevel.Debug, Message = "{Operation} was answered in {Milliseconds:0} ms")]
    public static partial void Answered(ILogger logger, string operation, double milliseconds);

    [LoggerMessage(EventId = 7002, Message = "{Operation} was refused after {Milliseconds:0} ms: {Refusal}")]
    public static partial void Refused(ILogger logger, LogLevel level, string operation, double milliseconds, Refusal refusal);

    [LoggerMessage(EventId = 7003, Level = LogLevel.Error, Message = "The answer to {Operation} was not verified: {Refusal}")]
    public static partial void NotVerified(ILogger logger, string operation, Refusal refusal);

    [LoggerMessage(EventId = 7004, Level = LogLevel.Warning, Message = "There are no pins: addresses are the grid's word")]
    public static partial void NoPins(ILogger logger);

    public static void Notice(ILogger logger, ClientNotice notice)
    {
        var sentence = char.ToUpperInvariant(notice.Text[0]) + notice.Text[1..];
        if (notice.IsWarning)
            Warning(logger, sentence);
        else
            Information(logger, sentence);
    }

    [LoggerMessage(EventId = 7005, Level = LogLevel.Information, Message = "{Notice}")]
    private static partial void Information(ILogger logger, string notice);

    [LoggerMessage(EventId = 7006, Level = LogLevel.Warning, Message = "{Notice}")]
    private static partial void Warning(ILogger logger, string notice);
}
