using System.Globalization;

namespace VaultGrid.Agent;

/// <summary>Which of a key's pairs is meant: the child at a path, or a Domain's master key. It is written behind an <c>@</c>.</summary>
/// <param name="Path">The path; <c>m</c> in a Domain.</param>
/// <param name="Master">The version of the master key; 0 for other keys.</param>
public sealed record KeyPlace(DerivationPath Path, uint Master = 0)
{
    public static KeyPlace OfMaster(uint version) => new(DerivationPath.Master, version);

    /// <summary>Reads a path, or a version from 1.</summary>
    public static Outcome<KeyPlace> Parse(string text) =>
        uint.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var version) && version > 0
            ? OfMaster(version)
            : DerivationPath.Parse(text).Then<KeyPlace>(path => new KeyPlace(path));

    /// <summary>Takes <c>KEY</c> or <c>KEY@PLACE</c> apart.</summary>
    public static Outcome<(string Key, KeyPlace? Place)> Split(string text) =>
        text.Split('@', 2) is [var key, var place] ? Parse(place).Then<(string, KeyPlace?)>(parsed => (key, parsed)) : (text, null);

    /// <summary>The pairs that front ends without paths can mean, the usual one first.</summary>
    internal static IReadOnlyList<KeyPlace> UsualOf(KeyDescription key) =>
        key switch
        {
            // Ciphertexts name a symmetric key by its id, so that must follow neither its policy nor its rotations.
            { Type: KeyType.Symmetric } => [new(DerivationPath.Master)],
            { Masters: [_, ..] masters } => [.. masters.Select(OfMaster)],
            { Policy.Paths: [_, ..] paths } =>
            [
                .. paths
                    .Select(pattern => new KeyPlace(DerivationPath.Parse(pattern.ToString().Replace('*', '0')).Value))
                    .OrderBy(place => place.Path.Depth > 0),
            ],
            _ => [new(DerivationPath.Master)],
        };

    /// <summary>True if the key has this pair, and its policy lets it sign.</summary>
    internal bool IsOf(KeyDescription key) =>
        UsualOf(key).Contains(this) || (Master == 0 && key.Policy?.Paths.Any(pattern => pattern.Allows(Path)) == true);

    public override string ToString() => Master == 0 ? Path.ToString() : Master.ToString(CultureInfo.InvariantCulture);
}
