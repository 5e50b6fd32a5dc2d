using VaultGrid.Cli.Backups;
using VaultGrid.Client.Secrets;

namespace VaultGrid.Cli.Guides.Steps;

/// <summary>Those whom a guide brings in, which outdates backups: new nodes, or a new administrator.</summary>
internal interface INewcomers
{
    /// <summary>The hash of the first one's key, with which the guide's ends are recorded; null until there are keys.</summary>
    Hash256? FirstKey { get; }

    /// <summary>True where the guide is to replace a key's backup because of them.</summary>
    bool Outdate(SharedBackup old, VerifiedKey key);

    /// <summary>The holders whose device keys show that a backup is as new as they are; none for an older one.</summary>
    IEnumerable<Enclave.Contracts.KeyHolder> Dating(SharedBackup backup);
}
