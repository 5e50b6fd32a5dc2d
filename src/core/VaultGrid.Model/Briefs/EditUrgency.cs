namespace VaultGrid.Model;

/// <summary>A change of a key's policy waits only for the open changes that are at least as urgent.</summary>
public enum EditUrgency
{
    /// <summary>Any other change.</summary>
    None,

    /// <summary>It ends a freeze. A payee whose removal is open must not be paid by that.</summary>
    Lift,

    /// <summary>It takes payees or phones away, and does nothing else.</summary>
    Removal,
}
