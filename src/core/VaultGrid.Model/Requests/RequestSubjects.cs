namespace VaultGrid.Model;

/// <summary>Which key a request is about.</summary>
public static class RequestSubjects
{
    /// <summary>The name of the key that it makes; null where it makes none.</summary>
    public static KeyId? NewKey(this Request request) =>
        request switch
        {
            CreateKeyRequest create => create.KeyId,
            DealKeyRequest deal => deal.KeyId,
            ISharedKeyBirth shared => shared.KeyId,
            _ => null,
        };

    /// <summary>The holders that it gives a shared key, by creation, resharing or restore; null for any other request.</summary>
    public static HolderSet? NewHolders(this Request request) =>
        (request as ISharedKeyBirth)?.Holders ?? (request as ReshareKeyRequest)?.Holders ?? (request as RestoreSharedKeyRequest)?.Holders;

    /// <summary>True if it gives an existing shared key new holders: a resharing, or a restore, which deals a backup to them.</summary>
    public static bool IsResharing(this Request? request) => request is ReshareKeyRequest or RestoreSharedKeyRequest;

    /// <summary>The hash of the birth record of the key that it uses or changes; null where there is none.</summary>
    public static Hash256? ExistingKey(this Request request) =>
        request switch
        {
            SignRequest sign => sign.Key,
            ChangePolicyRequest change => change.Key,
            DeleteKeyRequest delete => delete.Key,
            BackupKeyRequest backup => backup.Key,
            RestoreKeyRequest restore => restore.Key,
            RefreshKeyRequest refresh => refresh.Key,
            ReshareKeyRequest reshare => reshare.Key,
            RepairShareRequest repair => repair.Key,
            RestoreShareRequest restore => restore.Key,
            RestoreSharedKeyRequest restore => restore.Key,
            ImportKeyRequest import => import.Origin.Key,
            ClearAlarmsRequest clear => clear.Key,
            _ => null,
        };
}
