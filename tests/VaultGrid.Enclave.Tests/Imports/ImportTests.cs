namespace VaultGrid.Enclave.Tests;

/// <summary>Accounts and keys from outside become shared keys, whatever happens on the way.</summary>
[Long]
public sealed class ImportTests(ImportSite site) : IClassFixture<ImportSite>
{
    [Theory, InlineData("1/1"), InlineData("3/1")]
    public async Task Account_keeps_its_addresses_and_the_old_key_stays(string dealer)
    {
        var request = await site.OfCopiedAsync(dealer);
        site.AssertImported(request, await site.Ceremony(request).RunAsync());

        var old = request.Origin.Key!.Value;
        Assert.Equal(request.Account, site[dealer].Inside.Key(old).Material.PublicKeyAt(request.Path).Value);
        var logged = Assert.Single(await AuditFiles.ReadAsync(site[dealer]), entry =>
            entry.Action == AuditActions.Export && entry.Key == old
        );
        Assert.Equal(RequestDocument.Of(request).Hash, logged.Request);
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task Key_from_outside_keeps_its_addresses_and_its_wrap_key_is_destroyed(bool isDealerTold)
    {
        using var key = PrivateKey.Generate();
        var request = await site.OfOutsideAsync(key);
        var (ceremony, wrapKey) = (site.Ceremony(request), site["1/1"].Inside.State.WrapKeyFor(request.KeyId)!);
        await ceremony.OpenAsync();
        if (!isDealerTold)
            ceremony.Silent.Add("1/1");
        await ceremony.CarryAsync();
        if (!isDealerTold)
            await site["1/1"].AskAsync(new LearnVersionCall(ceremony.Certified, ceremony.Evidence, default, []));

        site.AssertImported(request, ceremony);
        Assert.Null(site["1/1"].Inside.State.WrapKeyFor(request.KeyId));
        Assert.False(wrapKey.Scalar.TryTake(out _));
    }

    [Fact]
    public async Task Origin_survives_repair_refresh_and_resharing()
    {
        var request = await site.OfCopiedAsync();
        var import = site.Ceremony(request);
        import.Silent.Add("2/2");
        await import.RunAsync();
        await site["2/2"].AskAsync(new LearnVersionCall(import.Certified, import.Evidence, default, []));
        await site.Shared.Repair(import.Certified, "2/2", "1/1", "2/1").RunAsync();
        import.Silent.Clear();
        site.AssertImported(request, import);

        var refresh = await site.Shared.Refresh(import.Certified, site.Shared.RefreshRequest(import.Certified)).RunAsync();
        await site.Shared.Reshare(refresh.Certified, import.Evidence, ["2/1", "3/1", "3/2"], 1).RunAsync();
        var key = site["3/2"].Inside.Key(import.Key);
        Assert.Equal((3u, request.Origin), (key.Material.Version, key.Birth.Imported));
        Assert.Equal(request.Account.PublicKey, key.Material.PublicKeyAt(DerivationPath.Master).Value.PublicKey);
    }

    [Fact]
    public async Task Witness_cannot_pass_an_import_off_as_generated_or_as_another_key()
    {
        var import = await site.Ceremony(await site.OfCopiedAsync()).RunAsync();
        var (witness, late) = (site["1/1"].Inside, site["3/1"].Inside);
        var key = witness.Key(import.Key);

        Assert.Null(Verify(key.Birth).Refusal);
        Refused.With(RefusalCode.SessionMismatch, Verify(key.Birth with { Imported = null }), "isn't what its request asked for");
        Refused.With(RefusalCode.SessionMismatch, Verify(key.Birth with { Fingerprint = HolderSite.Unknown }), "isn't what its request");

        Outcome<SharedHistory> Verify(BirthRecord birth)
        {
            var record = key.Evidence.Birth with { Document = birth.ToUtf8() };
            var signature = witness.State.Identity!.Key!.Sign(
                ApprovedRecord.Statement(record.Request.Span, record.Document.Span, record.Time)
            );
            return late.Module<CeremonyModule>()
                .Evidence.Verify(key.Evidence with { Birth = record with { Signature = signature } }, late.State);
        }
    }

    [Fact]
    public async Task Finished_request_deals_no_second_time()
    {
        var request = await site.OfCopiedAsync();
        var opening = await (await site.Ceremony(request).RunAsync()).OpeningAsync();

        Assert.Empty(Dealt(await site["1/1"].AskAsync(opening)));
        site.Shared.Enclaves.Restart("1/1");
        await site["1/1"].RefusesAsync(RefusalCode.KeyExists, opening);
    }

    [Fact]
    public async Task Journal_of_the_dealer_does_not_hold_the_key()
    {
        await using var own = await ImportSite.StartAsync();
        using var key = PrivateKey.Generate();
        var answer = await own["1/1"].AskAsync(await own.Ceremony(await own.OfOutsideAsync(key)).OpeningAsync());

        var journal = Assert.Single(own.JournalsOf("1/1"));
        Assert.True(journal.AsSpan().IndexOf(Dealt(answer)[0].Body.Span) >= 0);
        Assert.True(journal.AsSpan().IndexOf(key.Scalar.Span) < 0);
    }

    [Theory, InlineData("restart"), InlineData("close"), InlineData("timeout")]
    public async Task Interrupted_dealer_wipes_the_key_and_needs_a_new_request(string interruption)
    {
        await using var own = await ImportSite.StartAsync();
        var request = await own.OfCopiedAsync("3/1");
        var (ceremony, opening) = (own.Ceremony(request), await own.Ceremony(request).OpeningAsync());
        var first = Dealt(await own["3/1"].AskAsync(opening));
        Assert.Equal(5, first.Count);
        Assert.NotEqual(0, HeldSecrets.In(own["3/1"].Inside.Ceremony(ceremony.Plan.Id)));

        if (interruption == "restart")
            own.Shared.Enclaves.Restart("3/1");
        if (interruption == "close")
            await own["3/1"].AskAsync(new CloseCeremonyCall(ceremony.Plan.Id));
        if (interruption == "timeout")
            own.Shared.Enclaves.Time.Advance(Exporter.Patience);
        own["3/1"].Inside.Ceremonies.Sweep();

        var live = own["3/1"].Inside.Ceremony(ceremony.Plan.Id);
        Assert.Null(CorePort.Field<object?>(CorePort.Field<object>(live, "_member"), "_revealed"));
        Assert.Equal(first[0].Body.ToArray(), Assert.Single(Dealt(await own["3/1"].AskAsync(opening))).Body.ToArray());
        var anew = request with { Id = own.Grid.NextId() };
        own.AssertImported(anew, await own.Ceremony(anew).RunAsync());
    }

    [Fact]
    public async Task Full_table_does_not_make_the_dealer_forget_that_it_dealt()
    {
        await using var own = await ImportSite.StartAsync();
        var ceremony = own.Ceremony(await own.OfCopiedAsync());
        await own["1/1"].AskAsync(await ceremony.OpeningAsync());
        await own["1/1"].AskAsync(new CloseCeremonyCall(ceremony.Plan.Id));

        var others = own.Shared.Generate(KeyKind.Ecdsa);
        var opening = await others.OpeningAsync();
        own.Shared.Enclaves.Time.Advance(TimeSpan.FromSeconds(1));
        for (byte number = 0; number < JournalFolder.Capacity; number++)
            await own["1/1"].AskAsync(opening with { Plan = (others.Plan with { Id = Hash256.Sha256([number]) }).ToBytes() });

        Assert.Single(Dealt(await own["1/1"].AskAsync(await ceremony.OpeningAsync())));
    }

    [Fact]
    public async Task Settlement_under_the_imports_id_does_not_make_the_dealer_forget_that_it_dealt()
    {
        await using var own = await ImportSite.StartAsync();
        var (grid, dealer) = (own.Shared, own["2/2"]);
        var key = await grid.Generate(KeyKind.Ed25519, nodes: ImportSite.Holders).RunAsync();
        var import = own.Ceremony(await own.OfCopiedAsync("2/2"));
        var spoiled = grid.Refresh(key.Certified, grid.RefreshRequest(key.Certified)).WithId(import.Plan.Id);
        spoiled.Tamper = (message, _) => TestCeremony.IsVote(message) ? [] : [message];
        spoiled.Silent.Add("2/2");
        await spoiled.RunAsync();
        await dealer.AskAsync(await import.OpeningAsync());
        spoiled.Silent.Clear();
        await grid.SettleAsync(spoiled);

        var opening = await spoiled.OpeningAsync();
        var chosen = (await grid["1/1"].AskAsync(new SettleCeremonyCall(opening, []))).Sealed!;
        await dealer.RefusesAsync(RefusalCode.SessionConflict, new SettleCeremonyCall(opening, [], chosen), "has this id");
        Assert.Equal(CeremonyKind.Import, dealer.Inside.FindCeremony(import.Plan.Id)!.Plan.Kind);
    }

    [Fact]
    public async Task Request_that_lacked_an_approval_is_recorded_with_those_that_it_ends_with()
    {
        var request = await site.OfCopiedAsync();
        var early = await site.Ceremony(request, site.Grid.Admins[0], site.Grid.Admins[1]).OpenAsync();
        Assert.Equal(RefusalCode.ApprovalQuorum, Assert.Single(early.Refusals).Value.Code);
        foreach (var holder in ImportSite.Holders)
            await site[holder].AskAsync(new CloseCeremonyCall(early.Plan.Id));

        var import = await site.Ceremony(request).RunAsync();
        Assert.All(ImportSite.Holders, holder => Assert.Equal(4, site[holder].Inside.Key(import.Key).Evidence.Birth.Approvals.Count));
    }

    [Theory, InlineData("1/1"), InlineData("2/1")]
    public async Task Restart_at_any_step_leaves_one_dealing_and_ends_in_the_key(string victim)
    {
        await using var own = await ImportSite.StartAsync();
        for (var (step, isReached) = (0, true); isReached; step++)
        {
            var request = await own.OfCopiedAsync();
            var (ceremony, dealings) = (own.Ceremony(request), new HashSet<Hash256>());
            isReached = false;
            ceremony.Before = (number, _) =>
            {
                if (number == step)
                    own.Shared.Enclaves.Restart(victim);
                isReached |= number == step;
                return Task.CompletedTask;
            };
            ceremony.Tamper = (message, _) =>
            {
                if (message.Kind == CeremonyMessageKind.Dealing)
                    dealings.Add(Hash256.Sha256(message.Body.Span));
                return [message];
            };
            await ceremony.OpenAsync();
            for (var round = 0; round < 4; round++)
                await ceremony.RoundAsync(propose: false);
            ceremony.Before = null;
            await ceremony.RecoverAsync();
            await ceremony.CarryAsync();

            Assert.Single(dealings);
            ceremony.Silent.UnionWith(ImportSite.Holders.Except(ceremony.Done));
            Assert.True(ceremony.Done.Count >= 3, $"restart before step {step}");
            own.AssertImported(request, ceremony);
        }
    }

    // The dealing, then the shares.
    private static List<CeremonyMessage> Dealt(CeremonyAnswer answer) =>
        [.. answer.Messages.Where(message => message.Kind is CeremonyMessageKind.Dealing or CeremonyMessageKind.Share)];
}
