namespace VaultGrid.Protocols.Dkls;

/// <summary>The checks whose failure accuses peers (<see cref="Sessions.SessionFault.Inconsistent"/>).</summary>
public enum DklsCheck
{
    /// <summary>A body has its one length, scalars are below the order, and points are in the group and not the identity.</summary>
    Form = 1,

    /// <summary>Bob chose the same bits in all columns of the OT extension.</summary>
    Extension = 2,

    /// <summary>Alice put the same α into all rows.</summary>
    Rows = 3,

    /// <summary>R_j and the salt open the commitment of round 1.</summary>
    Opening = 4,

    /// <summary>What a peer multiplied are the logarithms of its R_j and X_j.</summary>
    Input = 5,

    /// <summary>The X_j add up to the account's key.</summary>
    Key = 6,
}
