namespace VaultGrid.Enclave.Tests;

/// <summary>A shared key with the backups of its shares, and the restores that can be asked for with them.</summary>
internal sealed record BackedUpKey(
    SharedGrid Shared,
    CertifiedVersion Certified,
    KeyEvidence Evidence,
    IReadOnlyList<SignedStatement> Shares
)
{
    /// <summary>Those of the grid that it was made in.</summary>
    public IReadOnlyList<ForgedCertificate> Openers { get; } = Shared.Grid.Admins;

    /// <summary>Who approves a restore; null for the grid's administrators.</summary>
    public Func<Request, PerformCall>? Approve { get; init; }

    /// <summary>What a restore's document has beside the evidence.</summary>
    public PolicyVoucher? Voucher { get; init; }

    public Hash256 Key => Certified.Version.Key;

    public KeyPolicy Policy => KeyPolicy.Parse(Evidence.Policy.Span).Value;

    public static async Task<BackedUpKey> MakeAsync(SharedGrid shared, KeyKind kind, string name, string[] holders, int faulty = 1)
    {
        var made = await shared.Generate(kind, faulty, shared.Policy(kind, name), holders).RunAsync();
        return await OfAsync(shared, made.Certified);
    }

    public static async Task<BackedUpKey> OfAsync(SharedGrid shared, CertifiedVersion certified)
    {
        ReadOnlyMemory<byte>[] admins = [.. shared.Grid.Admins.Select(admin => new ReadOnlyMemory<byte>(admin.Der))];
        var (version, shares) = (certified.Version, new List<SignedStatement>());
        foreach (var holder in version.Holders)
            shares.Add(await shared[holder.Node].AskAsync(new BackupShareCall(version.Key, admins)));
        return new(shared, certified, await shared[version.Holders[0].Node].AskAsync(new DescribeKeyCall(version.Key)), shares);
    }

    public RestoreSharedKeyRequest Request(string[] holders, string[] dealers, int faulty = 1) =>
        Shared.Ask([.. holders.Select(node => NodeId.Parse(node).Cluster).Distinct()], (id, cluster, several) => new RestoreSharedKeyRequest
            {
                Key = Key,
                KeyId = Policy.KeyId,
                KeyPolicy = Evidence.PolicyHash,
                Backup = Certified.Version.Hash(),
                Holders = HolderSet.Of(holders.Select(NodeId.Parse), faulty).Value,
                Devices = NamedDevices.Of(holders.Select(node => Shared.Holder(node).Device)),
                Dealers = [.. dealers.Select(NodeId.Parse)],
                Content = default,
                ShareVersion = 100,
                Id = id,
                Cluster = cluster,
                Clusters = several,
                Policy = Shared.Grid.AdminPolicy.Hash(),
                Revocations = 1,
                Expires = Shared.Grid.In(TimeSpan.FromHours(1)),
                Purpose = "the holders were lost",
            });

    /// <summary>The request with its approvals, and with these shares opened for its dealers by two administrators.</summary>
    public async Task<PerformCall> ApprovedAsync(RestoreSharedKeyRequest request, int[] shares, Func<Hash256, Hash256?>? openedFor = null)
    {
        var unopened = shares.Select(number => new DealtBackup(Shares[number - 1], Shares[0], []));
        request = request with { Content = new SharedRestoreDocument(Evidence, [.. unopened]).Content() };
        var approved = Approve?.Invoke(request) ?? Shared.Grid.Approved(request);
        var hash = Hash256.Sha256(approved.Request.Span);
        var dealt = new List<DealtBackup>();
        foreach (var (dealer, share) in request.Dealers.Zip(shares.Select(number => Shares[number - 1])))
        {
            var (backup, said) = (ShareBackup.Parse(share.Statement.Span).Value, await Shared[dealer].AskAsync(new SessionKeyCall()));
            var session = SessionKeyStatement.Parse(said.Statement.Span, default).Value;
            var use = openedFor is null ? hash : openedFor(hash);
            dealt.Add(new(share, said, [Piece(0), Piece(2)]));

            OpenedPiece Piece(int admin) => AdminPiece.Open(backup.Pieces, backup.Header(), Openers[admin], admin, session, use);
        }

        return approved with
        {
            Document = new SharedRestoreDocument(Evidence, dealt) { Voucher = Voucher }.ToBytes(),
        };
    }

    public TestCeremony Restore(PerformCall approved)
    {
        var document = RequestDocument.Parse(approved.Request.Span).Value;
        return new TestCeremony(Shared, CeremonyPlan.OfRestore((RestoreSharedKeyRequest)document.Request, document.Hash), approved);
    }

    public async Task<TestCeremony> RestoreAsync(RestoreSharedKeyRequest request, params int[] shares) =>
        await Restore(await ApprovedAsync(request, shares)).RunAsync();
}
