using System.Collections.Immutable;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Enclave.Tests;

/// <summary>A request that names keepers is signed with any one nonce and never with two, whatever the silo asks for.</summary>
[Long]
public sealed class NonceKeeperTests : IAsyncLifetime
{
    private const ulong Approved = 9;

    private readonly WitnessCluster _cluster = new(3);
    private Hash256 _key;
    private KeyPolicy _policy = null!;

    private TestNode Node => _cluster.Nodes[0];

    private KeeperNode Self => new(Node.Id, new CorePort(_cluster.Core(0)).State.Self.Device);

    public async ValueTask InitializeAsync()
    {
        await _cluster.FormAsync();
        (_key, _policy) = await Node.CreateKeyAsync();
    }

    public ValueTask DisposeAsync()
    {
        _cluster.Dispose();
        return ValueTask.CompletedTask;
    }

    [Theory, InlineData(Approved), InlineData(12UL), InlineData(3UL)]
    public async Task First_nonce_is_the_only_one_also_after_a_kill(ulong first)
    {
        var approved = Approve(Payment(Approved));
        await SignsAsync(approved, Payment(first));
        _cluster.Kill(0);
        Assert.Null(_cluster.Start(0));
        await _cluster.CarryAsync(0);

        await SignsAsync(approved, Payment(first));
        await SignsAsync(approved, Payment(first, price: 200));
        await Node.RefusesAsync(RefusalCode.RequestConflict, Instead(approved, Payment(first + 1)));
        await Node.RefusesAsync(RefusalCode.RequestConflict, first == Approved ? Instead(approved, Payment(0)) : approved);
    }

    [Fact]
    public async Task Nothing_but_the_nonce_may_differ_and_only_with_keepers()
    {
        var approved = Approve(Payment(Approved));
        await Node.RefusesAsync(RefusalCode.RequestMalformed, Instead(approved, Payment(12, wei: 2)));
        await Node.RefusesAsync(RefusalCode.RequestMalformed, Instead(approved, Payment(12, to: Ruled.Other)));
        await Node.RefusesAsync(RefusalCode.RequestMalformed, Instead(approved, Payment(12, chain: 10)));
        await Node.RefusesAsync(RefusalCode.RequestMalformed, Instead(approved, Payment(12, price: 10_000)));
        await Node.RefusesAsync(RefusalCode.RequestMalformed, Instead(Approve(Payment(Approved), _ => null), Payment(12)));

        // A contract would get another address.
        await Node.RefusesAsync(RefusalCode.RequestMalformed, Instead(Approve(Payment(Approved, to: null)), Payment(12, to: null)));
    }

    [Fact]
    public async Task Payment_without_a_chain_id_has_no_replacement_and_no_keepers()
    {
        var (kept, unkept) = (Approve(Unbound(Approved, price: 100)), Approve(Unbound(Approved, price: 100), _ => null));
        Assert.IsType<Performed.Signed>(await Node.AskAsync(unkept));
        await Node.RefusesAsync(RefusalCode.RequestMalformed, kept, "name no keepers");

        foreach (var approved in (PerformCall[])[kept, unkept])
        {
            await Node.RefusesAsync(RefusalCode.RequestMalformed, Instead(approved, Unbound(Approved, price: 200)), "second payment");
            await Node.RefusesAsync(RefusalCode.RequestMalformed, Instead(approved, Unbound(Approved + 1, price: 100)), "second payment");
        }

        static LegacyTransaction Unbound(ulong nonce, ulong price) =>
            new()
            {
                Nonce = nonce,
                GasLimit = 21_000,
                GasPrice = price,
                To = EthereumAddress.Parse(Ruled.Client).Value,
                Value = 1,
            };
    }

    [Fact]
    public async Task Only_the_named_device_signs_and_not_before_the_named_time()
    {
        var others = new KeeperNode[] { Self with { Node = _cluster.Nodes[1].Id }, Self with { Device = Hash256.Sha256([1]) } };
        foreach (var other in others)
            await Node.RefusesAsync(RefusalCode.RequestCluster, Approve(Payment(Approved), named => named with { Nodes = [other] }));
        await Node.RefusesAsync(RefusalCode.RequestCluster, Approve(Payment(Approved), named => named with { Nodes = [Self, others[0]] }));
        await Node.RefusesAsync(
            RefusalCode.EnclaveBusy,
            Approve(Payment(Approved), named => named with { Since = named.Since.AddMinutes(1) })
        );
    }

    [Fact]
    public async Task No_signature_leaves_before_witnesses_know_its_nonce_and_an_older_store_signs_nothing()
    {
        _cluster.Stop(0);
        var older = _cluster.Copy(0);
        Assert.Null(_cluster.Start(0));
        await _cluster.CarryAsync(0);
        var approved = Approve(Payment(Approved));
        _cluster.Port(0).Carries = false;
        foreach (var call in (PerformCall[])[approved, approved, Instead(approved, Payment(12))])
            await Node.RefusesAsync(RefusalCode.WitnessPending, call);
        _cluster.Port(0).Carries = true;
        await SignsAsync(approved, Payment(Approved));

        _cluster.Stop(0);
        _cluster.PutBack(0, older);
        Assert.Null(_cluster.Start(0));
        await _cluster.CarryAsync(0);
        Assert.Equal(EnclavePhase.Held, (await Node.StatusAsync()).Phase);
        Assert.NotNull((await Node.TryAsync(Instead(approved, Payment(12)))).Refusal);
    }

    [Fact]
    public async Task Keeper_that_has_lost_its_memory_since_refuses()
    {
        var approved = Approve(Payment(Approved));
        await ChangeAsync(book => book.Forgot(null, _cluster.Time.GetUtcNow()));

        await Node.RefusesAsync(RefusalCode.RequestConflict, approved);
    }

    [Fact]
    public async Task Payment_under_a_total_is_not_signed_by_asking_again_while_its_slice_waits_for_witnesses()
    {
        var policy = Ruled.With(_cluster.Grid.KeyPolicy("limited"), "permit transfer total 1 ETH in 1d");
        var key = await Ruled.CreateAsync(Node, policy);
        var call = _cluster.Grid.Approved(
            _cluster.Grid.Sign(key, policy, new SigningSubject.EthereumTransaction(Payment(0).EncodeUnsigned()))
        );
        _cluster.Port(0).Carries = false;

        await Node.RefusesAsync(RefusalCode.WitnessPending, call);
        await Node.RefusesAsync(RefusalCode.WitnessPending, call);

        _cluster.Port(0).Carries = true;
        Assert.IsType<Performed.Signed>(await Node.AskAsync(call));
    }

    [Fact]
    public async Task Refused_nonces_take_nothing_of_a_total()
    {
        const ulong Wei = EtherAmount.WeiPerEther / 100;
        _policy = Ruled.With(_cluster.Grid.KeyPolicy("limited"), "permit transfer total 1 ETH in 1d");
        _key = await Ruled.CreateAsync(Node, _policy);
        var approved = Approve(Payment(Approved, Wei));
        Assert.IsType<Performed.Signed>(await Node.AskAsync(approved));

        for (var nonce = 20UL; nonce < 140; nonce++)
            await Node.RefusesAsync(RefusalCode.RequestConflict, Instead(approved, Payment(nonce, Wei)));

        Assert.IsType<Performed.Signed>(await Node.AskAsync(Approve(Payment(10, Wei))));
        await Node.RefusesAsync(RefusalCode.PolicyRules, Approve(Payment(11, 99 * Wei)));
    }

    [Fact]
    public async Task Nonce_that_was_dropped_while_the_clock_was_ahead_lets_no_other_in()
    {
        var (approved, now) = (Approve(Payment(Approved)), _cluster.Grid.In(TimeSpan.Zero));
        await SignsAsync(approved, Payment(12));

        // Any draw on a limit, and then the copy of another key.
        await ChangeAsync(book => book.With([Entry(0, now.AddDays(9))], now.AddDays(8)).Value);
        await ChangeAsync(book => book.Forgot(Hash256.Sha256([7]), now));

        await Node.RefusesAsync(RefusalCode.RequestConflict, Instead(approved, Payment(13)));
    }

    [Fact]
    public async Task Full_keeper_refuses_for_good_so_that_the_payment_frees_its_nonce()
    {
        var now = _cluster.Grid.In(TimeSpan.Zero);
        await ChangeAsync(book =>
            book.With(Enumerable.Range(0, LimitBook.Capacity / 2).Select(name => Entry(name, now.AddDays(1))), now).Value
        );

        await Node.RefusesAsync(RefusalCode.RequestConflict, Approve(Payment(Approved)), "keep its place");
    }

    [Fact]
    public async Task Session_whose_nonce_waits_for_witnesses_neither_repeats_its_answer_nor_goes_on()
    {
        await using var site = new ThresholdGrid(clusters: 2, nodesPerCluster: 2, witnesses: true);
        await site.StartAsync();
        var deal = await site.DealAsync(2, policy: name => TestGrid.Policy(KeyId.Parse(name), 2, site.Grid.Admins, null, "m/44/60/*/0/*"));
        string[] signers = ["1/1", "2/1"];
        var keepers = signers.Select(node => new KeeperNode(site[node].Id, new CorePort(site.Store(node).Core!).State.Self.Device));
        var request = site.Grid.Sign(
            deal.Key,
            deal.Policy,
            new SigningSubject.EthereumTransaction(Payment(0).EncodeUnsigned()),
            "m/44/60/0/0/7"
        );
        request = request with { Clusters = ClusterSet.Of(1, 2), Keepers = new([.. keepers], site.Grid.In(TimeSpan.Zero)) };
        var session = await TestSession.PlanAsync(site, deal, signers, site.Grid.Approved(request));
        site.CarryWords(false);

        await site["1/1"].RefusesAsync(RefusalCode.WitnessPending, session.Opening);
        await site["1/1"].RefusesAsync(RefusalCode.WitnessPending, session.Opening);
        await site["1/1"].RefusesAsync(RefusalCode.WitnessPending, new StepSessionCall(session.Plan.Session, 1, [], default, []));
    }

    private static KeyValuePair<Hash256, ImmutableArray<Spent>> Entry(int name, DateTimeOffset leaves) =>
        new(Hash256.Sha256(BitConverter.GetBytes(name)), [new Spent(1, leaves)]);

    private static Eip1559Transaction Payment(ulong nonce, ulong wei = 1, string? to = Ruled.Client, ulong price = 100, ulong chain = 1) =>
        new()
        {
            ChainId = chain,
            Nonce = nonce,
            GasLimit = 60_000,
            To = to is null ? null : EthereumAddress.Parse(to).Value,
            Value = wei,
            Data = to is null ? new byte[] { 0x60 } : default,
            MaxFeePerGas = price,
            MaxPriorityFeePerGas = 1,
        };

    private static PerformCall Instead(PerformCall approved, EthereumTransaction other) =>
        approved with
        {
            Request = new ReplacementDocument(approved.Request, default, Hash256.Sha256(other.EncodeUnsigned())).ToBytes(),
            Document = other.EncodeUnsigned(),
        };

    private async Task ChangeAsync(Func<LimitBook, LimitBook> change)
    {
        _ = new CorePort(_cluster.Core(0)).Vault.Change<Done>(state => new Step<Done>(state.With(change(state.Limits)), default), null);
        await _cluster.CarryAsync(0);
    }

    private PerformCall Approve(EthereumTransaction payment, Func<NonceKeepers, NonceKeepers?>? change = null)
    {
        var keepers = new NonceKeepers([Self], _cluster.Grid.In(TimeSpan.Zero));
        var request = _cluster.Grid.Sign(_key, _policy, new SigningSubject.EthereumTransaction(payment.EncodeUnsigned()));
        return _cluster.Grid.Approved(request with { FeeCeiling = 60_000 * 400, Keepers = change is null ? keepers : change(keepers) });
    }

    private async Task SignsAsync(PerformCall approved, Eip1559Transaction payment)
    {
        var isAsApproved = payment.SigningHash == Payment(Approved).SigningHash;
        var signed = Assert.IsType<Performed.Signed>(await Node.AskAsync(isAsApproved ? approved : Instead(approved, payment))).Signature;
        Assert.Equal(payment.SigningHash, EthereumTransaction.DecodeSigned(signed.Transaction.Span).Value.Transaction.SigningHash);
    }
}
