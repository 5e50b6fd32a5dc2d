namespace VaultGrid.Enclave.Tests;

/// <summary>What an enclave wrote to stderr.</summary>
internal static class EnclaveLog
{
    /// <summary>Its lines, but for those that name the device key, which a sound enclave writes too.</summary>
    public static IEnumerable<string> Complaints(string log) =>
        log.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .Where(line => !line.Contains("has the device key", StringComparison.Ordinal));
}
