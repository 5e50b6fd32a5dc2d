namespace VaultGrid.Silo.Webhooks;

/// <summary>How a silo delivers to webhooks. Give all silos the same.</summary>
public sealed class WebhookOptions
{
    /// <summary>Where these options stand in the configuration.</summary>
    public const string Section = "VaultGrid:Webhooks";

    /// <summary>Networks such as <c>10.20.0.0/16</c> in which receivers may be, although they are not public.</summary>
    /// <value>None.</value>
    public IList<string> PrivateNetworks { get; } = [];

    /// <summary>A PEM file with the CAs of the receivers' certificates.</summary>
    /// <value>The system's CAs.</value>
    public string? Authorities { get; set; }

    /// <summary>
    /// A file of 32 random bytes, with which this silo seals and opens the webhooks' secrets. It is made when it is first needed. Silos
    /// may have different ones.
    /// </summary>
    /// <value><c>webhook.key</c> beside the configuration file.</value>
    public string? KeyFile { get; set; }

    /// <summary>Where approvers reach the web console, such as <c>https://vault.example.com:8443/console/</c>.</summary>
    /// <value>None: notices have no link.</value>
    public Uri? ConsoleUrl { get; set; }

    /// <summary>How long a try may take, from resolving the name to the answer's headers.</summary>
    /// <value>15 seconds.</value>
    public TimeSpan Timeout { get; set; } = TimeSpan.FromSeconds(15);

    /// <summary>The pauses between the tries of one event. After the last, it is given up.</summary>
    /// <value>5 seconds, 5 and 30 minutes, then 2, 5, 10, 14, 20 and 24 hours.</value>
    public IList<TimeSpan> RetryDelays { get; } = [];
}
