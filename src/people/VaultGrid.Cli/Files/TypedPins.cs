namespace VaultGrid.Cli.Files;

/// <summary>PINs of tokens that were typed during a command: each token's is asked for once.</summary>
internal sealed class TypedPins : IDisposable
{
    private readonly Dictionary<string, SecretBytes?> _typed = new(StringComparer.Ordinal);

    /// <summary>A copy of the PIN; null where there is no terminal, or nothing was typed.</summary>
    public SecretBytes? Ask(string token)
    {
        if (!_typed.TryGetValue(token, out var pin))
            _typed[token] = pin = Console.IsInputRedirected ? null : PassphraseSource.Prompt($"PIN of {token}: ");
        return pin?.Clone();
    }

    public void Dispose()
    {
        foreach (var pin in _typed.Values)
            pin?.Dispose();
    }
}
