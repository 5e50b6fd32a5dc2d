using VaultGrid.Model.Certificates;

namespace VaultGrid.Simulation;

/// <summary>The files of one version's shares, as <c>key backup</c> takes and <c>key restore</c> deals them.</summary>
internal sealed record SharedBackup(KeyVersion Version, KeyEvidence Evidence, IReadOnlyList<SignedStatement> Files)
{
    public IReadOnlyList<NodeId> Holders => [.. Version.Holders.Select(holder => holder.Node)];

    /// <summary>As <c>key backup update</c> writes them.</summary>
    public IReadOnlyList<ApprovedRecord> Later { get; init; } = [];

    /// <summary>Stands for the changes that <see cref="Later"/> leaves out.</summary>
    public PolicyVoucher? Voucher { get; init; }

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

    public async Task RestoreAsync(Estate estate, Site site, ToldKey? known, IReadOnlyList<NodeId> holders)
    {
        var (request, document) = await WriteRestoreAsync(estate, known, holders);
        await estate.Admins.EnactAsync(site, request, document.ToBytes());
        foreach (var (share, node) in document.Shares.Zip(request.Dealers))
            estate.World.Trace.Tell($"node {node} has dealt share {Read(share.Backup).Share} of version {Version.Number} from the backup");
        var restored = document.Evidence.ReadPolicies().Select(policy => policy.Hash()).ToHashSet();
        if (estate.Judge.Order.PinnablePolicies.RemoveWhere(policy => !restored.Contains(policy)) > 0)
        {
            estate.World.Allow(Allowance.OlderPolicyRestored);
            estate.PinResets++;
        }
    }

    /// <summary>The request of a restore, and its document with the pieces that the administrators have opened.</summary>
    public async Task<(RestoreSharedKeyRequest Request, SharedRestoreDocument Document)> WriteRestoreAsync(
        Estate estate,
        ToldKey? known,
        IReadOnlyList<NodeId> holders
    )
    {
        var (admins, dealers, shares) = (estate.Admins, DealersAmong(estate, holders), new List<DealtBackup>());
        foreach (var (file, node) in dealers)
            shares.Add(new DealtBackup(file, await estate.SessionKeyAsync(node), []));
        var later = VouchedEvidence.Of(
            Evidence.WithLater(Later).WithLater(known?.Evidence.Changes ?? []),
            Read(Files[0]),
            Voucher,
            known?.Voucher
        );
        var document = new SharedRestoreDocument(later.Evidence, shares) { Voucher = later.Voucher };
        var request = admins.Across(
            new RestoreSharedKeyRequest
            {
                Key = Version.Key,
                KeyId = KeptKey.Name,
                KeyPolicy = document.Evidence.PolicyHash,
                Backup = Version.Hash(),
                Content = document.Content(),
                Witness = PinnedWitnessOf(document.Evidence),
                Unproven = RecordedPolicyOf(estate, later),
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
                Freezes = admins.PinnedFreezes,
            },
            holders
        );
        admins.NoteOpenings(SharedRestore.Of(request, document.ToBytes()));
        estate.Judge.Approved(request);
        return (request, document with { Shares = shares.ConvertAll(Opened) });

        DealtBackup Opened(DealtBackup share)
        {
            var box = Read(share.Backup);
            estate.Judge.Opened(DeviceOf(share.SessionKey), box);
            return share with { Pieces = admins.Open(box.Pieces, box.Header(), share.SessionKey, RequestDocument.Of(request).Hash) };
        }
    }

    /// <summary>As <c>key open</c> and <c>key backup verify</c>. False where the backup is outdated.</summary>
    public async Task<bool> TestAsync(Estate estate)
    {
        var inForce = (await ToldKey.AskAsync(estate.Home, Version.Key)).Version;
        foreach (var file in Files)
        {
            var box = Read(file);
            var session = await estate.SessionKeyAsync(box.Node);
            if (BackupLife.CheckOpener(box, DeviceOf(session), inForce).Refusal is not null)
                continue;
            estate.Judge.Tested(DeviceOf(session), box, inForce);
            var document = new RestoreDocument(file, estate.Admins.Open(box.Pieces, box.Header(), session));
            var site = estate.Sites.Single(site => site.Cluster == box.Node.Cluster);
            await site.Grid.VerifyBackupAsync(box.Node, new(document.ToBytes()), default).OrSetback();
            estate.World.Trace.Tell($"node {box.Node} has tested share {box.Share} of version {Version.Number}");
        }

        return !BackupLife.IsOutdated(Version, inForce);
    }

    private static KeyHolder DeviceOf(SignedStatement sessionKey)
    {
        var certificate = RoleCertificate.Parse(sessionKey.Certificate.Span).Value;
        return new KeyHolder(certificate.Identity.Node!.Value, certificate.Key.Hash);
    }

    private static ShareBackup Read(SignedStatement file) => ShareBackup.Parse(file.Statement.Span).Value;

    // Where nothing proves the policy, the operator's own records must have it.
    private Hash256? RecordedPolicyOf(Estate estate, VouchedEvidence later) =>
        !later.IsProvenFrom(Read(Files[0]), new CertificateCache())
        && estate.Judge.Order.PinnablePolicies.Contains(later.Evidence.PolicyHash)
            ? later.Evidence.PolicyHash
            : null;

    // The operator's pins name every device that there has been.
    private Hash256? PinnedWitnessOf(KeyEvidence evidence) =>
        CarriedChange.Of(evidence, Read(Files[0])) is { IsWitnessInBackup: false } carried ? carried.Witness?.Device : null;

    private List<(SignedStatement File, NodeId Node)> DealersAmong(Estate estate, IReadOnlyList<NodeId> holders)
    {
        var files = Files.ToDictionary(file => Read(file).Share);
        var devices = holders.Select(node => new KeyHolder(node, estate.Devices[node]));
        var chosen = RestoreDealers.Choose(Version, [.. files.Keys], [.. devices], estate.Admins.Opened);
        return chosen.Count > Version.Faulty
            ? [.. chosen.Select(dealer => (files[dealer.Share], dealer.Node))]
            : throw new SetbackException("too few of these holders may open one of these files");
    }
}
