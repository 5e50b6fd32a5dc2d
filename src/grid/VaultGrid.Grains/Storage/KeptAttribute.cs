namespace VaultGrid.Grains;

/// <summary>Asks for the grain's record of a name, as a <see cref="Kept{TState}"/>.</summary>
/// <param name="name">The record's name: unique over all grain classes, since storage finds a record by it and the grain's key.</param>
[AttributeUsage(AttributeTargets.Parameter)]
internal sealed class KeptAttribute(string name) : Attribute, IFacetMetadata, IPersistentStateConfiguration
{
    public string StateName => name;

    /// <summary>
    /// For grains that are mostly new: the activation reads nothing, and takes the record for a new one until it asks for it.
    /// </summary>
    public bool ReadOnDemand { get; set; }

    /// <summary>The one store that there is.</summary>
    public string? StorageName => null;
}
