using System.Security.Cryptography;
using VaultGrid.Grains;

namespace VaultGrid.Silo.Webhooks;

/// <summary>The file with a silo's key for webhooks' secrets. It must stay out of the database's backups.</summary>
internal static class WebhookKeyFile
{
    private const string Setting = $"{WebhookOptions.Section}:KeyFile";
    private const int Length = 32;

    /// <summary>The named file, or else the one beside the configuration, unless a SQLite backup would have that.</summary>
    public static string? PathOf(string? named, string? configuration, string? database)
    {
        if (named is not null || configuration is null)
            return named;
        var beside = Path.Combine(Path.GetDirectoryName(Path.GetFullPath(configuration))!, "webhook.key");
        return IsWithin(database, beside) ? null : beside;
    }

    /// <summary>Why a file that the settings name can't serve; null where it can, or doesn't exist yet.</summary>
    public static string? Fault(string? named, string? database)
    {
        if (named is null)
            return null;
        if (named.Length == 0 || IsWithin(database, named))
            return $"{Setting} must name a file outside VaultGrid:Storage:Directory, so that no backup of the database has it";
        if (!Path.Exists(named))
            return null;
        if (!Load(named).Is(out var key, out var refusal))
            return refusal.Detail;
        key.Dispose();
        return null;
    }

    /// <summary>Reads the key, and first makes it if the file doesn't exist.</summary>
    public static Outcome<P256AgreementKey> Load(string? path)
    {
        if (path is null)
            return Unusable("is not set");
        Span<byte> bytes = stackalloc byte[Length];
        try
        {
            if (!Path.Exists(path))
                Make(path, bytes);
            using var file = File.OpenHandle(path);
            if (RandomAccess.GetLength(file) != Length || RandomAccess.Read(file, bytes, 0) != Length)
                return Unusable($"must have {Length} random bytes: openssl rand {Length} > {path}");
            using var seed = SecretBytes.Take(bytes);
            using var scalar = HkdfSha256.Derive(seed, salt: [], Tagged.Statement("webhook-key", []), Length);
            return P256AgreementKey.Import(scalar);
        }
        catch (Exception failed) when (failed is IOException or UnauthorizedAccessException)
        {
            return Unusable($"can be neither read nor made: {failed.Message}");
        }
        finally
        {
            CryptographicOperations.ZeroMemory(bytes);
        }
    }

    // Of two silos with one directory, the second must not replace the first one's key.
    private static void Make(string path, Span<byte> bytes)
    {
        var draft = $"{path}.{RandomIds.Next():N}";
        RandomNumberGenerator.Fill(bytes);
        DurableFile.Write(draft, bytes);
        try
        {
            DurableFile.Publish(draft, path);
        }
        catch (IOException) when (File.Exists(path))
        {
            File.Delete(draft);
        }
    }

    private static bool IsWithin(string? directory, string file) =>
        directory is not null
        && Path.GetFullPath(file)
            .StartsWith(
                Path.TrimEndingDirectorySeparator(Path.GetFullPath(directory)) + Path.DirectorySeparatorChar,
                StringComparison.Ordinal
            );

    private static Refusal Unusable(string why) => new(RefusalCode.InputMalformed, $"{Setting} {why}");
}
