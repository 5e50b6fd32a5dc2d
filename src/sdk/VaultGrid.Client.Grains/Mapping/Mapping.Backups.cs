namespace VaultGrid.Client.Grains;

internal static partial class Mapping
{
    public static partial BackupHistory ToStatus(BackupHistoryReport report);
}
