using VaultGrid.Client;

namespace VaultGrid.Enclave.Tests;

/// <summary>A client with pins believes no single site about a key across sites, and waits for none.</summary>
[Long]
public sealed class SiteVerifierTests(SiteGrid sites) : IClassFixture<SiteGrid>
{
    private static readonly ClusterId[] All = [new(1), new(2), new(3), new(4)];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Two_honest_sites_are_enough_while_one_lies_and_one_is_paused()
    {
        var key = await sites.KeyAsync(KeyKind.Taproot);
        var shown = ShownSites.Of(sites, key.Evidence);
        shown.Lies[1] = stated => new StatedKey(stated.Birth, KeyStanding.Deleted);
        shown.Paused.Add(2);
        var verifier = shown.Verifier();

        var stated = await verifier.VerifyPolicyAsync(key.Key, All, HolderSite.PolicyOf(key), Cancellation);
        var root = await verifier.GetExtendedKeyAsync(key.Key, All, DerivationPath.Master, Cancellation);

        Assert.Equal(key.Certified.Version.Hash(), stated.Value.Shares);
        Assert.Equal(key.Certified.Version.AccountRoot().Value, root.Value);
        Assert.All(All, cluster => Assert.False(Assert.Single(verifier.Pins.Current.For(cluster).Keys).Deleted));
        Assert.Equal(4, verifier.Pins.Current.CountSites(All));
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task A_site_that_states_another_policy_is_not_believed_even_if_it_shows_the_key_as_its_own(bool isShownAlone)
    {
        var key = await sites.KeyAsync();
        var other = HolderSite.PolicyOf(key) with { Number = 9, Predecessor = key.Key };
        ClusterId[] clusters = isShownAlone ? [All[0]] : All;
        var shown = ShownSites.Of(sites, key.Evidence);
        shown.Lies[1] = stated => stated with { Policy = other.Hash(), PolicyNumber = 9, Clusters = clusters, Needed = 1 };
        var verifier = shown.Verifier();

        Refused.With(RefusalCode.GridUnverified, await verifier.VerifyPolicyAsync(key.Key, clusters, other, Cancellation));

        Assert.Empty(verifier.Pins.Current.For(All[0]).Keys);
    }

    [Fact]
    public async Task The_creation_of_another_key_counts_for_nothing_in_evidence_or_in_a_statement()
    {
        var (key, other) = (await sites.KeyAsync(), await sites.KeyAsync());
        var shown = ShownSites.Of(sites, other.Evidence);
        var policy = HolderSite.PolicyOf(key);
        Refused.With(RefusalCode.GridUnverified, await shown.Verifier().VerifyPolicyAsync(key.Key, All, policy, Cancellation), "that made");

        // A key of one site needs one statement.
        shown.Lies[1] = stated => stated with { Birth = stated.Birth with { Kind = KeyKind.Bip32 }, Clusters = [All[0]] };
        Refused.With(
            RefusalCode.GridUnverified,
            await shown.Verifier().VerifyPolicyAsync(key.Key, [All[0]], policy, Cancellation),
            "another key"
        );
    }

    [Fact]
    public async Task A_reshared_key_takes_the_word_of_two_sites()
    {
        var key = await sites.KeyAsync();
        await (await sites.ReshareAsync(key.Certified, key.Evidence, ["1/1", "4/1", "5/1"], 1, 2, 3, 4, 5)).RunAsync();
        var shown = ShownSites.Of(sites, key.Evidence);
        ClusterId[] clusters = [All[0], All[3], new(5)];
        shown.Down.Add(1);
        Assert.Null((await shown.Verifier().VerifyPolicyAsync(key.Key, clusters, HolderSite.PolicyOf(key), Cancellation)).Refusal);

        shown.Down.UnionWith([2, 3, 4]);
        shown.Lies[5] = stated => stated with { Needed = 1 };
        var alone = await shown.Verifier().VerifyPolicyAsync(key.Key, clusters, HolderSite.PolicyOf(key), Cancellation);

        Refused.With(RefusalCode.GridUnavailable, alone, "too few holders");
    }

    [Fact]
    public async Task A_change_is_confirmed_without_a_site_that_is_down_and_one_site_pins_no_deletion()
    {
        var key = await sites.KeyAsync();
        var refresh = await sites.Refresh(key.Certified, 1, 2, 3).RunAsync();
        var request = RequestDocument.Parse((await refresh.OpeningAsync()).Request.Span).Value;
        var shown = ShownSites.Of(sites, key.Evidence);
        shown.Down.Add(4);
        shown.Lies[1] = stated => new StatedKey(stated.Birth, KeyStanding.Deleted);
        var verifier = shown.Verifier();

        var confirmation = (await verifier.ConfirmAsync(request, Done(request), Cancellation)).Value;

        Assert.Equal("4/1", Assert.Single(confirmation.Unconfirmed).Node.ToString());
        Assert.Empty(verifier.Pins.Current.For(All[0]).Keys);
        Assert.Single(verifier.Pins.Current.For(All[1]).Keys);
    }

    [Fact]
    public async Task A_site_cannot_show_a_key_of_its_own_as_the_one_that_all_created()
    {
        var key = await sites.KeyAsync(KeyKind.Taproot);
        var request = RequestDocument.Parse(key.Evidence.Birth.Request.Span).Value;
        var own = BirthRecord.Parse(key.Evidence.Birth.Document.Span).Value with { Kind = KeyKind.Bip32, Fingerprint = key.Key };
        var shown = ShownSites.Of(sites, key.Evidence);
        shown.Lies[1] = _ => new StatedKey(own, KeyStanding.Held)
        {
            Policy = own.Policy,
            PolicyNumber = 1,
            Clusters = All,
        };
        var verifier = shown.Verifier();

        Refused.With(
            RefusalCode.GridUnverified,
            await verifier.ConfirmAsync(request, Done(request) with { Key = own.Hash() }, Cancellation)
        );

        Assert.Empty(verifier.Pins.Current.For(All[0]).Keys);
        shown.Lies.Clear();
        Assert.Null((await verifier.ConfirmAsync(request, Done(request) with { Key = key.Key }, Cancellation)).Refusal);
    }

    [Theory, InlineData(true, false), InlineData(false, true), InlineData(false, false)]
    public async Task A_site_pins_no_deletion_by_a_request_that_leaves_the_others_out(bool isPinned, bool showsCreation)
    {
        var key = await sites.KeyAsync();
        var (shown, policy) = (ShownSites.Of(sites, key.Evidence), HolderSite.PolicyOf(key));
        var pins = shown.Verifier().Pins;
        if (isPinned)
            Assert.Null((await shown.Verifier(pins).VerifyPolicyAsync(key.Key, All, policy, Cancellation)).Refusal);
        if (!showsCreation)
            shown.Evidence = shown.Evidence with { Birth = shown.Evidence.Birth with { Document = default } };
        shown.Lies[1] = stated => new StatedKey(stated.Birth, KeyStanding.Deleted);
        var delete = SiteGrid.RequestOf(sites.Shared.DeleteRequest(key.Key, policy));
        var request = RequestDocument.Of(delete with { Cluster = All[0], Clusters = null });

        _ = await shown.Verifier(pins).ConfirmAsync(request, Done(request), Cancellation);

        Assert.DoesNotContain(pins.Current.For(All[0]).Keys, pin => pin.Deleted);
    }

    internal static RequestStatus Done(RequestDocument request) =>
        new()
        {
            RequestId = request.Request.Id,
            Hash = request.Hash,
            Action = request.Request.Action,
            Cluster = request.Request.Cluster,
            State = "done",
            Caller = "vaultgrid://client/ops",
            Filed = default,
            Changed = default,
            Expires = request.Request.Expires,
            Approvals = 6,
        };
}
