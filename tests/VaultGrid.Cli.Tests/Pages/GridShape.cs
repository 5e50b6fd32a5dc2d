using VaultGrid.LocalGrid;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Pages;

/// <summary>The options of <c>grid up</c> that decide what a grid stores.</summary>
internal sealed record GridShape(int Clusters, int Nodes, KeyCustody Custody)
{
    /// <summary>Such a grid in a directory, with its silo in this process.</summary>
    public LocalGridOptions In(string directory) =>
        new()
        {
            Directory = directory,
            Clusters = Clusters,
            Nodes = Nodes,
            Custody = Custody,
            HasNames = true,
            Inside = new SiloInside(),
        };
}
