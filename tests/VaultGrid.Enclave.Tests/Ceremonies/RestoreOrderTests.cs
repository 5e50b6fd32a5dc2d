using System.Security.Cryptography;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Enclave.Tests;

/// <summary>What a restore carries, and what came after it, is told by signatures of named devices and of shares.</summary>
[Long]
public sealed class RestoreOrderTests(ResharingSite site) : IClassFixture<ResharingSite>
{
    private const KeyKind Kind = KeyKind.Ed25519;
    private static readonly string[] Old = ["1/1", "1/2", "1/3"];
    private static readonly string[] New = ["1/4", "1/5", "1/6"];

    private SharedGrid Shared => site.Shared;

    private TestNode Away => Shared["1/1"];

    [Theory]
    [InlineData("1/1", false, false), InlineData("1/1", true, true), InlineData("relay", true, false)]
    public async Task Change_is_carried_only_by_a_device_that_the_backup_or_the_request_names(string posing, bool isNamed, bool isCarried)
    {
        var (key, grid) = (await NewKeyAsync(), Shared.Grid);
        var certificate =
            posing == "relay"
                ? grid.Leaf(grid.RelayCa, CertificateIdentity.Relay("liar").Value)
                : grid.Leaf(grid.Clusters[0], CertificateIdentity.Device(NodeId.Parse(posing)));
        var (change, now) = (Change(key, days: 30), grid.In(TimeSpan.Zero));
        var statement = ApprovedRecord.Statement(change.Request.Span, change.Document.Span, now);
        var signature = ((ECDsa)certificate.Key).SignData(statement, HashAlgorithmName.SHA256, DSASignatureFormat.Rfc3279DerSequence);
        var record = new ApprovedRecord(change.Request, change.Approvals, change.Document, now, certificate.Der, signature);
        key = key with { Evidence = key.Evidence.WithLater([record]) };

        var restore = await key.RestoreAsync(
            key.Request(Old, Old[..2]) with
            {
                Witness = isNamed ? certificate.Parsed.Key.Hash : null,
            },
            1,
            2
        );

        Assert.Equal(isCarried ? Old : [], restore.Done);
        Assert.Equal(isCarried, Away.Inside.Key(key.Key).Policies.CurrentHash == key.Evidence.PolicyHash);
    }

    [Theory]
    [InlineData(false), InlineData(true)]
    public async Task One_holder_does_not_carry_a_change_that_was_rejected_at_another(bool isBehindAnother)
    {
        var key = await NewKeyAsync();
        var change = Change(key, days: 30);
        var rejections = Shared.Grid.Admins.Select(admin => admin.Reject(Hash256.Sha256(change.Request.Span)));
        await Shared["1/2"].AskAsync(new RejectCall(change.Request, [.. rejections]));
        key = await EnactAsync(key, change, "1/1");
        if (isBehindAnother)
            key = await EnactAsync(key, Change(key, days: 60), "1/1");

        var stopped = await key.RestoreAsync(key.Request(Old, Old[..2]), 1, 2);
        var overruling = key.Request(Old, Old[..2]) with { ShareVersion = 101, Witness = Shared.Holder("1/1").Device };

        Assert.Contains("administrators rejected policy", stopped.FirstRefusals["1/2"].Detail, StringComparison.Ordinal);
        Assert.Equal(Old, (await key.RestoreAsync(overruling, 1, 2)).Done);
    }

    [Fact]
    public async Task Holder_that_hears_of_a_later_change_before_the_restore_still_gives_its_share_up()
    {
        var (key, learn) = await RestoreAsync(await NewKeyAsync());
        key = await EnactAsync(key, Change(key, days: 30), [.. New, "1/1"]);

        await Away.AskAsync(await VouchedAsync(learn, key));

        Assert.Equal(ShareState.Released, (await Shared.ShareAsync("1/1", key.Key)).State);
    }

    [Fact]
    public async Task Holder_that_knows_no_voter_follows_the_shares_of_that_very_version_and_nothing_less()
    {
        var (key, learn) = await RestoreAsync(await NewKeyAsync());
        var restored = await VouchedAsync(learn with { Request = default, Approvals = [] }, key);
        var refresh = await Shared.Refresh(learn.Certified, Shared.RefreshRequest(learn.Certified)).RunAsync();
        var refreshed = await VouchedAsync(restored with { Certified = refresh.Certified }, key);
        var voucher = refreshed.Voucher!;

        await Away.RefusesAsync(RefusalCode.StateStale, refreshed with { Voucher = voucher with { Proofs = [voucher.Proofs[0]] } });
        await Away.RefusesAsync(RefusalCode.StateStale, refreshed with { Voucher = restored.Voucher });
        await Away.RefusesAsync(RefusalCode.SessionMismatch, restored with { Voucher = voucher });
        await Away.AskAsync(refreshed);

        Assert.Equal(ShareState.Released, (await Shared.ShareAsync("1/1", key.Key)).State);
    }

    [Fact]
    public async Task Holder_whose_policy_the_restore_missed_keeps_its_share_until_the_quorum_enacts_another()
    {
        var (key, learn) = await RestoreAsync(await NewKeyAsync());
        // Its clock dates the change after the request's expiry, which says nothing of their order.
        Shared.Enclaves.Time.Advance(TimeSpan.FromMinutes(61));
        Shared.Grid.Now = Shared.Enclaves.Time.GetUtcNow();
        await Away.AskAsync(Change(key, days: 30));
        await Away.RefusesAsync(RefusalCode.PolicySuperseded, await VouchedAsync(learn, key));

        key = await EnactAsync(key, Change(key, days: 60), New);
        learn = await VouchedAsync(learn, key);
        await Away.RefusesAsync(RefusalCode.SessionMismatch, learn with { Request = default, Approvals = [] });
        await Away.AskAsync(learn);

        Shared.Enclaves.Restart("1/1");
        Assert.Equal(key.Evidence.PolicyHash, Away.Inside.Key(key.Key).Policies.CurrentHash);
        Assert.Equal(ShareState.Released, (await Shared.ShareAsync("1/1", key.Key)).State);
    }

    [Fact]
    public async Task Holder_that_is_not_shown_the_request_follows_known_voters_and_keeps_its_later_policy()
    {
        var key = await NewKeyAsync();
        var approved = await key.ApprovedAsync(key.Request([.. Old[1..], New[0]], Old[1..]), [2, 3]);
        var learn = new LearnVersionCall((await key.Restore(approved).RunAsync()).Certified, null, default, []);
        key = await EnactAsync(key, Change(key, days: 30), "1/1");

        await Away.RefusesAsync(RefusalCode.PolicySuperseded, learn with { Request = approved.Request, Approvals = approved.Approvals });
        await Away.AskAsync(learn);

        Assert.Equal(key.Evidence.PolicyHash, Away.Inside.Key(key.Key).Policies.CurrentHash);
        Assert.Equal(ShareState.Released, (await Shared.ShareAsync("1/1", key.Key)).State);
    }

    [Fact]
    public async Task Voter_that_took_a_policy_before_the_certificate_follows_once_the_restored_key_has_it()
    {
        var key = await NewKeyAsync();
        var restore = key.Restore(await key.ApprovedAsync(key.Request(["1/1", .. New[..2]], New[..2]), [2, 3]));
        restore.Tamper = (message, to) => to == Shared.Holder("1/1") && TestCeremony.IsVote(message) ? [] : [message];
        var learn = new LearnVersionCall((await restore.RunAsync()).Certified, null, default, []);
        var change = Change(key, days: 30);
        await Away.AskAsync(change);
        await Away.RefusesAsync(RefusalCode.PolicySuperseded, await VouchedAsync(learn, key));

        key = await EnactAsync(key, change, New[..2]);
        await Away.AskAsync(await VouchedAsync(learn, key));

        var share = await Shared.ShareAsync("1/1", key.Key);
        Assert.Equal((learn.Certified.Version.Number, ShareState.Missing), (share.Certified.Version.Number, share.State));
        await Away.RefusesAsync(RefusalCode.SessionUnknown, new BindingCeremonyCall(key.Key, null));
    }

    [Fact]
    public async Task Holder_keeps_its_share_if_the_change_after_its_policy_comes_without_approvals()
    {
        var (key, learn) = await RestoreAsync(await NewKeyAsync());
        key = await EnactAsync(key, Change(key, days: 30), New);
        var unapproved = key.Evidence with { Changes = [key.Evidence.Changes[0] with { Approvals = [] }] };

        await Away.RefusesAsync(RefusalCode.ApprovalQuorum, await VouchedAsync(learn, key with { Evidence = unapproved }));
    }

    // The clock stands still here, so it can't tell what came first.
    [Theory]
    [InlineData(false), InlineData(true)]
    public async Task Restore_replaces_only_the_version_at_its_opening_also_after_a_restart(bool isOvertaken)
    {
        var key = await NewKeyAsync();
        var before = (await Shared.Refresh(key.Certified, Shared.RefreshRequest(key.Certified)).RunAsync()).Certified;
        var restore = await key.Restore(await key.ApprovedAsync(key.Request(Old, Old[..2]), [1, 2])).OpenAsync();
        if (isOvertaken)
            Assert.Equal(Old, (await Shared.Refresh(before, Shared.RefreshRequest(before)).RunAsync()).Done);

        Shared.Enclaves.Restart("1/2");
        await restore.RecoverAsync();
        await restore.CarryAsync();

        Assert.Equal(isOvertaken ? [] : Old, restore.Done);
        if (isOvertaken)
            Assert.Contains("another version has come into force", restore.FirstRefusals["1/2"].Detail, StringComparison.Ordinal);
    }

    private Task<BackedUpKey> NewKeyAsync() => BackedUpKey.MakeAsync(Shared, Kind, site.NextName(), Old);

    private static async Task<(BackedUpKey Key, LearnVersionCall Learn)> RestoreAsync(BackedUpKey key)
    {
        var approved = await key.ApprovedAsync(key.Request(New, New[..2]), [1, 2]);
        var restored = await key.Restore(approved).RunAsync();
        return (key, new LearnVersionCall(restored.Certified, null, approved.Request, approved.Approvals));
    }

    private PerformCall Change(BackedUpKey key, int days)
    {
        var next = key.Policy.Next() with { Refresh = TimeSpan.FromDays(days) };
        return Shared.Grid.Approved(Shared.Grid.ChangePolicy(key.Key, key.Policy, next), next.ToUtf8());
    }

    private async Task<BackedUpKey> EnactAsync(BackedUpKey key, PerformCall change, params string[] nodes)
    {
        foreach (var node in nodes)
            await Shared[node].AskAsync(change);
        return key with { Evidence = await Shared[nodes[0]].AskAsync(new DescribeKeyCall(key.Key)) };
    }

    private async Task<LearnVersionCall> VouchedAsync(LearnVersionCall learn, BackedUpKey key)
    {
        var call = new VouchCall(key.Key, learn.Certified.Version.Hash(), key.Evidence.PolicyHash);
        var proofs = new List<ReadOnlyMemory<byte>>();
        foreach (var node in learn.Certified.Version.Holders.Select(holder => holder.Node.ToString()))
            proofs.Add(New.Take(2).Contains(node) ? await Shared[node].AskAsync(call) : default);
        return learn with { Evidence = key.Evidence, Voucher = new(learn.Certified.Version, call.Policy, proofs) };
    }
}
