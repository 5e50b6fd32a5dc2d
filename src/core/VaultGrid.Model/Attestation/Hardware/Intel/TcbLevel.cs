using System.Text.Json;

namespace VaultGrid.Model.Tee;

/// <summary>What Intel says of one level of a platform, a TDX module or a quoting enclave.</summary>
internal sealed record TcbLevel(string Status, IReadOnlyList<string> Advisories)
{
    // From best to worst. Any other status, such as OutOfDate or Revoked, is never accepted.
    private static readonly string[] Current =
    [
        "UpToDate",
        "SWHardeningNeeded",
        "ConfigurationNeeded",
        "ConfigurationAndSWHardeningNeeded",
    ];

    public static TcbLevel UpToDate { get; } = new(Current[0], []);

    /// <summary>Below every level that Intel lists.</summary>
    public static TcbLevel None { get; } = new("none", []);

    private int Rank => Array.IndexOf(Current, Status) is >= 0 and var rank ? rank : Current.Length;

    public static TcbLevel Of(JsonElement level) => new(level.Text("tcbStatus"), level.Items("advisoryIDs", JsonMembers.Text));

    /// <summary>Reads levels that are told by one security version, newest first.</summary>
    public static Func<int, TcbLevel> BySvn(JsonElement identity)
    {
        var levels = identity.Items("tcbLevels", level => (Svn: level.GetProperty("tcb").Number("isvsvn"), Level: Of(level)));
        return svn => levels.Where(one => one.Svn <= svn).Select(one => one.Level).FirstOrDefault(None);
    }

    /// <summary>The worst of a machine's levels decides, and the advisories of all apply.</summary>
    public static TeeVerdict Judge(IReadOnlyList<TcbLevel> levels, IReadOnlyCollection<string> accepted)
    {
        var worst = levels.MaxBy(level => level.Rank)!;
        string[] advisories = [.. levels.SelectMany(level => level.Advisories).Distinct().Order(StringComparer.Ordinal)];
        string[] open = [.. advisories.Except(accepted, StringComparer.OrdinalIgnoreCase)];
        var said = $"Intel calls its firmware {worst.Status}";
        TeeVerdict verdict = worst switch
        {
            { Rank: 0 } => new(null, $"Intel's quoting enclave signed it, and {said}"),
            _ when ReferenceEquals(worst, None) => new(TeeFault.Firmware, "its firmware is below every level that Intel lists"),
            _ when worst.Rank == Current.Length || advisories.Length == 0 => new(TeeFault.Firmware, said),
            _ when open.Length > 0 => new(TeeFault.Firmware, $"{said}; not accepted: {string.Join(", ", open)}"),
            _ => new(null, $"Intel's quoting enclave signed it. {said}, for advisories that are accepted"),
        };
        return verdict with { TcbStatus = worst.Status, Advisories = advisories };
    }
}
