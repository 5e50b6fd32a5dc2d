namespace VaultGrid.Simulation;

/// <summary>
/// Lives of two or three operations on a shared key, each with a liar or a loss beside it. Faults between two steps that are each right
/// are rare among all kinds of steps.
/// </summary>
internal static class KeyPlans
{
    private static readonly string[] Operations =
    [
        "back-up-key",
        "test-backup",
        "restore-key",
        "away-in-restore",
        "refresh",
        "reshare",
        "lose-node,attend",
        "change-policy",
        "reject-policy",
    ];

    private static readonly string[] Adversaries = ["lie", "forge-history", "lose-at-word"];

    public static List<string> Draw(Dice dice)
    {
        var steps = new List<string>();
        for (var left = dice.Between(2, 3); left > 0; left--)
        {
            steps.AddRange(dice.Some(dice.Between(1, 2), Adversaries));
            steps.AddRange(dice.Of(Operations).Split(','));
            if (dice.OneIn(2))
                steps.Add("attend");
        }

        return steps;
    }
}
