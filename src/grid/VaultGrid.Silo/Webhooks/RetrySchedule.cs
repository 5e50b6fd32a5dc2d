using System.Security.Cryptography;

namespace VaultGrid.Silo.Webhooks;

/// <summary>The pauses between the tries of one event.</summary>
internal sealed class RetrySchedule(WebhookOptions options)
{
    // In thousandths. Events that failed together must not come back together.
    private const int Jitter = 100;

    private static readonly TimeSpan[] Standard =
    [
        TimeSpan.FromSeconds(5),
        TimeSpan.FromMinutes(5),
        TimeSpan.FromMinutes(30),
        TimeSpan.FromHours(2),
        TimeSpan.FromHours(5),
        TimeSpan.FromHours(10),
        TimeSpan.FromHours(14),
        TimeSpan.FromHours(20),
        TimeSpan.FromHours(24),
    ];

    private readonly IList<TimeSpan> _delays = options.RetryDelays.Count > 0 ? options.RetryDelays : Standard;

    public static TimeSpan Longest => Standard[^1];

    /// <summary>The pause after a failed try, counted from 1; null after the last. The receiver can ask for a longer one.</summary>
    public TimeSpan? After(int number, TimeSpan? asked)
    {
        if (number > _delays.Count)
            return null;
        var planned = _delays[number - 1] * (1 + (RandomNumberGenerator.GetInt32(Jitter) / 1000.0));
        if (asked is not { } wanted || wanted < planned)
            return planned;
        return wanted < Longest ? wanted : Longest;
    }
}
