namespace VaultGrid.Cli.Keys;

/// <summary>A verb whose argument is a key that exists.</summary>
internal abstract class ExistingKeyVerb(string name, string description, string example, KeyCustody? only)
    : KeyVerb(name, description, example, only)
{
    protected KeyInput Key { get; } = new(only);
}
