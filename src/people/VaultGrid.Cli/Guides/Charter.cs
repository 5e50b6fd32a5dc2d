using System.Text;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Guides.Places;
using VaultGrid.Cli.Rights;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Rights;

namespace VaultGrid.Cli.Guides;

/// <summary>
/// All that the officer vouches for, read from the folder at one moment. Its fingerprint, heard from the officer, is what every other
/// participant relies on.
/// </summary>
/// <param name="Salt">The officer's random choice, so that nobody can prepare two folders with one fingerprint.</param>
/// <param name="Grid">The description.</param>
/// <param name="Authorities">The CAs; only their Roots count for the fingerprint, since the lists go on.</param>
/// <param name="Policies">The administrators' policies, from the first.</param>
/// <param name="RecoveryKeys">Those of administrators who have one.</param>
/// <param name="Rights">The rights that are to be approved; null to leave them as they are.</param>
/// <param name="Backups">What is to be restored.</param>
internal sealed record Charter(
    string Salt,
    GridDescription Grid,
    TrustedAuthorities Authorities,
    IReadOnlyList<KeyPolicy> Policies,
    IReadOnlyList<PolicyAdmin> RecoveryKeys,
    GridRights? Rights,
    FolderKeys Backups
)
{
    public const string Name = "the grid";

    public const string SaltFile = "officer.salt";

    public KeyPolicy Admins => Policies[^1];

    public string Fingerprint =>
        Comparison.FingerprintOf(
            Encoding.UTF8.GetBytes(Salt),
            Grid.Canonical,
            Authorities.RootsToBytes(),
            Lines(Policies.Select(policy => policy.Hash())),
            Lines(RecoveryKeys),
            Rights?.ToUtf8() ?? [],
            Lines(Backups.Hashes)
        );

    /// <summary>That of a new grid; null before the officer has written it.</summary>
    public static Charter? OfNewGrid(Turn turn, GridDescription grid)
    {
        var recovery = grid.AdminKeys.Select(admin => RecoveryKeyOf(admin, turn.Folder.RecoveryKey(admin.Who))).OfType<PolicyAdmin>();
        return Of(turn, grid, [.. recovery], GridRights.Create(1, grid.Rights).OrEnd("grid.json"), FolderKeys.None);
    }

    /// <summary>That of a grid that is rebuilt.</summary>
    public static Charter? OfOldGrid(Turn turn, GridDescription grid, FolderKeys backups) =>
        Of(turn, grid, [], SavedRights(turn.Folder), backups);

    public static GridRights? SavedRights(SharedFolder folder) =>
        File.Exists(folder.Rights) ? GridRights.Create(1, RightsFile.Read(folder.Rights)).OrEnd(folder.Rights) : null;

    public static PolicyAdmin? RecoveryKeyOf(KeyHolder admin, CertificateKey? key) =>
        key is null ? null : new PolicyAdmin(admin.Identity.Uri, key.Hash);

    private static Charter? Of(Turn turn, GridDescription grid, PolicyAdmin[] recovery, GridRights? rights, FolderKeys backups)
    {
        var authorities = SharedFolder.Sound(turn.Folder.Bundle, path => CertificateFile.ReadTrusted(path, turn.Run.Now));
        var policies = FolderPolicy.In(turn.Folder).Select(found => found.Policy).ToList();
        return turn.Folder.Word(SaltFile) is { } salt && authorities is not null && policies.Count > 0
            ? new Charter(salt, grid, authorities, policies, recovery, rights, backups)
            : null;
    }

    private static byte[] Lines<T>(IEnumerable<T> values) => Encoding.UTF8.GetBytes(string.Join('\n', values));
}
