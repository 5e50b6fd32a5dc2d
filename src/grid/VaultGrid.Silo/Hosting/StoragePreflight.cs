using VaultGrid.Model.Preflight;
using VaultGrid.Relay;

namespace VaultGrid.Silo.Hosting;

/// <summary>Checks a silo's database or directory, and leaves both as they are.</summary>
internal static class StoragePreflight
{
    public static async Task<IReadOnlyList<PreflightCheck>> CheckAsync(IServiceProvider services, CancellationToken cancellationToken)
    {
        var storage = services.GetRequiredService<SiloOptions>().Storage;
        return storage.Kind == "postgres"
            ? await DatabasePreflight.ForSiloAsync(storage.Connection!, storage.RelayRole, cancellationToken)
            : [Writable(storage.Directory!)];
    }

    private static PreflightCheck Writable(string directory)
    {
        // The silo makes a missing directory inside the nearest one that exists.
        var existing = Path.GetFullPath(directory);
        while (!Path.Exists(existing))
            existing = Path.GetDirectoryName(existing)!;
        try
        {
            using var probe = File.Create(Path.Combine(existing, $".preflight-{Environment.ProcessId}"), 1, FileOptions.DeleteOnClose);
            return PreflightCheck.Ok("storage", $"{directory} is writable");
        }
        catch (Exception failed) when (failed is IOException or UnauthorizedAccessException)
        {
            return PreflightCheck.Failed("storage", $"{directory} can't be written: {failed.Message}");
        }
    }
}
