namespace VaultGrid.Grains.Totals;

/// <summary>Pools a key's totals in the background. The wallet, which stands above, implements this.</summary>
internal interface IBackgroundPooling
{
    /// <summary>Has a key's new holders take its counts over, however long another holder is away.</summary>
    void NoticeNewHolders(Hash256 key, ClusterId cluster, KeyId name);
}
