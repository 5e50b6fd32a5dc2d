namespace VaultGrid.Operations.Tests.Deployment;

/// <summary>Looks for a tool on the PATH.</summary>
internal static class Tool
{
    public static bool Has(string program) =>
        (Environment.GetEnvironmentVariable("PATH") ?? "").Split(':').Any(folder => File.Exists(Path.Combine(folder, program)));
}
