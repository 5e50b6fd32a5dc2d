namespace VaultGrid.Client.Grains;

internal static partial class Mapping
{
    public static partial KeySafetyStatus ToStatus(KeySafety safety);
}
