namespace VaultGrid.Simulation;

/// <summary>The files of one version's shares, as <c>key backup</c> takes and <c>key restore</c> deals them.</summary>
internal sealed record SharedBackup(KeyVersion Version, KeyEvidence Evidence, IReadOnlyList<SignedStatement> Files)
{
    public IReadOnlyList<NodeId> Holders => [.. Version.Holders.Select(holder => holder.Node)];

    public static async Task<SharedBackup> TakeAsync(Estate estate, Hash256 key)
    {
        var (told, files) = (await ToldKey.AskAsync(estate.Home, key), new List<SignedStatement>());
        foreach (var site in estate.Sites)
        {
            var taken = await site.Grid.SharedKeys.BackupAsync(key, new BackupOrder(estate.Admins.Certificates), default).OrSetback();
            files.AddRange(taken.Backups.Select(said => new SignedStatement(said.Statement, said.Certificate, said.Signature)));
        }

        files.RemoveAll(file =>
            Read(file).Certified.Version.Hash() != told.Version.Hash() || Read(file).Policy != told.Evidence.PolicyHash
        );
        return files.Count > told.Version.Faulty
            ? new SharedBackup(told.Version, told.Evidence, files)
            : throw new SetbackException($"the backup has only {files.Count} shares, so the safe keeps the last one");
    }

    public async Task RestoreAsync(Estate estate, ToldKey? known, IReadOnlyList<NodeId> holders)
    {
        var (admins, dealers, shares) = (estate.Admins, DealersAmong(holders), new List<DealtBackup>());
        foreach (var (file, node) in dealers)
            shares.Add(new DealtBackup(file, await estate.SessionKeyAsync(node), []));
        var document = new SharedRestoreDocument(NewestOf(known?.Evidence), shares);
        var request = admins.Across(
            new RestoreSharedKeyRequest
            {
                Key = Version.Key,
                KeyId = KeptKey.Name,
                KeyPolicy = document.Evidence.PolicyHash,
                Backup = Version.Hash(),
                Content = document.Content(),
                Holders = HolderSet.Of(holders, Version.Faulty).Value,
                Devices = estate.DevicesOf(holders),
                Dealers = [.. dealers.Select(dealer => dealer.Node)],
                ShareVersion = RestoreSharedKeyRequest.VersionAfter(
                    Math.Max(Version.Number, known?.Version.Number ?? 0),
                    admins.Papers.Now
                ),
                Id = admins.Papers.NextId(),
                Cluster = estate.Home.Cluster,
                Policy = default,
                Revocations = 1,
                Expires = admins.Papers.In(TimeSpan.FromHours(1)),
                Purpose = "from the safe",
            },
            holders
        );
        await admins.EnactAsync(estate.Home, request, (document with { Shares = shares.ConvertAll(Opened) }).ToBytes());
        foreach (var (file, node) in dealers)
        {
            estate.World.Trace.Tell($"node {node} has dealt share {Read(file).Share} of version {Version.Number} from the backup");
            estate.Judge.Opened(node, request.DeviceOf(node), Read(file));
        }

        DealtBackup Opened(DealtBackup share)
        {
            var box = Read(share.Backup);
            return share with { Pieces = admins.Open(box.Pieces, box.Header(), share.SessionKey, RequestDocument.Of(request).Hash) };
        }
    }

    private static ShareBackup Read(SignedStatement file) => ShareBackup.Parse(file.Statement.Span).Value;

    private static ulong NumberOf(ReadOnlyMemory<byte> policy) => KeyPolicy.Parse(policy.Span).Value.Number;

    private KeyEvidence NewestOf(KeyEvidence? known)
    {
        var later = (known?.Changes ?? []).Where(change => NumberOf(change.Document) > NumberOf(Evidence.Policy));
        return Evidence with { Changes = [.. Evidence.Changes, .. later] };
    }

    // A share goes to its own node if that stays a holder, and else to one that had none.
    private List<(SignedStatement File, NodeId Node)> DealersAmong(IReadOnlyList<NodeId> holders)
    {
        var stays = Files.ToLookup(file => holders.Contains(Read(file).Node));
        var dealers = stays[true].Select(file => (file, Read(file).Node)).Concat(stays[false].Zip(holders.Except(Holders)));
        return [.. dealers.Take(Version.Faulty + 1)];
    }
}
