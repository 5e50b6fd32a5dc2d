using System.Text.Json;
using System.Text.Json.Serialization;
using VaultGrid.Crypto.Pkcs11;

namespace VaultGrid.Cli.Grids;

/// <summary>
/// Which grid is meant and who calls: for each setting the option, else the environment, else the context file that <c>grid use</c> wrote.
/// Files are named, never copied; a passphrase is never a setting.
/// </summary>
internal sealed record GridSettings
{
    private static readonly JsonSerializerOptions Format = new()
    {
        WriteIndented = true,
        PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
        AllowDuplicateProperties = false,
    };

    public string? Address { get; init; }

    public string? Authorities { get; init; }

    // Left out where there are none: earlier versions refuse a context file with a setting that they don't know.
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Pins { get; init; }

    public string? ClientCertificate { get; init; }

    public string? ClientKey { get; init; }

    public string? PassphraseFile { get; init; }

    /// <summary>Where the context file is: VAULTGRID_CONTEXT, else under the user's configuration.</summary>
    public static string ContextPath =>
        Environment.GetEnvironmentVariable("VAULTGRID_CONTEXT")
        ?? Path.Combine(
            Environment.GetEnvironmentVariable("XDG_CONFIG_HOME") is { Length: > 0 } configuration
                ? configuration
                : Path.Combine(Home, ".config"),
            "vaultgrid",
            "context.json"
        );

    // Unverified: a home that isn't there yet would else be none, and the file would lie in whatever directory the command runs in.
    private static string Home =>
        Environment.GetFolderPath(Environment.SpecialFolder.UserProfile, Environment.SpecialFolderOption.DoNotVerify);

    public static GridSettings Of(Invocation run)
    {
        if (run.Connection is { } known)
            return known;
        var context = ReadContext();
        string? Pick(Option<string?> option, string variable, string? saved) =>
            run.Get(option) ?? Environment.GetEnvironmentVariable(variable) ?? saved;
        return new GridSettings
        {
            Address = Pick(CommonOptions.Grid, "VAULTGRID_GRID", context.Address),
            Authorities = Pick(CommonOptions.GridAuthorities, "VAULTGRID_AUTHORITIES", context.Authorities),
            Pins = Pick(CommonOptions.Pins, Client.GridPins.Variable, context.Pins),
            ClientCertificate = Pick(CommonOptions.ClientCertificate, "VAULTGRID_CLIENT_CERT", context.ClientCertificate),
            ClientKey = Pick(CommonOptions.ClientKey, "VAULTGRID_CLIENT_KEY", context.ClientKey),
            PassphraseFile = Pick(CommonOptions.PassphraseFile, "VAULTGRID_PASSPHRASE_FILE", context.PassphraseFile),
        };
    }

    /// <summary>Keeps settings for later commands, with full paths.</summary>
    public void Save()
    {
        var path = ContextPath;
        DurableFile.CreateDirectory(Path.GetDirectoryName(Path.GetFullPath(path))!);
        DurableFile.Write(path, JsonSerializer.Serialize(WithFullPaths(), Format) + "\n");
    }

    /// <summary>The same settings for commands that run in any directory.</summary>
    public GridSettings WithFullPaths() =>
        this with
        {
            Authorities = Full(Authorities),
            Pins = Full(Pins),
            ClientCertificate = Full(ClientCertificate),
            ClientKey = Pkcs11Uri.IsMeant(ClientKey) ? Pkcs11Uri.Parse(ClientKey!).OrEnd().Text : Full(ClientKey),
            PassphraseFile = Full(PassphraseFile),
        };

    private static string? Full(string? path) => path is null ? null : Path.GetFullPath(path);

    private static GridSettings ReadContext()
    {
        if (!File.Exists(ContextPath))
            return new GridSettings();
        var utf8 = Files.InputFile.Utf8(ContextPath);
        try
        {
            return JsonSerializer.Deserialize<GridSettings>(utf8, Format) ?? new GridSettings();
        }
        catch (JsonException fault)
        {
            throw CommandEndedException.Usage(
                $"the context file {ContextPath} is damaged: {JsonFault.Of(utf8) ?? $"{fault.Path} in line {fault.LineNumber + 1} is no setting"}",
                "remove it and write it anew with 'vaultgrid grid use'"
            );
        }
    }
}
