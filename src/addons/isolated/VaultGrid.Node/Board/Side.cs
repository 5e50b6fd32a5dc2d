namespace VaultGrid.Node;

/// <summary>The positions of the switch.</summary>
internal enum Side : byte
{
    None,
    Outer,
    Inner,
}

internal static class Sides
{
    public static string Name(this Side side) => side.ToString().ToLowerInvariant();

    public static Side Other(this Side side) => side == Side.Outer ? Side.Inner : Side.Outer;
}
