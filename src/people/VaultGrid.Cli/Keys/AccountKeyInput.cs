using VaultGrid.Cli.Files;
using VaultGrid.Crypto.Bitcoin;

namespace VaultGrid.Cli.Keys;

/// <summary>An account's extended public key on the command line: as a wallet exports it, or in a file.</summary>
internal static class AccountKeyInput
{
    private const string Name = "--xpub";

    /// <summary>The option <c>--xpub</c>; <paramref name="use"/> says what the command needs it for.</summary>
    public static Option<string?> Option(string use) =>
        Inputs.Optional($"{Name} XPUB", $"The account's extended public key or descriptor, or a file that a wallet exported: {use}");

    /// <summary>The option of commands that write Bitcoin requests.</summary>
    public static Option<string?> RequestOption() => Option("else asked of the grid");

    /// <summary>Reads what was given; ends the command where it is no key, or not the one at the path.</summary>
    public static ExportedKey Read(string given, DerivationPath? path, uint? fingerprint = null, string option = Name)
    {
        if (given == "-" || File.Exists(given))
            return ExportedKey.From(InputFile.Text(given, ExportedKey.MaxLength), path, fingerprint).OrEnd(given);
        if (ExportedKey.From(given, path, fingerprint).Is(out var key, out var refusal))
            return key;

        // The text is not quoted, since it may be a private key.
        throw Path.GetExtension(given) is ".json" or ".txt"
            ? CommandEndedException.Usage($"{option} names a file that doesn't exist")
            : CommandEndedException.Refused(refusal with { Detail = $"{option}: {refusal.Detail}" });
    }

    /// <summary>The extended public key of a grid's key at a path: as given, which needs no grid, or asked of the grid.</summary>
    public static async Task<ExtendedPublicKey> OfAsync(Invocation run, string? given, ClusterId cluster, KeyId key, DerivationPath path)
    {
        if (given is not null)
            return Read(given, path).Key;
        if (!run.HasGrid)
            throw CommandEndedException.Usage($"give --grid, or {Name}", $"'vaultgrid key xpub' prints the key of {path}");
        return await (await AccountKey.FetchAsync(run, cluster, key)).ExtendedAsync(path).OrEnd();
    }
}
