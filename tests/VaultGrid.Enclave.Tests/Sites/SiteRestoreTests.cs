namespace VaultGrid.Enclave.Tests;

/// <summary>A key across sites comes back from its backup, at those sites that approve.</summary>
[Long]
public sealed class SiteRestoreTests
{
    private const KeyKind Kind = KeyKind.Ed25519;

    private static readonly string[] Dealers = ["1/1", "2/1"],
        WithoutSite4 = ["1/1", "2/1", "3/1", "5/1"];

    [Fact]
    public async Task Three_sites_restore_a_key_that_all_have_lost_and_the_fourth_joins_once_it_approves()
    {
        await using var sites = await SiteGrid.StartAsync();
        var key = await LostKeyAsync(sites, 1, 2, 3, 4) with { Approve = request => sites.Approved(request, 1, 2, 3) };
        var approved = await key.ApprovedAsync(key.Request(SiteGrid.Holders, Dealers), [1, 2]);

        var restore = await key.Restore(approved).RunAsync();

        Assert.Equal(["1/1", "2/1", "3/1"], restore.Done);
        Assert.True(await sites.Shared.SignsAsync(Kind, restore.Certified, "2/1", "3/1"));
        Assert.NotNull((await sites[4].TryAsync(Learn(approved))).Refusal);
        await sites[4].AskAsync(Learn(sites.ApprovedBy(approved, 4)));
        await sites.Shared.Repair(restore.Certified, "4/1", "1/1", "3/1").RunAsync();
        Assert.True(await sites.Shared.SignsAsync(Kind, restore.Certified, "1/1", "4/1"));

        LearnVersionCall Learn(PerformCall by) => new(restore.Certified, key.Evidence, by.Request, by.Approvals);
    }

    [Theory]
    [InlineData(1u, 2u), InlineData(2u, 3u, 4u)]
    public async Task Restore_without_the_sites_of_a_dealer_or_of_two_holders_changes_nothing(params uint[] approving)
    {
        await using var sites = await SiteGrid.StartAsync();
        var key = await LostKeyAsync(sites) with { Approve = request => sites.Approved(request, approving) };

        var restore = await key.RestoreAsync(key.Request(SiteGrid.Holders, Dealers), 1, 2);

        Assert.Empty(restore.Done);
        Assert.True(await sites.Shared.SignsAsync(Kind, key.Certified, "1/1", "2/1"));
    }

    [Fact]
    public async Task Restore_that_only_unknown_devices_voted_for_takes_no_share_from_a_holder()
    {
        await using var sites = await SiteGrid.StartAsync();
        var key = await LostKeyAsync(sites, 1, 2) with { Approve = request => sites.Approved(request, 1, 2, 5) };
        var approved = await key.ApprovedAsync(key.Request(["1/1", "2/1", "5/1"], Dealers), [1, 2]);
        var restored = (await key.Restore(approved).RunAsync()).Certified;

        Assert.NotNull((await sites[3].TryAsync(new LearnVersionCall(restored, null, approved.Request, approved.Approvals))).Refusal);

        Assert.True(await sites.Shared.SignsAsync(Kind, key.Certified, "3/1", "4/1"));
    }

    [Theory]
    [InlineData(true), InlineData(false)]
    public async Task Former_administrators_take_no_share_by_a_version_of_their_own(bool isRestore)
    {
        await using var sites = await SiteGrid.StartAsync(together: 4);
        await SplitAsync(sites);
        var key = await LostKeyAsync(sites);
        LyingDevice[] liars = [sites.Grid.Stranger("1/2"), sites.Grid.Stranger("1/3"), sites.Grid.Stranger("1/4")];
        var holders = HolderSet.Of(liars.Select(liar => liar.Node), 1).Value;
        var devices = NamedDevices.Of(liars.Select(liar => liar.Holder.Device));
        var restore = key.Request(["1/1", "2/1", "3/1"], Dealers) with { Clusters = null, Holders = holders, Devices = devices };
        restore = restore with { Dealers = [liars[0].Node, liars[1].Node] };
        var reshare = (ReshareKeyRequest)SiteGrid.RequestOf(sites.Shared.ReshareRequest(key.Certified, holders)) with { Devices = devices };
        var approved = sites.Alone(isRestore ? restore : reshare, 1);
        var (old, document) = (key.Certified.Version, RequestDocument.Parse(approved.Request.Span).Value);
        var (number, shared) = (isRestore ? restore.ShareVersion : 2, old.Shared.ToArray());
        new WireWriter().U8(shared[0]).Text(Kind.Group().Name).U8(3).U8(1).U32(number).ToArray().CopyTo(shared, 0);
        var version = old with
        {
            Number = number,
            Previous = old.Hash(),
            Ceremony = document.Request is RestoreSharedKeyRequest asked ? CeremonyPlan.OfRestore(asked, document.Hash).Hash() : default,
            Holders = [.. liars.Select(liar => liar.Holder)],
            Shared = shared,
        };
        var votes = liars.Select(
            (liar, place) => new VersionVote((byte)(place + 1), liar.Certificate, liar.SignBytes(VersionVote.Statement(version)))
        );
        var learn = new LearnVersionCall(new(version, [.. votes]), null, approved.Request, approved.Approvals);

        await sites[2].RefusesAsync(RefusalCode.SessionMismatch, learn);

        Assert.Equal(ShareState.Held, (await sites.Shared.ShareAsync("2/1", key.Key)).State);
    }

    [Fact]
    public async Task Restored_key_stays_across_sites_after_a_refresh()
    {
        await using var sites = await SiteGrid.StartAsync(together: 4);
        var made = await sites.Generate(Kind, 1).RunAsync();
        await SplitAsync(sites);
        var key = await BackedUpKey.OfAsync(sites.Shared, made.Certified) with { Approve = request => sites.Approved(request, 1, 2, 3, 4) };
        var restored = await key.RestoreAsync(key.Request(SiteGrid.Holders, Dealers), 1, 2);
        var refreshed = await sites.Refresh(restored.Certified, 1, 2, 3, 4).RunAsync();
        var alone = await sites.ReshareAsync(refreshed.Certified, key.Evidence, SiteGrid.Holders, request => sites.Alone(request, 4));
        HashSet<CeremonyMessageKind> said = [];
        alone.Tamper = (message, _) =>
        {
            said.Add(message.Kind);
            return [message];
        };

        await alone.RunAsync();

        Assert.Equal([CeremonyMessageKind.Consent], said);
    }

    [Fact]
    public async Task Restore_that_was_left_open_does_not_undo_a_later_resharing()
    {
        await using var sites = await SiteGrid.StartAsync();
        var key = await LostKeyAsync(sites) with { Approve = request => sites.Approved(request, 1, 2, 3, 4) };
        var restore = await key.Restore(await key.ApprovedAsync(key.Request(SiteGrid.Holders, Dealers), [1, 2])).OpenAsync();
        sites.Pass(TimeSpan.FromMinutes(1));
        var reshared = await (await sites.ReshareAsync(key.Certified, key.Evidence, WithoutSite4, 1, 2, 3, 5)).RunAsync();

        await restore.RecoverAsync();
        await restore.CarryAsync();

        Assert.Empty(restore.Done);
        Assert.True(await sites.Shared.SignsAsync(Kind, reshared.Certified, "1/1", "5/1"));
    }

    [Fact]
    public async Task Restore_whose_certificate_is_withheld_lets_no_resharing_pass_until_the_next_restore()
    {
        await using var sites = await SiteGrid.StartAsync();
        var key = await LostKeyAsync(sites) with { Approve = request => sites.Approved(request, 1, 2, 3, 4, 5) };
        var restore = key.Restore(await key.ApprovedAsync(key.Request(SiteGrid.Holders, Dealers), [1, 2]));
        restore.Tamper = (message, to) => TestCeremony.IsVote(message) && to.Node.Cluster.Number != 4 ? [] : [message];
        await restore.RunAsync();

        Assert.Empty((await (await sites.ReshareAsync(key.Certified, key.Evidence, WithoutSite4, 1, 2, 3, 5)).RunAsync()).Done);

        var next = await key.RestoreAsync(key.Request(WithoutSite4, Dealers) with { ShareVersion = 101 }, 1, 2);
        Assert.Equal(WithoutSite4, (await sites.Refresh(next.Certified, 1, 2, 3, 5).RunAsync()).Done);
    }

    [Theory]
    [InlineData(1, false), InlineData(2, true)]
    public async Task Other_node_of_a_site_opens_only_the_share_that_the_site_had(int share, bool isFit)
    {
        await using var sites = await SiteGrid.StartAsync();
        var key = await LostKeyAsync(sites);
        var content = new SharedRestoreDocument(key.Evidence, [Unopened(share), Unopened(3)]);
        var request = key.Request(["2/1", "3/1", "4/1"], ["2/2", "3/1"]) with
        {
            Holders = HolderSet.Of([NodeId.Parse("2/2"), NodeId.Parse("3/1"), NodeId.Parse("4/1")], 1).Value,
            Content = content.Content(),
        };

        var restore = SharedRestore.Of((RestoreSharedKeyRequest)SiteGrid.RequestOf(sites.Approved(request)), content.ToBytes());

        Assert.Equal(isFit ? null : RefusalCode.RequestMalformed, restore.Refusal?.Code);

        DealtBackup Unopened(int number) => new(key.Shares[number - 1], key.Shares[0], []);
    }

    [Fact]
    public async Task Two_restores_give_no_site_two_shares_through_two_of_its_nodes()
    {
        await using var sites = await SiteGrid.StartAsync();
        var key = await LostKeyAsync(sites);
        var approved = await (key with { Approve = request => sites.Approved(request) }).ApprovedAsync(
            key.Request(WithoutSite4, ["1/1", "5/1"]),
            [1, 4]
        );
        var second = SharedRestore.Of((RestoreSharedKeyRequest)SiteGrid.RequestOf(approved), approved.Document.Span).Value;

        Assert.Null(RefusalAfter(share: 4));
        Assert.Contains("would know more than f shares", RefusalAfter(share: 3)!.Detail, StringComparison.Ordinal);

        Refusal? RefusalAfter(byte share) =>
            ShareOpening.Check(second, [new(second.Request.Backup, share, new(NodeId.Parse("5/2"), default))]).Refusal;
    }

    [Fact]
    public async Task Backup_that_a_node_gives_of_another_nodes_share_is_no_file_for_the_safe()
    {
        await using var sites = await SiteGrid.StartAsync();
        var signed = (await LostKeyAsync(sites)).Shares[1];
        var own = ShareBackup.Parse(signed.Statement.Span).Value;

        Assert.Null(RefusalOf(own));
        Assert.Contains("doesn't hold share 3", RefusalOf(own with { Share = 3 })!.Detail, StringComparison.Ordinal);

        Refusal? RefusalOf(ShareBackup backup) =>
            ShareBackupFile.Parse(new ShareBackupFile(signed with { Statement = backup.ToBytes() }, backup, null).ToBytes()).Refusal;
    }

    private static async Task SplitAsync(SiteGrid sites)
    {
        for (uint site = 2; site <= 4; site++)
            await sites.SplitOffAsync(site);
    }

    private static async Task<BackedUpKey> LostKeyAsync(SiteGrid sites, params uint[] lost)
    {
        var key = await BackedUpKey.OfAsync(sites.Shared, (await sites.KeyAsync()).Certified);
        foreach (var site in lost)
            _ = await sites.ReplaceAsync(site);
        return key;
    }
}
