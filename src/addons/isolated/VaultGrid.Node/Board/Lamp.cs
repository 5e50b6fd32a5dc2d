namespace VaultGrid.Node;

/// <summary>The steps of a cycle, each with a lamp.</summary>
internal enum Lamp
{
    Receiving,
    Stored,
    Signing,
    Signed,
    Sending,
}
