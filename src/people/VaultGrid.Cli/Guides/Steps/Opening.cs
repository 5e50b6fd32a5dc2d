using VaultGrid.Cli.Backups;

namespace VaultGrid.Cli.Guides.Steps;

/// <summary>One key's backup as its administrators open it in a guide: each leaves one file of pieces.</summary>
/// <param name="Stem">The beginning of the names of those files.</param>
/// <param name="Policy">The policy that it was made under.</param>
/// <param name="Boxes">The key, or its shares, each with the node that opens it.</param>
internal sealed record Opening(string Stem, KeyPolicy Policy, IReadOnlyList<BackupBox> Boxes)
{
    public IReadOnlyList<Participant> Holders => [.. Policy.Admins.Select(Participant.Of)];

    /// <summary>The key that opens the piece of whoever runs the command.</summary>
    public string OwnKey(Turn turn)
    {
        var own = Policy.Admins.Single(admin => Participant.Of(admin) == turn.Me).Key;
        return Boxes[0].Pieces.Any(piece => piece.Admin == own)
            ? OwnKeys.PrivateKey(turn, turn.Me!.Stem)
            : turn.Run.Need(turn.Options.RecoveryKey, $"your piece of '{Policy.KeyId}' is for your recovery key");
    }
}
