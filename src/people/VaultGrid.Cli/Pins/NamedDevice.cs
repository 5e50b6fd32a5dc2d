using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Pins;

/// <summary>
/// Checks that a device is a member before a secret goes to it or its word is believed. Its certificate alone may come from a stolen CA.
/// Without pins, these only warn.
/// </summary>
internal static class NamedDevice
{
    /// <summary>Checks by the membership record that a member states now.</summary>
    public static async Task CheckAsync(Invocation run, NodeId node, RoleCertificate device)
    {
        if (run.VerifierOrWarn() is not { } verifier)
            return;
        var cluster = await run.Sites.AtSiteOfAsync(node.Cluster, () => verifier.GetClusterAsync(node.Cluster, run.Cancellation)).OrEnd();
        if (!cluster.Names(device))
            throw NotNamed(node, device, $"membership record {cluster.Membership!.Number}");
    }

    /// <summary>Checks by the pins alone, for commands that have no grid.</summary>
    public static void CheckOffline(Invocation run, NodeId node, RoleCertificate device)
    {
        if (run.PinsOrWarn() is not null && !IsPinned(run, node, device))
            throw NotNamed(node, device, "the pins file ('vaultgrid pins update' renews it)");
    }

    /// <summary>Checks by the pins, and asks the grid only if they don't name the device and there is one.</summary>
    public static async Task CheckPinnedAsync(Invocation run, NodeId node, RoleCertificate device)
    {
        if (run.HasGrid && !IsPinned(run, node, device))
            await CheckAsync(run, node, device);
        else
            CheckOffline(run, node, device);
    }

    private static bool IsPinned(Invocation run, NodeId node, RoleCertificate device) =>
        run.Pins?.Current.For(node.Cluster).Devices.Contains(new(node, device.Key.Hash, Member: true)) is true;

    private static CommandEndedException NotNamed(NodeId node, RoleCertificate device, string source) =>
        CommandEndedException.Unverified($"{source} doesn't name the device key {device.Key.Hash} as node {node}");
}
