using System.Collections.Concurrent;

namespace VaultGrid.Model.Certificates;

/// <summary>
/// The certificates whose holders were seen using them, until the grid is told. Each is noted once a day. Safe from any thread.
/// </summary>
public sealed class CertificateSightings
{
    /// <summary>The most certificates in one report to the grid.</summary>
    public const int MostAtOnce = 200;

    private const int Limit = 4096;
    private static readonly TimeSpan Again = TimeSpan.FromDays(1);

    private readonly ConcurrentDictionary<RoleCertificate, DateTimeOffset> _noted = new();
    private readonly ConcurrentDictionary<RoleCertificate, DateTimeOffset> _unreported = new();

    /// <summary>How late a sighting may be reported. A later one could tell of a certificate that its holder has replaced since.</summary>
    public static TimeSpan LongestDelay { get; } = TimeSpan.FromHours(1);

    /// <summary>Notes a certificate whose holder has proved to have its key.</summary>
    public void Note(RoleCertificate certificate, DateTimeOffset now)
    {
        if (_noted.TryGetValue(certificate, out var last) && (now - last).Duration() < Again)
            return;
        if (_unreported.Count >= Limit)
            return;
        if (_noted.Count >= Limit)
            _noted.Clear();
        _noted[certificate] = now;
        _unreported[certificate] = now;
    }

    /// <summary>The next report.</summary>
    public IReadOnlyList<RoleCertificate> Unreported(DateTimeOffset now)
    {
        Reported(_unreported.Where(seen => now - seen.Value > LongestDelay).Select(seen => seen.Key));
        return [.. _unreported.Keys.Take(MostAtOnce)];
    }

    /// <summary>Forgets what the grid was told.</summary>
    public void Reported(IEnumerable<RoleCertificate> certificates)
    {
        ArgumentNullException.ThrowIfNull(certificates);
        foreach (var certificate in certificates)
            _unreported.TryRemove(certificate, out _);
    }
}
