namespace VaultGrid.Cli.Files;

/// <summary>Passphrases that were typed during a command that opens a key several times: each file's is asked for once.</summary>
internal sealed class TypedPassphrases : IDisposable
{
    private readonly Dictionary<string, SecretBytes> _typed = new(StringComparer.Ordinal);

    /// <summary>A copy of the passphrase.</summary>
    public SecretBytes Ask(string file) => Once(file, () => PassphraseSource.Read(null, file));

    /// <summary>The same for one that is asked for in another way, such as a new key's.</summary>
    public SecretBytes Once(string file, Func<SecretBytes> ask)
    {
        if (!_typed.TryGetValue(file, out var passphrase))
            _typed[file] = passphrase = ask();
        return passphrase.Clone();
    }

    public void Dispose()
    {
        foreach (var passphrase in _typed.Values)
            passphrase.Dispose();
    }
}
