using System.Diagnostics.Metrics;

namespace VaultGrid.Dpk;

/// <summary>What a key manager counts, on the meter <c>VaultGrid.Dpk</c>. No label names a device or a wallet.</summary>
internal static class ManagerInstruments
{
    private static readonly Meter Meter = new("VaultGrid.Dpk");
    private static readonly Counter<long> Requests = Meter.CreateCounter<long>(
        "vaultgrid.dpk.requests",
        description: "Requests to the key manager, by who asked and by refusal."
    );

    public static void OnAnsweredRelay(Refusal? refusal) => Count("relay", refusal);

    public static void OnAnsweredDevice(Refusal? refusal) => Count("device", refusal);

    private static void Count(string caller, Refusal? refusal) =>
        Requests.Add(1, new("caller", caller), new("refusal", refusal?.Code.Name() ?? "none"));
}
