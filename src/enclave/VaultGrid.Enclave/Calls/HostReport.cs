namespace VaultGrid.Enclave;

/// <summary>Tells operators about the enclave's host: its clock, which machine it is, and the room on the store's volume.</summary>
internal static class HostReport
{
    // Containers have host names and machine ids of their own, but share the kernel, which draws this at each boot.
    private const string BootId = "/proc/sys/kernel/random/boot_id";

    public static HostFacts Of(string store, TimeProvider time)
    {
        // Under Gramine there is no kernel to ask, and the figures of a volume are made up.
        if (!File.Exists(BootId))
            return new HostFacts(time.GetUtcNow(), default, 0, 0);
        var (free, total) = AuditSpace.MeasureDrive(store);
        return new HostFacts(time.GetUtcNow(), Hash256.Of("machine", File.ReadAllBytes(BootId)), (ulong)free, (ulong)total);
    }
}
