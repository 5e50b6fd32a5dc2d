using System.ComponentModel.DataAnnotations;

namespace VaultGrid.Grains;

/// <summary>What whoever runs the silos says of rights: for a grid's beginning, and after a loss. The same on every silo.</summary>
public sealed class RightsOptions
{
    /// <summary>Whether every client sees and files everything as long as administrators have approved no rights.</summary>
    /// <value>No.</value>
    public bool OpenUntilApproved { get; set; }

    /// <summary>The name of the client that founds a closed grid, also one whose nodes have keys.</summary>
    /// <value>None: the first client to set up a grid of fresh nodes.</value>
    [RegularExpression("[a-z0-9-]{1,64}")]
    public string? Founder { get; set; }

    /// <summary>The cluster whose administrators approve the next rights, in place of one that is lost.</summary>
    /// <value>None: the one that the rights in force name, at first the lowest.</value>
    [Range(1, uint.MaxValue)]
    public uint? ApprovingCluster { get; set; }
}
