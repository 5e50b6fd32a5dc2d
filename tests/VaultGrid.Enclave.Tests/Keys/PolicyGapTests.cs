namespace VaultGrid.Enclave.Tests;

/// <summary>
/// One holder says that it has carried out changes which a quorum approved on top of a policy that never was in force. Nobody follows it.
/// </summary>
[Long]
public sealed class PolicyGapTests(HolderSite site) : IClassFixture<HolderSite>
{
    private const KeyKind Kind = KeyKind.Ed25519;
    private const string NoVoucher = "only a voucher";

    private SharedGrid Shared => site.Shared;

    private TestNode Liar => Shared["1/3"];

    [Theory, InlineData(3), InlineData(4)]
    public async Task Holder_keeps_its_policy_whichever_way_the_changes_come(int holders)
    {
        var key = await NewKeyAsync(holders);
        var (stacked, told) = Lie(key, Liar);
        var withLoose = told with { Changes = [Witnessed(stacked.Loose, Liar), .. told.Changes] };

        await site.Holder.RefusesAsync(RefusalCode.StateStale, new LearnCall(told.Changes), NoVoucher);
        await site.Holder.RefusesAsync(RefusalCode.ApprovalQuorum, new LearnCall(withLoose.Changes));
        await site.Holder.RefusesAsync(RefusalCode.StateStale, Learning(key, told), NoVoucher);
        await site.Holder.RefusesAsync(RefusalCode.SessionMismatch, Learning(key, told, OwnVoucher(key, told)), "1 holders vouch");
        await site.Holder.RefusesAsync(RefusalCode.StateStale, stacked.Approved[1]);

        Assert.Equal(key.Evidence.PolicyHash, PolicyAt(site.Holder, key));
    }

    [Fact]
    public async Task Changes_on_top_of_a_rival_do_not_follow_the_policy_of_its_number()
    {
        var key = await NewKeyAsync(3);
        var (_, told) = Lie(key, Liar);
        var changed = await EnactAsync(key, key.Policy.Next(), "1/1", "1/2");
        var spliced = changed with { Evidence = changed.Evidence.WithLater(told.Changes) };

        await site.Holder.RefusesAsync(RefusalCode.StateConflict, new LearnCall(told.Changes), "replaces another policy");
        await site.Outsider.RefusesAsync(RefusalCode.StateConflict, Learning(key, spliced.Evidence), "replaces another policy");
        Assert.False(PolicyLine.IsUnbroken(spliced.Evidence, new()));
        Refused.With(RefusalCode.RequestMalformed, await CheckRestoreAsync(spliced, isUnproven: true), "neither the backup's");
    }

    [Theory, InlineData(3), InlineData(4)]
    public async Task New_holder_takes_the_loose_policy_neither_in_a_resharing_nor_for_a_repair(int holders)
    {
        var key = await NewKeyAsync(holders);
        var (_, told) = Lie(key, Liar);

        var reshare = Shared.Reshare(key.Certified, told, ["1/2", "1/3", "1/5"], 1);
        await site.Outsider.RefusesAsync(RefusalCode.StateStale, await reshare.OpeningAsync(), NoVoucher);
        await site.Outsider.RefusesAsync(RefusalCode.StateStale, Learning(key, told), NoVoucher);
        await site.Outsider.RefusesAsync(RefusalCode.SessionMismatch, Learning(key, told, OwnVoucher(key, told)), "1 holders vouch");

        Assert.NotNull(site.Outsider.Inside.State.Keys.Find(key.Key).Refusal);
    }

    [Fact]
    public async Task Holder_of_another_site_is_not_followed_either()
    {
        await using var sites = await SiteGrid.StartAsync();
        var key = await sites.KeyAsync();
        var stacked = StackedChanges.On(HolderSite.PolicyOf(key), key.Key, sites.Grid, ClusterSet.Of(1, 2, 3, 4));
        var told = key.Evidence.WithLater(stacked.Approved.Select(change => Witnessed(change, sites[4])));

        await sites[1].RefusesAsync(RefusalCode.StateStale, new LearnVersionCall(key.Certified, told, default, []), NoVoucher);
        var reshare = await sites.ReshareAsync(key.Certified, told, ["1/1", "4/1", "5/1"], 1, 2, 3, 4, 5);
        await sites[5].RefusesAsync(RefusalCode.StateStale, await reshare.OpeningAsync(), NoVoucher);
    }

    [Theory, InlineData(3), InlineData(4)]
    public async Task Restore_carries_no_gap_on_the_word_of_a_witness(int holders)
    {
        var key = await NewKeyAsync(holders);
        var (_, told) = Lie(key, Liar);
        var lied = key with { Evidence = told };

        await RefusedAsync(lied, null, RefusalCode.RequestMalformed, "no voucher stands for them");
        await RefusedAsync(lied, Shared.Holder("1/3").Device, RefusalCode.RequestMalformed, "no voucher stands for them");
        await RefusedAsync(lied with { Voucher = OwnVoucher(key, told) }, null, RefusalCode.SessionMismatch, "1 holders vouch");
        var ofBackup = await VoucherAsync(key, "1/1", "1/2");
        await RefusedAsync(lied with { Voucher = ofBackup }, null, RefusalCode.RequestMalformed, "no voucher stands for them");

        async Task RefusedAsync(BackedUpKey shown, Hash256? witness, RefusalCode code, string saying)
        {
            var approved = await shown.ApprovedAsync(RestoreOf(shown) with { Witness = witness }, [1, 2]);
            var opening = await shown.Restore(approved).OpeningAsync();
            foreach (var node in (TestNode[])[site.Holder, site.Outsider])
                await node.RefusesAsync(code, opening, saying);
        }
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task Restore_crosses_a_gap_by_a_voucher_or_where_the_request_calls_it_unproven(bool isVouched)
    {
        var key = await NewKeyAsync(4);
        for (var i = 0; i < 5; i++)
            key = await EnactAsync(key, key.Policy.NextWithBook(SigningAlgorithm.SolanaTransaction), "1/2", "1/3");
        Assert.False(key.Evidence.IsWhole());
        key = key with { Voucher = isVouched ? await VoucherAsync(key, "1/2", "1/3") : null };

        var restore = await key.RestoreAsync(RestoreOf(key) with { Unproven = isVouched ? null : key.Evidence.PolicyHash }, 1, 2);

        Assert.Equal(["1/1", "1/2", "1/5"], restore.Done);
        Assert.All([site.Holder, site.Outsider], node => Assert.Equal(key.Evidence.PolicyHash, PolicyAt(node, key)));
    }

    [Fact]
    public async Task Restored_key_knows_no_policy_that_was_made_up_before_a_gap()
    {
        var key = await NewKeyAsync(3);
        var invented = Witnessed(Lie(key, Liar).Stacked.Loose, Liar);
        for (var i = 0; i < 5; i++)
            key = await EnactAsync(key, key.Policy.NextWithBook(SigningAlgorithm.SolanaTransaction), "1/1", "1/2", "1/3");
        key = await BackedUpKey.OfAsync(Shared, key.Certified);
        key = key with { Evidence = key.Evidence with { Changes = [invented, .. key.Evidence.Changes] } };

        var approved = await key.ApprovedAsync(RestoreOf(key), [1, 2]);
        var restored = (await key.Restore(approved).RunAsync()).Certified;
        await site.Away.AskAsync(new LearnVersionCall(restored, key.Evidence, approved.Request, approved.Approvals));

        var hash = Documents.PolicyHash(invented.Document.Span);
        Assert.All([site.Outsider, site.Away], node => Assert.False(node.Inside.Key(key.Key).Policies.Knows(hash)));
    }

    private static LearnVersionCall Learning(BackedUpKey key, KeyEvidence told, PolicyVoucher? voucher = null) =>
        new(key.Certified, told, default, []) { Voucher = voucher };

    private static Hash256 PolicyAt(TestNode node, BackedUpKey key) => node.Inside.Key(key.Key).Policies.CurrentHash;

    private static RestoreSharedKeyRequest RestoreOf(BackedUpKey key) => key.Request(["1/1", "1/2", "1/5"], ["1/1", "1/2"]);

    private static async Task<Outcome<SharedRestore>> CheckRestoreAsync(BackedUpKey key, bool isUnproven)
    {
        var approved = await key.ApprovedAsync(RestoreOf(key) with { Unproven = isUnproven ? key.Evidence.PolicyHash : null }, [1, 2]);
        return SharedRestore.Of((RestoreSharedKeyRequest)SiteGrid.RequestOf(approved), approved.Document.Span);
    }

    private static ApprovedRecord Witnessed(PerformCall change, TestNode liar) =>
        RecordMaker.At(liar.Grid.In(TimeSpan.Zero), change.Request, change.Approvals, change.Document, liar.Inside.State);

    private Task<BackedUpKey> NewKeyAsync(int holders) =>
        BackedUpKey.MakeAsync(Shared, Kind, site.NextName(), HolderSite.Holders[..holders]);

    private (StackedChanges Stacked, KeyEvidence Told) Lie(BackedUpKey key, TestNode liar)
    {
        var stacked = StackedChanges.On(key.Policy, key.Key, site.Grid);
        return (stacked, key.Evidence.WithLater(stacked.Approved.Select(change => Witnessed(change, liar))));
    }

    // The liar's share signs whatever it likes, and stands in every place.
    private PolicyVoucher OwnVoucher(BackedUpKey key, KeyEvidence told)
    {
        var version = key.Certified.Version;
        _ = Liar.Inside.Key(key.Key).LeaseShare(out var lease).Value;
        using (lease)
        {
            using var random = System.Security.Cryptography.RandomNumberGenerator.Create();
            var proof = Protocols.ShareProof.Make(lease.Value.Share, PolicyVoucher.Statement(version.Hash(), told.PolicyHash), random);
            return new PolicyVoucher(version, told.PolicyHash, [proof, proof, proof]);
        }
    }

    private async Task<PolicyVoucher> VoucherAsync(BackedUpKey key, params string[] by)
    {
        var version = key.Certified.Version;
        var call = new VouchCall(key.Key, version.Hash(), key.Evidence.PolicyHash);
        var proofs = new List<ReadOnlyMemory<byte>>();
        foreach (var node in version.Holders.Select(holder => holder.Node.ToString()))
            proofs.Add(by.Contains(node) ? await Shared[node].AskAsync(call) : default);
        return new PolicyVoucher(version, call.Policy, proofs);
    }

    private async Task<BackedUpKey> EnactAsync(BackedUpKey key, KeyPolicy next, params string[] nodes)
    {
        var change = site.Grid.Approved(site.Grid.ChangePolicy(key.Key, key.Policy, next), next.ToUtf8());
        foreach (var node in nodes)
            await Shared[node].AskAsync(change);
        return key with { Evidence = await Shared[nodes[0]].AskAsync(new DescribeKeyCall(key.Key)) };
    }
}
