namespace VaultGrid.Node;

/// <summary>What feeds the two sides.</summary>
internal interface ISwitchDriver
{
    /// <summary>Feeds one side until it has done its part, and comes back only when it is off again. False where it failed.</summary>
    bool Feed(Side side, CancellationToken cancellationToken);
}
