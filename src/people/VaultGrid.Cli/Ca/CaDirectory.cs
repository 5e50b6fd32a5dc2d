using VaultGrid.Ceremony.Authorities;
using VaultGrid.Ceremony.Keys;
using VaultGrid.Cli.Files;

namespace VaultGrid.Cli.Ca;

/// <summary>What the commands of a CA have in common.</summary>
internal static class CaDirectory
{
    private const string ArgumentName = "DIR";

    public static Argument<string> Argument() => Inputs.Argument(ArgumentName, "Directory of the CAs");

    public static Option<string> KeyKind() => Inputs.Optional("--key-kind", "Kind of key to make", "p256").Among("p256", "rsa3072");

    public static Option<bool> UnsafeFast() =>
        Inputs.Flag("--unsafe-fast-passphrase", "Protect new key files with few rounds of PBKDF2: for tests and demonstrations only");

    public static SigningKeyKind ParseKind(string text) => text == "rsa3072" ? SigningKeyKind.Rsa3072 : SigningKeyKind.P256;

    public static GridAuthorities Open(Invocation run, Argument<string> directory, AuthorityOptions? options = null) =>
        GridAuthorities
            .Open(run.Get(directory), (options ?? new AuthorityOptions()) with { AskForPin = run.TypedPins.Ask }, run.Time)
            .OrEnd();

    public static SecretBytes Passphrase(Invocation run) => Passphrase(run.GetArgument(ArgumentName), PassphraseFile(run));

    /// <summary>The passphrase of the CAs' key files; empty, and not asked for, where all keys are on tokens.</summary>
    public static SecretBytes Passphrase(string directory, string? file) =>
        file is null && AuthorityKeyFile.AreAllOnTokens(directory) ? SecretBytes.Take([]) : PassphraseSource.Read(file, "the CA");

    public static string? PassphraseFile(Invocation run) => PassphraseSource.FileOf(run, "the CA's passphrase");
}
