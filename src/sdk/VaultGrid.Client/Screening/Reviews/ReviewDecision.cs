namespace VaultGrid.Client;

/// <summary>What a <see cref="Reviewer"/> decides.</summary>
public enum ReviewDecision
{
    /// <summary>A payment that waits ends, and a deposit stays held.</summary>
    Refuse = 0,

    /// <summary>What waits may go on, and so may a frozen deposit.</summary>
    Clear = 1,

    /// <summary>A waiting or refused deposit is left where it is.</summary>
    Block = 2,

    /// <summary>What is still there of a cleared or released deposit is held again.</summary>
    Freeze = 3,
}
