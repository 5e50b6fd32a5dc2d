using VaultGrid.Model.Certificates;

namespace VaultGrid.Grains.Tests.SharedKeys;

/// <summary>A key that is restored in a grid with other CAs and administrators lives on there like any other.</summary>
[OnLoop]
public sealed class OtherAuthoritiesTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Key_is_at_risk_until_its_quorum_is_certified_and_then_signs_changes_its_policy_and_gets_new_holders()
    {
        var backup = await BackUpElsewhereAsync();
        var (key, policy) = (backup.Evidence.Key, KeyPolicy.Parse(backup.Evidence.Policy.Span).Value);
        await using var site = await VaultSite.StartClustersAsync(1, 4, null);
        await RestoreAsync(site, backup);

        var uncertified = await SafetyAsync(site);
        Assert.Equal(KeySafetyStates.AtRisk, uncertified.State);
        Assert.StartsWith("its quorum can't approve", uncertified.HoldersSummary, StringComparison.Ordinal);

        var quorum = backup.Quorum.ConvertAll(old => new ForgedCertificate(old.Identity, site.Admins.AdminCa, site.Admins.Start)
        {
            Key = old.Key,
        });
        Assert.Null((await site.Grid.ReportCertificatesAsync(new([.. quorum.Select(admin => admin.Parsed.Der)]), Cancellation)).Refusal);
        Assert.Null((await SafetyAsync(site)).HoldersRemedy);

        await site.DoAsync(site.ReshareShared(await site.VersionAsync(key), Nodes(2, 3, 4)));
        var next = policy.Next() with { Refresh = TimeSpan.FromDays(60) };
        await EnactAsync(site.Admins.ChangePolicy(key, policy, next), next.ToUtf8());
        var lost = NodeId.Parse("1/3");
        await site.DoAsync(site.ReplaceShared(key, lost, await site.ReplaceDeviceAsync(lost)));
        await site.Enclave("1/2").KillAsync();
        await EnactAsync(site.SignShared(key, next), null);

        async Task EnactAsync(Request request, byte[]? document)
        {
            var asked = RequestDocument.Of(request);
            var approvals = quorum.Select(admin => new RequestApproval(admin.Der, site.Admins.Approve(asked, admin).Signature));
            (await site.Grid.ExecuteApprovedAsync(new(asked.Utf8, document), [.. approvals], Cancellation)).EnsureDone();
        }
    }

    private static NodeId[] Nodes(params uint[] indexes) => [.. indexes.Select(index => new NodeId(VaultSite.Cluster, index))];

    private static async Task<KeySafetyStatus> SafetyAsync(VaultSite site) =>
        Assert.Single((await site.Grid.ListKeySafetyAsync(new KeySafetyQuery(), Cancellation)).Value.Items);

    private static async Task<Backup> BackUpElsewhereAsync()
    {
        await using var site = await VaultSite.StartClustersAsync(1, 3, null);
        var (key, first) = await site.MakeSharedAsync("moved");
        var second = first.Next() with { Refresh = TimeSpan.FromDays(30) };
        await site.DoAsync(site.Admins.ChangePolicy(key, first, second), second.ToUtf8());
        var call = new BackupShareCall(key, [.. site.Admins.Admins.Select(admin => admin.Parsed.Der)]);
        var shares = await Task.WhenAll(Nodes(1, 2).Select(async node => (await site.AskAsync(node, call)).Value));
        var evidence = await site.AskAsync(NodeId.Parse("1/1"), new DescribeKeyCall(key));
        return new Backup(await site.VersionAsync(key), evidence.Value, shares, [.. site.Admins.Admins.Take(2)]);
    }

    private static async Task RestoreAsync(VaultSite site, Backup backup)
    {
        var holders = Nodes(1, 2, 3);
        var sessions = await Task.WhenAll(holders.Select(async node => (await site.AskAsync(node, new SessionKeyCall())).Value));
        var shares = backup.Shares.Zip(sessions, (share, session) => new DealtBackup(share, session, [])).ToList();
        var request = new RestoreSharedKeyRequest
        {
            Key = backup.Evidence.Key,
            KeyId = KeyId.Parse("moved"),
            KeyPolicy = backup.Evidence.PolicyHash,
            Backup = backup.Version.Hash(),
            Content = new SharedRestoreDocument(backup.Evidence, shares).Content(),
            Holders = HolderSet.Of(holders, 1).Value,
            Devices = NamedDevices.Of(sessions.Select(session => RoleCertificate.Parse(session.Certificate.Span).Value.Key.Hash)),
            Dealers = [.. Nodes(1, 2)],
            ShareVersion = RestoreSharedKeyRequest.VersionAfter(1, TestClock.Now),
            Id = site.Admins.NextId(),
            Cluster = VaultSite.Cluster,
            Policy = site.Admins.AdminPolicy.Hash(),
            Revocations = 1,
            Expires = site.Admins.In(TimeSpan.FromHours(1)),
            Purpose = "the CAs were lost too",
        };
        await site.DoAsync(request, new SharedRestoreDocument(backup.Evidence, shares.ConvertAll(Opened)).ToBytes());

        DealtBackup Opened(DealtBackup share)
        {
            var box = ShareBackup.Parse(share.Backup.Statement.Span).Value;
            var session = SessionKeyStatement.Parse(share.SessionKey.Statement.Span, share.SessionKey.Signature).Value;
            var hash = RequestDocument.Of(request).Hash;
            return share with
            {
                Pieces =
                [
                    .. backup.Quorum.Select((admin, place) => AdminPiece.Open(box.Pieces, box.Header(), admin, place, session, hash)),
                ],
            };
        }
    }

    private sealed record Backup(KeyVersion Version, KeyEvidence Evidence, SignedStatement[] Shares, List<ForgedCertificate> Quorum);
}
