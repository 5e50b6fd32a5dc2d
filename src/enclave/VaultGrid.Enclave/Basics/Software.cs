using System.Reflection;

namespace VaultGrid.Enclave;

/// <summary>This program, as a status, an attestation and the audit log name it.</summary>
internal static class Software
{
    /// <summary>The program's version.</summary>
    public static string Version { get; } =
        typeof(Software).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()?.InformationalVersion ?? "unknown";
}
