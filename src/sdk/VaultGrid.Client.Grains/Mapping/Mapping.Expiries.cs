namespace VaultGrid.Client.Grains;

internal static partial class Mapping
{
    public static partial ExpiryStatus ToStatus(Expiry expiry);
}
