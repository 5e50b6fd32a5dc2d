namespace VaultGrid.Client;

/// <summary>
/// A log's chains, compared with the devices that a cluster's administrators named. It means something only after
/// <see cref="AuditSource.VerifyAsync"/> has passed.
/// </summary>
/// <param name="Missing">Devices that are or were members, and of which the log has no entry.</param>
/// <param name="Silent">Members that didn't sign the end of their chain, so its newest entries may be cut off.</param>
/// <param name="Unnamed">Chains of devices that were never members. Whoever has a CA's key can write one.</param>
public sealed record AuditCoverage(
    IReadOnlyList<DevicePin> Missing,
    IReadOnlyList<DevicePin> Silent,
    IReadOnlyList<AuditChainStatus> Unnamed
)
{
    /// <summary>
    /// Compares a log with the pins of its cluster. Update them first:
    /// <see cref="GridVerifier.GetClusterAsync(ClusterId, CancellationToken)"/>.
    /// </summary>
    public static AuditCoverage Of(AuditSource source, PinSet pins)
    {
        ArgumentNullException.ThrowIfNull(source);
        ArgumentNullException.ThrowIfNull(pins);
        var devices = pins.For(source.Log.Cluster).Devices;
        var chains = source.Log.Chains.Where(chain => chain.Number > 0).ToList();
        var present = devices.ToLookup(device => chains.Exists(chain => IsOf(chain, device)));
        return new AuditCoverage(
            [.. present[false]],
            [.. present[true].Where(device => device.Member && source.Ends.All(end => end.Chain != device.Key))],
            [.. chains.Where(chain => !devices.Any(device => IsOf(chain, device)))]
        );
    }

    private static bool IsOf(AuditChainStatus chain, DevicePin device) => chain.Chain == device.Key && chain.Node == device.Node;
}
