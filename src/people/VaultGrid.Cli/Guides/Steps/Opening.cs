using VaultGrid.Cli.Backups;

namespace VaultGrid.Cli.Guides.Steps;

/// <summary>One key's backup as its administrators open it in a guide: each leaves one file of pieces.</summary>
/// <param name="Stem">The beginning of the names of those files.</param>
/// <param name="Policy">The policy that it was made under.</param>
/// <param name="Boxes">The key, or its shares, each with the node that opens it.</param>
internal sealed record Opening(string Stem, KeyPolicy Policy, IReadOnlyList<BackupBox> Boxes)
{
    public IReadOnlyList<Participant> Holders => [.. Policy.Admins.Select(Participant.Of)];
}
