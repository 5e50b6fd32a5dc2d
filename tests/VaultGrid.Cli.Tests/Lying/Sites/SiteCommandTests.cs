using VaultGrid.Client;
using VaultGrid.Crypto;
using VaultGrid.LocalGrid;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Lying.Sites;

/// <summary>The command line with four addresses.</summary>
public sealed class SiteCommandTests(LyingGrid grid) : LyingGridTest(grid)
{
    private const string Execute = "POST /requests/execute-approved";

    [Fact]
    public async Task Next_command_remembers_that_a_site_failed()
    {
        await using var sites = await StartAsync();
        await sites.KeyAsync("anywhere", KeyKind.Ed25519);
        sites[0].Change("POST /shared-keys/*/sign", answer => answer["signature"] = Hex.Encode(new byte[64]));

        var first = await User.RunAsync("vaultgrid key sign anywhere --message one");

        Assert.Contains(
            $"warning: the site {sites[0].Address.Authority} is asked last for now: enclave.fault",
            first.Error,
            StringComparison.Ordinal
        );

        // However long the next command takes to start, it must find the site avoided.
        var kept = Assert.Single(Directory.GetFiles(User.PathOf("learned"), "site-*"));
        var standing = (await File.ReadAllTextAsync(kept, Cancel)).Split(' ');
        await File.WriteAllTextAsync(kept, $"{standing[0]} {DateTimeOffset.UtcNow.AddMinutes(4):O} {standing[2]}", Cancel);
        await User.RunAsync("vaultgrid key sign anywhere --message two");
        Assert.Equal(1, sites.Passed(0, "/sign"));
    }

    [Fact]
    public async Task Signature_by_a_site_s_own_key_is_not_taken()
    {
        await using var sites = await StartAsync();
        var (key, digest) = (await sites.KeyAsync("anywhere-ecdsa", KeyKind.Ecdsa), Hash256.Sha256([1]));
        var request = await User.ApprovedAsync(
            $"vaultgrid request new sign-digest --cluster 1 --key anywhere-ecdsa --path m/0 --digest {digest}"
        );
        using var own = PrivateKey.Generate();
        var forged = own.Sign(digest.AsSpan());
        sites[0]
            .Change(Execute, answer =>
            {
                var signature = answer["signature"]!.AsObject();
                (signature["r"], signature["s"], signature["v"]) = (Hex.Encode(forged.R), Hex.Encode(forged.S), forged.RecoveryId);
                (signature["signature"], signature["publicKey"]) = (Hex.Encode(forged.ToDer()), Hex.Encode(own.PublicKey.Compressed));
                signature.Remove("address");
            });

        var signed = await User.JsonAsync($"vaultgrid sign {request}");

        Assert.Equal(Hex.Encode(key.PublicKeyOf(DerivationPath.Parse("m/0").Value, null).Value), (string?)signed["publicKey"]);
        sites.BeHonest(0);
    }

    [Fact]
    public async Task Request_that_a_site_only_calls_done_is_carried_out_by_the_others()
    {
        await using var sites = await StartAsync();
        var key = await sites.KeyAsync("anywhere-refreshed", KeyKind.Ed25519);
        var request = await User.ApprovedAsync("vaultgrid hsm refresh anywhere-refreshed");
        var asked = RequestDocument.Parse(await File.ReadAllBytesAsync(User.PathOf(request.Split(' ')[0]), Cancel)).Value;
        var filed = (await Real.Client.SubmitAsync(new(asked.Utf8, null), Cancel)).Value;
        var done = System.Text.Json.JsonSerializer.Serialize(
            filed with
            {
                State = "done",
            },
            Client.Json.VaultGridJson.Answers.RequestStatus
        );
        sites[0].Answer(Execute, new RelayAnswer(200, done));
        foreach (var site in (int[])[1, 2, 3])
            sites[site].Withhold(Execute, RefusalCode.StateConflict, 409);
        await User.FailAsync($"unset VAULTGRID_PINS; vaultgrid request execute {request}", "says the lying relay");
        foreach (var site in (int[])[1, 2, 3])
            _ = sites[site].EndLies();

        await User.RunAsync($"vaultgrid request execute {request}");

        Assert.Equal(2, (await Real.SharedKeys.StatusAsync(key.Key, Cancel)).Version);
        sites.BeHonest(0);
    }

    [Fact]
    public async Task Request_filed_while_the_home_site_is_down_is_approved_and_resumed_where_it_is()
    {
        await using var sites = await StartAsync();
        await sites.KeyAsync("anywhere", KeyKind.Ed25519);
        sites[0].Withhold("*", RefusalCode.GridUnavailable, 503);
        sites[2].Withhold("GET /requests/*", RefusalCode.RequestUnknown);
        sites[3].Withhold("GET /requests/*", RefusalCode.RequestUnknown);

        var filed = await User.RunAsync("vaultgrid key sign anywhere --message hello --purpose test --out asked.json");
        Assert.Contains($"is filed at {sites[1].Address.Authority}", filed.Error, StringComparison.Ordinal);
        await User.RunAsync($"{Approve(1)} --out 1.approval && vaultgrid request submit asked.json --approval 1.approval");
        await User.FailAsync("vaultgrid grid status", $"(at the home site, {sites[0].Address.Authority})");

        // The home site is back, and has never heard of it.
        sites.BeHonest(0);
        sites[0].Withhold("GET /requests/*", RefusalCode.RequestUnknown);
        await User.RunAsync($"{Approve(2)} --submit && vaultgrid key sign anywhere --resume asked.json");

        Assert.Equal([0, 2, 0, 0], Enumerable.Range(0, 4).Select(site => sites.Passed(site, "/approvals")));
        Assert.Equal([0, 1, 0, 0], Enumerable.Range(0, 4).Select(site => sites.Passed(site, "/execute")));

        static string Approve(int admin) =>
            $"vaultgrid approve asked.json --yes --admin-cert \"$C/admin-{admin}.pem\" --admin-key \"$C/admin-{admin}.key\" "
            + "--admin-passphrase-file \"$C/passphrase\"";
    }

    [Fact]
    public async Task Lists_are_confirmed_by_all_clusters_of_the_site_and_by_no_other()
    {
        var (pins, trusted) = (GridPins.Open(User.PathOf("pins.json")).Value, Real.Ceremony.Trusted());
        var verifier = new GridVerifier(Real.Client, pins, new(trusted), TimeProvider.System);
        var (hidden, foreign) = (new ClusterId(2), new ClusterId(9));
        _ = (await verifier.GetClusterAsync(hidden, Cancel)).Value;
        pins.Update(known =>
            known.With(new ClusterPins(foreign, [], []) { FirstAdmins = Hash256.Sha256([9]), Membership = known.For(hidden).Membership })
        );

        var told = (await verifier.ConfirmListsAsync(trusted.ToBundle(), [new ClusterId(1)], Cancel)).Value;

        Assert.Equal([foreign], told.Elsewhere);
        Assert.Contains(Node(2, 1), told.Confirmed.Concat(told.Unconfirmed.Select(each => each.Node)));
        Assert.NotNull((await verifier.ConfirmListsAsync(trusted.ToBundle(), [], Cancel)).Refusal);
    }

    private async Task<FourSites> StartAsync()
    {
        var sites = await FourSites.StartAsync(Real);
        (User.Environment["VAULTGRID_GRID"], User.Environment["VAULTGRID_SITE_TIMEOUT"]) = (sites.Addresses, "600");
        return sites;
    }
}
