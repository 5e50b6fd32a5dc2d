using System.Collections.Immutable;

namespace VaultGrid.Enclave;

/// <summary>
/// Every device that a membership record of this cluster has named (Enclave/SPEC.md, "Named enclaves"). Derived from the records, and not
/// stored. Immutable.
/// </summary>
internal sealed class DeviceHistory
{
    /// <summary>Before the first record of version 2.</summary>
    public static readonly DeviceHistory None = new([]);

    // The most recently named last.
    private readonly ImmutableArray<KeyHolder> _devices;

    private DeviceHistory(ImmutableArray<KeyHolder> devices) => _devices = devices;

    /// <summary>The history after the next record.</summary>
    public DeviceHistory With(MembershipRecord record)
    {
        if (record.Devices is not { } devices)
            return this;
        KeyHolder[] named = [.. record.Nodes.Zip(devices.Keys, (index, key) => new KeyHolder(new NodeId(record.Cluster, index), key))];
        return new DeviceHistory([.. _devices.Except(named), .. named]);
    }

    /// <summary>True if some record names this key for this node.</summary>
    public bool Contains(KeyHolder device) => _devices.Contains(device);

    /// <summary>True if the newest record that names a key for the node names another one.</summary>
    public bool HasOtherThan(KeyHolder device) => _devices.LastOrDefault(named => named.Node == device.Node) is { } last && last != device;
}
