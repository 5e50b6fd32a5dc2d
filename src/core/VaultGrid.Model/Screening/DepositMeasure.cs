namespace VaultGrid.Model;

/// <summary>What a reviewer orders for a deposit, beyond a refusal. The numbers are those of its encoding.</summary>
public enum DepositMeasure
{
    /// <summary>The verdict only clears or refuses.</summary>
    None = 0,

    /// <summary>A waiting or refused deposit is left where it is.</summary>
    Block = 1,

    /// <summary>What is still there of a cleared or released deposit is held again.</summary>
    Freeze = 2,
}
