namespace VaultGrid.Client.Grains;

/// <summary>Where a grain client finds the silos.</summary>
public sealed class GrainClientOptions
{
    /// <summary>The section of the configuration.</summary>
    public const string Section = "VaultGrid:GrainClient";

    /// <summary>The silos' PostgreSQL database, as a connection string or URL. The relays' role will do.</summary>
    public string Connection { get; set; } = "";

    /// <summary>The silos' cluster id.</summary>
    /// <value><c>vaultgrid</c>.</value>
    public string ClusterId { get; set; } = "vaultgrid";

    /// <summary>The silos' service id.</summary>
    /// <value><c>vaultgrid</c>.</value>
    public string ServiceId { get; set; } = "vaultgrid";
}
