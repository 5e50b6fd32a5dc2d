using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Approvers;

/// <summary>A passkey that a verified policy lists for this host, with the certificate that its answers travel with.</summary>
internal sealed record EnrolledPhone(RoleCertificate Person, OwnPasskey Passkey);

/// <summary>The phones that get in. However many call, one reading of the grid runs at a time.</summary>
internal sealed class PhoneRoster(Func<Task<List<EnrolledPhone>>> read, TimeProvider time)
{
    /// <summary>So long a session can outlast its passkey, or its person's certificate.</summary>
    public static readonly TimeSpan MaxAge = TimeSpan.FromMinutes(1);

    private readonly SharedCall<List<EnrolledPhone>> _reading = new();
    private volatile Snapshot? _last;
    private DateTimeOffset _restsUntil;

    /// <summary>Between two readings. Every failed sign-in asks for one, and strangers must not use up the host's rate.</summary>
    public TimeSpan Pause { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>Asks the grid again before it answers null: the quorum may have approved a moment ago.</summary>
    public async Task<EnrolledPhone?> FindAsync(Predicate<EnrolledPhone> isWanted)
    {
        var known = _last is { } last && time.GetUtcNow() - last.Time < MaxAge ? last.Phones.Find(isWanted) : null;
        return known ?? (await _reading.RunAsync(ReadAsync, Freshness.InFlight)).Find(isWanted);
    }

    private async Task<List<EnrolledPhone>> ReadAsync()
    {
        // More than a pause is left only where the clock was set back.
        var left = _restsUntil - time.GetUtcNow();
        if (left > TimeSpan.Zero && left <= Pause)
            await Task.Delay(left, time);
        try
        {
            var began = time.GetUtcNow();
            var phones = await read();
            _last = new Snapshot(began, phones);
            return phones;
        }
        finally
        {
            _restsUntil = time.GetUtcNow() + Pause;
        }
    }

    private sealed record Snapshot(DateTimeOffset Time, List<EnrolledPhone> Phones);
}
