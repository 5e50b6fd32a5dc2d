using System.Globalization;
using System.Text;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Client;

/// <summary>
/// What a client keeps from one run to the next. It is a cache: lists in it are verified like any others, and a file that can't be read
/// or written counts as absent.
/// </summary>
internal sealed class LearnedFolder(string directory)
{
    public static LearnedFolder? At(string? directory) => string.IsNullOrEmpty(directory) ? null : new LearnedFolder(directory);

    /// <summary>Takes the lists that were kept under the same first Root.</summary>
    /// <returns>False if there are none.</returns>
    public bool Teach(KnownAuthorities authorities, DateTimeOffset now)
    {
        if (Load($"{NameOf(authorities.Current)}.pem") is not { } pem || !AuthorityBundle.ParsePem(pem).Is(out var bundle, out _))
            return false;
        _ = authorities.Take(bundle, now);
        return true;
    }

    /// <summary>Keeps the lists; false if that failed.</summary>
    public bool Keep(KnownAuthorities authorities, DateTimeOffset now)
    {
        // Another program may have kept newer lists meanwhile.
        _ = Teach(authorities, now);
        var known = authorities.Current;
        return Save($"{NameOf(known)}.pem", known.ToBundle().ToPem());
    }

    /// <summary>When these very sites were last asked for lists. One site's answer says nothing of what another has.</summary>
    public DateTimeOffset? LastAsked(TrustedAuthorities known, IReadOnlyList<Uri> sites) => TimeOf(Load(NameOf(known, sites)));

    public void KeepAsked(TrustedAuthorities known, IReadOnlyList<Uri> sites, DateTimeOffset time) =>
        Save(NameOf(known, sites), $"{time:O}");

    public SiteStanding? StandingOf(Uri site) =>
        Load(NameOf(site))?.Split(' ') is [var count, var until, var reason]
        && ushort.TryParse(count, CultureInfo.InvariantCulture, out var failures)
        && TimeOf(until) is { } end
            ? new SiteStanding(site, failures, end, reason)
            : null;

    public void Keep(SiteStanding site) =>
        Save(NameOf(site.Address), site.Failures == 0 ? "" : $"{site.Failures} {site.AvoidedUntil:O} {site.Reason}");

    private static string NameOf(TrustedAuthorities known) => $"lists-{known.Roots[0].ThumbprintHex[..16]}";

    private static string NameOf(TrustedAuthorities known, IReadOnlyList<Uri> sites) =>
        $"{NameOf(known)}-{Convert.ToHexStringLower(Hash256.Sha256(Encoding.UTF8.GetBytes(string.Join(',', sites))).AsSpan()[..8])}.asked";

    private static string NameOf(Uri site) => $"site-{Uri.EscapeDataString(site.Authority)}";

    private static DateTimeOffset? TimeOf(string? text) =>
        DateTimeOffset.TryParseExact(text, "O", CultureInfo.InvariantCulture, DateTimeStyles.None, out var time) ? time : null;

    private string? Load(string name)
    {
        var path = Path.Combine(directory, name);
        try
        {
            return File.Exists(path) ? File.ReadAllText(path, Encoding.UTF8) : null;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    private bool Save(string name, string text)
    {
        try
        {
            DurableFile.CreateDirectory(directory);
            DurableFile.Write(Path.Combine(directory, name), text);
            return true;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }
}
