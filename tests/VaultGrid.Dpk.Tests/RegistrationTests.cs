namespace VaultGrid.Dpk.Tests;

public sealed class RegistrationTests(Site site) : IClassFixture<Site>, IAsyncLifetime
{
    private const ulong Fee = EtherAmount.WeiPerEther / 100;

    private readonly ManualTime _time = new(TimeProvider.System.GetUtcNow());

    private LocalRegistry Registry => site.Registry;

    public async ValueTask InitializeAsync() => await site.ManageAsync(options => options with { Time = _time });

    public ValueTask DisposeAsync() => default;

    [Theory, InlineData(0), InlineData(1), InlineData(2), InlineData(3)]
    public async Task Losing_the_managers_machine_after_any_step_costs_no_second_fee_or_grant(int steps)
    {
        await site.ManageAsync(options => options with { Fee = Fee });
        var device = Registry.Install();
        var token = await Registry.TokenAsync(device);
        if (steps > 0)
            Assert.Equal(TokenStage.Funded, (await EnrolAsync(device, token)).Value);
        if (steps > 1)
            await site.DoAsync(device.Wallet, site.Contract.AddClient(device.Id, device.PublicKey, token.HashIn(site.Network)));
        if (steps > 2)
            Assert.Equal(TokenStage.Spent, (await EnrolAsync(device, token)).Value);

        await site.ManageAsync(options => options with { Fee = Fee });
        Assert.Equal(steps > 2 ? "listed" : "issued", (await Registry.ApplyAsync(device)).Value.State);
        using var restarted = Reopen(device);
        Assert.Equal(device.PublicKey, (await restarted.Entry.RegisterAsync(token)).Value.Key);
        Assert.True((await site.Chain.Client.BalanceAsync(device.Wallet)).Value < Registry.NewMachine().Grant);
    }

    [Fact]
    public async Task A_fee_is_paid_before_the_token_and_pays_for_one_wallet()
    {
        await site.ManageAsync(options => options with { Fee = Fee });
        var device = Registry.Install();
        await site.Chain.TransactAsync(site.Contract.PayFee(device.Id, device.Wallet, Fee / 4));
        var unpaid = (await Registry.ApplyAsync(device)).Value;
        Assert.Equal(("dpk.unpaid", "0.0075", null), (unpaid.Refusal?.Code, unpaid.Payment?.Amount, unpaid.Token));
        Assert.Equal(Fee, (await Registry.TokenAsync(device)).Fee);
        Assert.Equal("0.01", (await Registry.ApplyAsync(Registry.Install(device.Id))).Value.Payment?.Amount);
    }

    [Fact]
    public async Task Without_a_fee_a_device_brings_its_own_gas()
    {
        await site.ManageAsync(options => options with { Fee = 0 });
        var device = Registry.Install();
        Refused(RefusalCode.ChainFunds, await device.Entry.RegisterAsync(await Registry.TokenAsync(device)));
        await site.Chain.FundAsync(device.Wallet, Fee);
        await Registry.RegisterAsync(device);
    }

    [Fact]
    public async Task A_revoked_UUID_goes_only_to_the_heir_that_the_manager_was_told_and_only_once()
    {
        var stolen = await site.ListedAsync();
        var (heir, stranger) = (Registry.Install(stolen.Id), Registry.Install(stolen.Id));
        await site.DoAsync(site.Owner.Address, site.Contract.RevokeClient(stolen.Id));
        await site.ManageAsync(options => options with { Reinstated = [(heir.Id, heir.Wallet)] });
        Refused(RefusalCode.DpkRevoked, await Registry.ApplyAsync(stolen));
        Refused(RefusalCode.DpkRevoked, await Registry.ApplyAsync(stranger));

        await Registry.RegisterAsync(heir);
        await site.DoAsync(site.Owner.Address, site.Contract.RevokeClient(heir.Id));
        Refused(RefusalCode.DpkRevoked, await Registry.ApplyAsync(heir));
    }

    [Fact]
    public async Task A_token_counts_as_it_was_signed_for_one_wallet_once_and_for_a_week()
    {
        var device = Registry.Install();
        var rival = Registry.Install(device.Id);
        var (token, rivals) = (await Registry.TokenAsync(device), await Registry.TokenAsync(rival));
        Refused(RefusalCode.DpkForged, await device.Entry.RegisterAsync(token with { Id = DeviceId.NewUuid() }));
        Refused(
            RefusalCode.DpkForged,
            await device.Entry.RegisterAsync((await token.SignAsync(site.Network with { ChainId = 1 }, site.Owner)).Value)
        );
        Refused(RefusalCode.DpkReplayed, await rival.Entry.RegisterAsync(token));

        _ = (await device.Entry.RegisterAsync(token)).Value;
        Refused(RefusalCode.DpkTaken, await rival.Entry.RegisterAsync(rivals));
        Refused(RefusalCode.DpkTaken, await Registry.ApplyAsync(rival));
        Refused(RefusalCode.CallerRefused, await rival.Entry.RevokeAsync(device.Id));

        _ = (await device.Entry.RevokeAsync(device.Id)).Value;
        Refused(RefusalCode.DpkReplayed, await device.Entry.RegisterAsync(token));
        Refused(RefusalCode.DpkReplayed, await rival.Entry.RegisterAsync(rivals));

        await site.ManageAsync(options => options with { Time = _time, Reinstated = [(rival.Id, rival.Wallet)] });
        var late = await Registry.TokenAsync(rival);
        _time.Advance(RegistrationToken.Lifetime);
        Refused(RefusalCode.DpkExpired, await rival.Entry.RegisterAsync(late));
        await Registry.RegisterAsync(rival);
    }

    [Fact]
    public async Task No_damaged_enrolment_passes()
    {
        var device = Registry.Install();
        var message = Enrolment.Sign(site.Network, await Registry.TokenAsync(device), device.Id, device.Keys, device.Account).ToBytes();
        foreach (var damaged in Damaged(message))
            Assert.NotNull((await Registry.Manager.EnrolAsync(damaged, InTime)).Refusal);
    }

    [Fact]
    public async Task Another_key_than_the_device_has_is_not_approved()
    {
        var device = Registry.Install();
        var token = await Registry.TokenAsync(device);
        _ = (await EnrolAsync(device, token)).Value;
        await site.DoAsync(device.Wallet, site.Contract.AddClient(device.Id, Registry.Install().PublicKey, token.HashIn(site.Network)));
        Refused(RefusalCode.DpkReplaced, await device.Entry.RegisterAsync(token));
    }

    [Fact]
    public async Task A_manager_whose_key_is_not_on_the_chain_is_told_nothing()
    {
        var device = Registry.Install();
        await site.DoAsync(site.Owner.Address, site.Contract.StoreManagerKey(device.PublicKey.Agreement));
        Refused(RefusalCode.DpkHandshake, await device.Entry.RegisterAsync(await Registry.TokenAsync(device)));
    }

    [Fact]
    public async Task Devices_register_at_the_same_time()
    {
        var devices = Enumerable.Range(0, 6).Select(_ => Registry.Install()).ToList();
        foreach (var device in devices)
            await site.Chain.TransactAsync(site.Contract.PayFee(device.Id, device.Wallet, Fee));
        await Task.WhenAll(devices.Select(device => Registry.RegisterAsync(device)));
    }

    [Fact]
    public async Task A_successor_takes_over_the_entries_and_voids_the_old_owners_tokens()
    {
        await using var own = new Site();
        await own.InitializeAsync();
        using var successor = new LocalAccount(SecretBytes.Random(32));
        var (listed, waiting) = (await own.ListedAsync(), own.Registry.Install());
        var old = await own.Registry.TokenAsync(waiting);
        await own.Chain.FundAsync(successor.Address, EtherAmount.WeiPerEther);
        await own.DoAsync(own.Owner.Address, own.Contract.TransferOwnership(successor.Address));
        await own.DoAsync(successor.Address, own.Contract.AcceptOwnership());

        Refused(RefusalCode.DpkUnreachable, await waiting.Entry.RegisterAsync(old));
        Refused(RefusalCode.StateConflict, await own.Registry.ApplyAsync(waiting));
        Refused(RefusalCode.StateConflict, await KeyManager.StartAsync(own.Network, own.Owner, own.Registry.NewMachine()));
        await own.Registry.ManageAsync(successor, own.Registry.NewMachine());
        Refused(RefusalCode.DpkForged, await waiting.Entry.RegisterAsync(old));
        Assert.Equal(listed.PublicKey, (await (await own.Registry.RegisterAsync(waiting)).Registry.LookupAsync(listed.Id)).Value);
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task An_interrupted_rotation_is_finished_with_the_same_keys(bool wasMined)
    {
        var device = await site.ListedAsync();
        DeviceFolder.DrawKeys(device.Folder.NextKeys, null);
        using var next = DeviceFolder.ReadKeys(device.Folder.NextKeys);
        if (wasMined)
            await site.DoAsync(device.Wallet, site.Contract.RotateClient(device.Id, next.Public));

        var entry = (await device.Entry.RotateAsync()).Value;
        using var restarted = Reopen(device);
        Assert.Equal((2ul, next.Public, next.Public), (entry.Version, entry.Key, restarted.PublicKey));
    }

    [Fact]
    public async Task A_transaction_that_the_pool_loses_is_offered_again_with_a_higher_fee()
    {
        await using var node = await NodeProxy.StartAsync(site.Chain.Url);
        using var registry = new KeyRegistry(site.Network with { Nodes = [node.Url], Reading = RegistryReading.Full });
        using var sender = new TransactionSender(registry.Chain, site.Owner) { Patience = TimeSpan.FromSeconds(2) };
        List<SignedEthereumTransaction> offered = [];
        node.On("eth_sendRawTransaction", call =>
        {
            offered.Add(EthereumTransaction.DecodeSigned(Hex.Decode((string)call.Parameters[0]!)).Value);
            return offered.Count == 1 ? call.AnswerAsync(offered[0].Hash.ToString()) : call.PassAsync();
        });

        Assert.Null((await sender.SendAsync(site.Contract.PayFee(DeviceId.NewUuid(), site.Owner.Address, 1), InTime)).Refusal);
        Assert.True(
            offered[1].Transaction.IsSameButForFee(offered[0].Transaction)
                && offered[1].Transaction.GasPriceLimit > offered[0].Transaction.GasPriceLimit
        );
    }

    [Fact]
    public async Task A_SIM_card_gets_the_token_of_its_own_identity()
    {
        const string Naf = "manager.example",
            Impi = "001010000000001@ims.example";
        var network = new GbaEmulator(Naf, _time);
        var (replaced, sim, device) = (network.IssueSim(Impi), network.IssueSim(Impi), Registry.Install(DeviceId.OfSubscriber(Impi)));
        Refused(RefusalCode.DpkControl, network.Bootstrap(replaced));
        var transaction = network.Bootstrap(sim).Value;
        Refused(RefusalCode.DpkControl, await device.Entry.TokenBySimAsync(transaction, sim.NafKey(Naf)));

        await site.ManageAsync(options => options with { Subscribers = network, Time = _time });
        Refused(RefusalCode.DpkControl, await device.Entry.TokenBySimAsync(transaction, sim.NafKey("another.example")));
        Refused(RefusalCode.DpkControl, await device.Entry.TokenBySimAsync("unknown", sim.NafKey(Naf)));
        await site.Chain.TransactAsync(site.Contract.PayFee(device.Id, device.Wallet, Fee));
        Refused(RefusalCode.DpkControl, await Registry.ApplyAsync(device));
        var token = (await device.Entry.TokenBySimAsync(transaction, sim.NafKey(Naf))).Value;
        Assert.Equal(device.PublicKey, (await device.Entry.RegisterAsync(token)).Value.Key);

        _time.Advance(TimeSpan.FromHours(1));
        Refused(RefusalCode.DpkExpired, await device.Entry.TokenBySimAsync(transaction, sim.NafKey(Naf)));
    }

    [Fact]
    public async Task A_published_challenge_serves_its_own_wallet_until_the_next_day_ends()
    {
        using var names = new LocalNameServer();
        await site.ManageAsync(options =>
            options with
            {
                Time = _time,
                Fee = 0,
                Control = new() { Resolver = names.Endpoint, Patience = Patience },
            }
        );
        var domain = DeviceId.Parse("pump.example").Value;
        var (device, reader) = (Registry.Install(domain), Registry.Install(domain));
        var challenge = (await Registry.ApplyAsync(device)).Value.Challenge!;
        names.Publish(challenge.Record!, challenge.Value);

        Assert.Equal("unproven", (await Registry.ApplyAsync(reader)).Value.State);
        foreach (var state in (string[])["issued", "issued", "unproven"])
        {
            Assert.Equal(state, (await Registry.ApplyAsync(device)).Value.State);
            _time.Advance(TimeSpan.FromDays(1));
        }
    }

    private Task<Outcome<TokenStage>> EnrolAsync(DeviceModule device, RegistrationToken token) =>
        Registry.Manager.EnrolAsync(Enrolment.Sign(site.Network, token, device.Id, device.Keys, device.Account).ToBytes(), InTime);
}
