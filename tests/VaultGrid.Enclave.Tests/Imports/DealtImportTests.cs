using VaultGrid.Model.Certificates;

namespace VaultGrid.Enclave.Tests;

/// <summary>A dealt key of three clusters becomes a shared key.</summary>
[Long]
public sealed class DealtImportTests : IAsyncLifetime
{
    private readonly ImportSite _site = new();
    private TestDeal _deal = null!;

    public ValueTask InitializeAsync() => _site.InitializeAsync();

    public ValueTask DisposeAsync() => _site.DisposeAsync();

    [Theory, InlineData("3/1 1/1"), InlineData("2/1 3/1"), InlineData("2/1 3/1 1/1")]
    public async Task Key_keeps_its_extended_public_key(string exporters)
    {
        var request = await RequestAsync(exporters.Split(' '));
        var import = await _site.Ceremony(request).RunAsync();

        _site.AssertImported(request, import);
        Assert.Equal(_deal.Statement.ExtendedPublicKey.ToString(), import.Certified.Version.AccountRoot().Value.ToString());
        foreach (var (node, _) in request.Exporters)
            Assert.Single(await AuditFiles.ReadAsync(_site.Shared[node]), entry =>
                entry.Action == AuditActions.Export && entry.Key == _deal.Key
            );
    }

    [Fact]
    public async Task Frozen_key_is_not_moved()
    {
        var import = _site.Ceremony(await RequestAsync("1/1", "3/1"));
        await _site.Shared["1/1"].AskAsync(new FreezeCall(_site.Shared.Grid.Admins[0].Freeze(_deal.Key)));

        await _site.Shared["1/1"].RefusesAsync(RefusalCode.KeyFrozen, await import.OpeningAsync());
    }

    [Fact]
    public async Task Dealer_that_is_no_holder_journals_no_secret()
    {
        var import = _site.Ceremony(await RequestAsync("1/1", "3/1"));
        await import.RunAsync();

        using var journal = SecretBytes.Take(Assert.Single(_site.JournalsOf("3/1")));
        using var state = CeremonySnapshot.Read(journal).Value.State;
        Assert.Equal([1], state.SecretPart.Span.ToArray());
    }

    [Fact]
    public async Task Ciphertexts_are_sealed_anew_to_a_dealer_that_restarted_before_it_dealt()
    {
        var request = await RequestAsync("3/1", "1/1");
        var import = await _site.Ceremony(request).OpenAsync();
        _site.Shared.Enclaves.Restart("1/1");
        await import.RecoverAsync();

        _site.AssertImported(request, await import.CarryAsync());
    }

    [Fact]
    public async Task Request_must_be_for_the_whole_key_all_its_clusters_and_t_exporters()
    {
        var request = await RequestAsync("2/1", "1/1");
        var path = DerivationPath.Parse("m/0").Value;

        await _site.RefusesAsync(RefusalCode.RequestCluster, "all clusters", request with { Clusters = ClusterSet.Of(1, 2) });
        await _site.RefusesAsync(
            RefusalCode.RequestMalformed,
            "the exporters",
            request with
            {
                Source = _site.InGrid(_deal.Key, _deal.Policy, "1/1"),
            }
        );
        await _site.RefusesAsync(
            RefusalCode.InputUnsupported,
            "moves whole",
            request with
            {
                Path = path,
                Account = request.Account.Derive(0).Value,
            }
        );

        var foreign = (ImportSource.InGrid)request.Source with { Nodes = [NodeId.Parse("4/1"), NodeId.Parse("1/1")] };
        var opening = await _site.Ceremony(request).OpeningAsync();
        var stranger = request with { Source = foreign, Clusters = ClusterSet.Of(1, 2, 3, 4) };
        var approved = _site.Grid.Approved(stranger);
        var plan = CeremonyPlan.OfImport(stranger, RequestDocument.Of(stranger).Hash);
        await _site["1/1"]
            .RefusesAsync(
                RefusalCode.RequestMalformed,
                opening with
                {
                    Plan = plan.ToBytes(),
                    Request = approved.Request,
                    Approvals = approved.Approvals,
                },
                "the exporters"
            );
    }

    [Fact]
    public async Task Every_exporter_verifies_the_old_keys_quorum()
    {
        var request = await RequestAsync(["3/1", "1/1"], _site.Owners);
        var import = await _site.Ceremony(request, _site.Grid.Admins[0], _site.Grid.Admins[1]).OpenAsync();

        Assert.Equal(
            ["1/1", "3/1"],
            import.Refusals.Where(refused => refused.Value.Code == RefusalCode.ApprovalQuorum).Select(refused => refused.Key).Order()
        );
    }

    [Fact]
    public async Task Policy_that_is_replaced_after_the_opening_stops_the_dealer()
    {
        var import = await _site.Ceremony(await RequestAsync("3/1", "1/1")).OpenAsync();
        var next = _deal.Policy with { Number = 2, Predecessor = _deal.Policy.Hash() };
        var change = _site.Grid.ChangePolicy(_deal.Key, _deal.Policy, next) with { Clusters = ClusterSet.Of(1, 2, 3) };
        await _site["1/1"].AskAsync(_site.Grid.Approved(change, next.ToUtf8()));

        await AssertStopsAsync(import, RefusalCode.PolicySuperseded);
    }

    [Fact]
    public async Task Request_that_expires_after_the_opening_stops_the_dealer()
    {
        var request = await RequestAsync("3/1", "1/1") with { Expires = _site.Grid.In(TimeSpan.FromMinutes(1)) };
        var import = await _site.Ceremony(request).OpenAsync();
        _site.Shared.Enclaves.Time.Advance(TimeSpan.FromMinutes(2));

        await AssertStopsAsync(import, RefusalCode.RequestExpired);
    }

    [Fact]
    public async Task Holder_that_is_revoked_after_the_opening_gets_no_share()
    {
        var import = await _site.Ceremony(await RequestAsync("3/1", "1/1")).OpenAsync();
        await RevokeAsync("2/2", at: "1/1");
        var sealedTo = new SortedSet<byte>();
        import.Tamper = (message, _) =>
        {
            if (message.Kind == CeremonyMessageKind.Share)
                sealedTo.Add(message.To);
            return [message];
        };
        await import.CarryAsync(proposals: 0);

        Assert.Equal<byte>([1, 2], sealedTo);
    }

    [Fact]
    public async Task Dealer_that_is_revoked_after_the_opening_gets_no_more_ciphertexts()
    {
        var opening = await _site.Ceremony(await RequestAsync("3/1", "1/1")).OpeningAsync();
        Assert.Equal(CeremonyMessageKind.Ciphertexts, Assert.Single((await _site["3/1"].AskAsync(opening)).Messages).Kind);
        await RevokeAsync("1/1", at: "3/1");

        Assert.Empty((await _site["3/1"].AskAsync(opening)).Messages);
    }

    [Fact]
    public async Task Share_that_was_just_destroyed_is_not_exported()
    {
        var import = await _site.Ceremony(await RequestAsync("3/1", "1/1")).OpenAsync();
        using (Moment.Closed(((DealtShare)_site["1/1"].Inside.Key(_deal.Key).Material).Share))
            await AssertStopsAsync(import, RefusalCode.KeyUnknown);
    }

    [Theory, InlineData("3/1 1/1", true), InlineData("3/1 1/1", false), InlineData("3/1 1/1 2/1", false)]
    public async Task Wrong_ciphertexts_name_their_sender(string exporters, bool areCiphertexts)
    {
        var import = _site.Ceremony(await RequestAsync(exporters.Split(' ')));
        var forged = await ForgeAsync(import, "3/1", areCiphertexts);
        import.Tamper = (message, _) => [message.Kind == CeremonyMessageKind.Ciphertexts ? forged : message];

        await AssertStopsAsync(await import.OpenAsync(), RefusalCode.SessionMismatch);
        Assert.Contains("3/1", import.Refusals["1/1"].Detail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Ciphertexts_of_another_member_than_the_exporter_before_are_no_message()
    {
        var request = await RequestAsync("3/1", "1/1");
        var import = await _site.Ceremony(request).OpenAsync();
        await import.AskAsync(0, new StepCeremonyCall(import.Plan.Id, [await ForgeAsync(import, "2/1", true)], [], CeremonyProposal.None));

        Assert.Empty(import.Refusals);
        _site.AssertImported(request, await import.CarryAsync());
    }

    private Task<ImportKeyRequest> RequestAsync(params string[] exporters) => RequestAsync(exporters, _site.Grid.Admins);

    private async Task<ImportKeyRequest> RequestAsync(string[] exporters, IEnumerable<ForgedCertificate> quorum)
    {
        _deal = await _site.Shared.Enclaves.PlantAsync(exporters.Length, name =>
            TestGrid.Policy(KeyId.Parse(name), 2, quorum, null, "m/0/*")
        );
        return _site.Request(_deal.Statement.ExtendedPublicKey, DerivationPath.Master, _site.InGrid(_deal.Key, _deal.Policy, exporters));
    }

    private async Task RevokeAsync(string node, string at)
    {
        var (device, now) = (_site[node].Inside.State, _site.Shared.Enclaves.Time.GetUtcNow());
        var serial = Convert.FromHexString(device.Certificate!.Serial.ToString());
        var list = _site.Grid.Clusters[(int)device.Node.Cluster.Number - 1].List(2, now, (serial, now));
        await _site[at].AskAsync(new AddAuthoritiesCall(new AuthorityBundle([], [list]).ToBytes()));
    }

    private static async Task AssertStopsAsync(TestCeremony import, RefusalCode code)
    {
        await import.CarryAsync(proposals: 0);
        Assert.Equal(code, import.Refusals["1/1"].Code);
        Assert.Equal(CeremonyStage.Dealing, import.StageOf(1));
    }

    // Signed by a member's own device key, for 1/1: encryptions of two unrelated numbers, or zeros.
    private async Task<CeremonyMessage> ForgeAsync(TestCeremony import, string from, bool areCiphertexts)
    {
        var sender = _site[from].Inside;
        var directory = new CeremonyDirectory(sender.Services.Peers, sender.Services.Recipients, import.Plan);
        directory.Take(await _site.Shared.DirectoryAsync(import.Plan.Members), sender.State);
        using var body = new SecretBytes(Exporter.CiphertextsLength);
        using var random = System.Security.Cryptography.RandomNumberGenerator.Create();
        using var pool = new PaillierNoisePool(TestDeal.Paillier, 1);
        for (var i = 0; i < 2 && areCiphertexts; i++)
        {
            using var number = KeyKind.Ecdsa.Group().RandomSecret();
            using var noise = pool.Take(random);
            TestDeal.Paillier.Encrypt(number, noise).Bytes.CopyTo(body.Span[(i * TestDeal.Paillier.CiphertextLength)..]);
        }

        var place = (byte)import.Plan.Members.ToList().IndexOf(_site.Shared.Holder(from));
        return CeremonyMail.Pack(
            import.Plan.Hash(),
            CeremonyMessageKind.Ciphertexts,
            place,
            0,
            directory.Find(0)!,
            body,
            sender.State.Identity!.Key!
        );
    }
}
