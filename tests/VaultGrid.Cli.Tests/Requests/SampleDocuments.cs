using VaultGrid.Cli.Hsm;
using VaultGrid.Cli.Trusts;
using VaultGrid.Crypto;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Model;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Rights;
using Request = VaultGrid.Model.Request;

namespace VaultGrid.Cli.Tests.Requests;

/// <summary>Well-formed documents for every action, in variants 1 and 2. Their hashes don't come from the check under test.</summary>
internal static class SampleDocuments
{
    private static readonly TestGrid Grid = new(TestClock.Now);

    /// <summary>A document, and the sample changed to name it. The document is empty for a request that names none.</summary>
    public static (Request Request, byte[] Document) For(Request sample, byte variant)
    {
        var policy = Grid.KeyPolicy($"key-{variant}");
        switch (sample)
        {
            case CreateKeyRequest create:
                return (create with { FirstPolicy = policy.Hash() }, policy.ToUtf8());
            case GenerateKeyRequest generate:
                return (generate with { FirstPolicy = policy.Hash() }, policy.ToUtf8());
            case ImportKeyRequest import:
                return (import with { FirstPolicy = policy.Hash() }, policy.ToUtf8());
            case ChangePolicyRequest change:
                return (change with { NextPolicy = policy.Hash() }, policy.ToUtf8());
            case ChangeAdminsRequest change:
                return (change with { NextPolicy = policy.Hash() }, policy.ToUtf8());
            case ChangeMembershipRequest change:
                var record = TestGrid.Membership([variant, 3, 4]);
                return (change with { Membership = record.Hash() }, record.ToUtf8());
            case ChangeRightsRequest change:
                var founding = GridRights.Founding(CertificateIdentity.Operator(1), change.Cluster);
                var rights = GridRights.Create(variant, founding.Lines).Value;
                return (change with { Rights = rights.Hash() }, rights.ToUtf8());
            case ChangeRootRequest change:
                var certificate = Grid.Authorities.ElementAt(variant - 1).Der;
                return (change with { Root = Hash256.Sha256(certificate) }, certificate);
            case BootstrapTrustRequest bootstrap:
                var trust = TrustFile.Read(Repository.PathOf($"tests/vectors/domains/trust-{variant}.json")).Body;
                return (bootstrap with { Trust = trust.Hash }, trust.Bytes.ToArray());
            case SignRequest { Subject: SigningSubject.Document subject } sign:
                return (sign with { Subject = subject with { Hash = Hash256.Sha256([variant]) } }, [variant]);
            case SignRequest { Subject: SigningSubject.Batch } sign:
                var batch = new BatchDocument([new BatchItem(Hash256.Sha256([variant]).ToArray())]);
                return (sign with { Subject = batch.SubjectFor(sign.Algorithm) }, batch.ToBytes());
            case DealKeyRequest deal:
                return Deal(deal, variant);
            case RestoreKeyRequest restore:
                var said = BackupFile.ReadStatement(Repository.PathOf($"tests/vectors/backups/dealt/{variant}.backup"));
                var backup = ClusterKeyBackup.Parse(said.Statement.Span).Value;
                return (restore with { Backup = backup.Hash() }, new RestoreDocument(said, []).ToBytes());
            case RestoreShareRequest restore:
                var share = Share(variant, 1);
                return (restore with { Backup = share.Backup.Hash() }, new RestoreDocument(share.Signed, []).ToBytes());
            case RestoreSharedKeyRequest restore:
                return SharedKey(restore, variant);
            default:
                return (sample, []);
        }
    }

    private static (Request, byte[]) Deal(DealKeyRequest sample, byte variant)
    {
        var policy = Grid.KeyPolicy();
        DealRecipient[] recipients = [.. sample.Clusters!.All.Select(cluster => new DealRecipient(new NodeId(cluster, variant), default))];
        var manifest = new DealManifest(sample.KeyId, sample.Kind, Statement: default, recipients).ToBytes();
        var package = new DealPackage(policy.ToUtf8(), manifest, new ReadOnlyMemory<byte>[recipients.Length]);
        return (sample with { Manifest = DealManifest.HashOf(manifest), FirstPolicy = policy.Hash() }, package.ToBytes());
    }

    private static (Request, byte[]) SharedKey(RestoreSharedKeyRequest sample, byte version)
    {
        ShareBackupFile[] shares = [Share(version, 1), Share(version, 2)];
        var evidence = shares[0].Evidence!;
        var document = new SharedRestoreDocument(evidence, [.. shares.Select(share => new DealtBackup(share.Signed, share.Signed, []))]);
        var backedUp = shares[0].Backup.Certified.Version;
        var holders = HolderSet.Of(backedUp.Holders.Select(holder => holder.Node), backedUp.Faulty).Value;
        var (cluster, clusters) = HolderOptions.Scope(holders.Clusters);
        var request = sample with
        {
            Cluster = cluster,
            Clusters = clusters,
            Holders = holders,
            Devices = NamedDevices.Of(backedUp.Holders.Select(holder => holder.Device)),
            Key = evidence.Key,
            KeyId = KeyPolicy.Parse(evidence.Policy.Span).Value.KeyId,
            KeyPolicy = evidence.PolicyHash,
            Backup = backedUp.Hash(),
            Content = document.Content(),
            Dealers = [.. shares.Select(share => share.Backup.Node)],
        };
        return (request, document.ToBytes());
    }

    private static ShareBackupFile Share(byte version, int share) =>
        ShareBackupFile
            .Parse(File.ReadAllBytes(Repository.PathOf($"tests/vectors/backups/ecdsa/ecdsa-v{version}-share-{share}.backup")))
            .Value;
}
