using VaultGrid.Client;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Enclave.Tests;

/// <summary>What an enclave signs under a request that names gaps, whatever the silo asks for.</summary>
public sealed class GapFillingTests : IAsyncLifetime
{
    private const ulong Gas = 21_000,
        Gwei = 1_000_000_000,
        GapFee = Gas * 100 * Gwei;

    private readonly ManualTime _time = new();
    private readonly TestGrid _grid;
    private readonly TestStore _store;
    private readonly SharedClient _payouts;
    private TestNode _node = null!;
    private Hash256 _key;
    private KeyPolicy _policy = null!;
    private EthereumAddress _self;

    public GapFillingTests()
    {
        _grid = new TestGrid(_time.GetUtcNow().AddDays(-1)) { Now = _time.GetUtcNow() };
        _store = new TestStore(_time);
        _payouts = new SharedClient(_grid, "payouts");
    }

    private static EthereumAddress Client => EthereumAddress.Parse(Ruled.Client).Value;

    private static Eip1559Transaction Payment => Transaction(9, Client, EtherAmount.WeiPerEther);

    public async ValueTask InitializeAsync()
    {
        _node = _store.Start(_grid);
        await _node.JoinClusterAsync(TestGrid.Membership([1]));
    }

    public ValueTask DisposeAsync()
    {
        _store.Dispose();
        return ValueTask.CompletedTask;
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Only_a_transfer_of_nothing_at_a_named_lower_nonce_within_the_fee_is_signed(bool hasRules)
    {
        await CreateKeyAsync(hasRules ? ["permit transfer to clients"] : []);
        var approved = _grid.Approved(Request(3, 4, 7, 9, 10));
        var filler = Filler(3);

        await SignsAsync(approved, filler);
        await SignsAsync(approved, Transaction(7, _self, price: Gwei));
        EthereumTransaction[] others =
        [
            Filler(5),
            Filler(9),
            Filler(10),
            Transaction(3, Client, EtherAmount.WeiPerEther),
            Transaction(3, Client),
            Transaction(3, to: null),
            Transaction(3, _self, value: 1),
            Transaction(3, _self, data: [0]),
            Transaction(3, _self, chain: 10),
            Transaction(3, _self, hasAccessList: true),
            Transaction(3, _self, price: (100 * Gwei) + 1),
            Transaction(3, _self, gas: Gas + 1),
        ];
        foreach (var other in others)
            await _node.RefusesAsync(RefusalCode.RequestMalformed, Fill(approved, other));

        await _node.RefusesAsync(RefusalCode.InputMalformed, Fill(approved, filler) with { Document = Filler(4).EncodeUnsigned() });
        await _node.RefusesAsync(
            hasRules ? RefusalCode.PolicyRules : RefusalCode.ApprovalQuorum,
            Fill(approved, filler) with
            {
                Approvals = [approved.Approvals[0]],
            }
        );
    }

    [Fact]
    public async Task Request_without_gaps_permits_no_filler()
    {
        await CreateKeyAsync();
        var approved = _grid.Approved(Request(3) with { Gaps = null, FeeCeiling = GapFee });

        await _node.RefusesAsync(RefusalCode.RequestAction, Fill(approved, Filler(3)));
        await _node.RefusesAsync(RefusalCode.RequestMalformed, Fill(approved, Filler(3), fillsGap: false));
    }

    [Fact]
    public async Task Permission_outlasts_its_request_for_fillers_alone_and_then_ends()
    {
        await CreateKeyAsync();
        var request = Request(3) with { FeeCeiling = GapFee };
        var approved = _grid.Approved(request);
        _time.Advance(request.Expires.AddSeconds(1) - _time.GetUtcNow());

        await SignsAsync(approved, Filler(3));
        await _node.RefusesAsync(RefusalCode.RequestExpired, approved);
        await _node.RefusesAsync(RefusalCode.RequestExpired, Fill(approved, Payment, fillsGap: false));
        await _node.RefusesAsync(RefusalCode.RequestMalformed, Fill(approved, Payment));

        _time.Advance(TimeSpan.FromHours(1));
        await _node.RefusesAsync(RefusalCode.RequestExpired, Fill(approved, Filler(3)));
    }

    [Fact]
    public async Task Permit_s_fee_bounds_the_payment_together_with_all_its_gaps()
    {
        await CreateKeyAsync("permit transfer to clients fee 0.0063 ETH");

        await SignsAsync(_grid.Approved(Request(3, 4)), Filler(3));
        await _node.RefusesAsync(RefusalCode.PolicyRules, Fill(_grid.Approved(Request(3, 4, 5)), Filler(3)));
    }

    [Fact]
    public async Task Total_counts_each_gap_once_and_the_payment_not_again()
    {
        await CreateKeyAsync("permit transfer to clients total 1.0063 ETH in 1d");
        var (one, other) = (_grid.Approved(Request(3, 4, 5)), _grid.Approved(Request(3, 4, 5)));
        Assert.IsType<Performed.Signed>(await _node.AskAsync(one));

        await SignsAsync(one, Transaction(3, _self, price: Gwei));
        await SignsAsync(one, Filler(3));
        await SignsAsync(other, Transaction(3, _self, price: 99 * Gwei));
        await SignsAsync(other, Filler(4));
        await _node.RefusesAsync(RefusalCode.PolicyRules, Fill(one, Filler(5)));
    }

    [Fact]
    public async Task Batch_s_item_fills_only_below_its_own_nonce()
    {
        await CreateKeyAsync();
        var items = new BatchDocument([
            new(Transaction(8, Client, EtherAmount.WeiPerEther).EncodeUnsigned()),
            new(Payment.EncodeUnsigned()),
        ]);
        var batch = _grid.Approved(Request(3, 8) with { Subject = items.SubjectFor(SigningAlgorithm.EthereumTransaction) });
        PerformCall Item(int index) => batch with { Request = items.ItemAt(batch.Request, index).ToBytes() };

        await SignsAsync(Item(1), Filler(8));
        await SignsAsync(Item(0), Filler(3));
        await _node.RefusesAsync(RefusalCode.RequestMalformed, Fill(Item(0), Filler(8)));
        await _node.RefusesAsync(RefusalCode.RequestAction, Fill(batch, Filler(3)));
    }

    [Fact]
    public async Task Own_call_fills_the_gaps_that_it_names_until_their_end_and_signs_nothing_else_so_late()
    {
        await CreateKeyAsync("permit transfer to clients each 1 ETH fee 0.01 ETH by payouts");
        var gaps = new NonceGaps([3], GapFee, _grid.In(TimeSpan.FromHours(1)));
        var call = Call(_payouts, gaps);
        await _node.RefusesAsync(RefusalCode.RequestAction, Fill(Call(_payouts, null), Filler(3)));
        await _node.RefusesAsync(RefusalCode.CallDenied, Fill(Call(new SharedClient(_grid, "other"), gaps), Filler(3)));
        await _node.RefusesAsync(
            RefusalCode.CallExpired,
            Fill(Call(_payouts, new([3], GapFee, _grid.In(TimeSpan.FromDays(8)))), Filler(3))
        );
        var widened = CallDocument.Parse(call.Request.Span).Value with { Parameters = Parameters(new([3, 4], GapFee, gaps.Until)) };
        await _node.RefusesAsync(RefusalCode.CallInvalid, Fill(call with { Request = widened.ToBytes() }, Filler(4)));
        _time.Advance(TimeSpan.FromMinutes(30));

        await SignsAsync(call, Filler(3));
        await _node.RefusesAsync(RefusalCode.RequestMalformed, Fill(call, Filler(4)));
        await _node.RefusesAsync(RefusalCode.RequestMalformed, Fill(call, Payment));
        await _node.RefusesAsync(RefusalCode.RequestAction, Fill(call, Payment, fillsGap: false));
        await _node.RefusesAsync(RefusalCode.CallExpired, call);

        _time.Advance(TimeSpan.FromMinutes(31));
        await _node.RefusesAsync(RefusalCode.CallExpired, Fill(call, Filler(3)));
    }

    [Fact]
    public async Task Node_that_was_away_until_the_request_expired_still_takes_its_rejection()
    {
        await CreateKeyAsync();
        var request = Request(3);
        var approved = _grid.Approved(request);
        _time.Advance(request.Expires.AddMinutes(30) - _time.GetUtcNow());

        await _node.AskAsync(_grid.Rejected(approved.Request, 2));

        await _node.RefusesAsync(RefusalCode.RequestRejected, Fill(approved, Filler(3)));
    }

    [Fact]
    public async Task Approvers_see_the_sum_for_each_chain_on_which_a_batch_fills_gaps()
    {
        await CreateKeyAsync();
        var items = new BatchDocument([new(Payment.EncodeUnsigned()), new(Transaction(9, Client, 1, chain: 56).EncodeUnsigned())]);
        var request = Request(3) with { Subject = items.SubjectFor(SigningAlgorithm.EthereumTransaction) };
        var batch = _grid.Approved(request);
        await SignsAsync(batch with { Request = items.ItemAt(batch.Request, 0).ToBytes() }, Filler(3));
        await SignsAsync(batch with { Request = items.ItemAt(batch.Request, 1).ToBytes() }, Transaction(3, _self, chain: 56));

        Assert.Collection(
            Shown("gap fees", request, items.ToBytes()),
            first => Assert.StartsWith("at most 0.0021 ETH on Ethereum", first, StringComparison.Ordinal),
            second => Assert.StartsWith("at most 0.0021 BNB on BNB Smart Chain", second, StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task Fee_ceiling_is_shown_in_the_chain_s_own_coin()
    {
        await CreateKeyAsync();
        var payment = new SigningSubject.EthereumTransaction(Transaction(9, Client, 1, chain: 56).EncodeUnsigned());
        var request = Request(3) with { Subject = payment, FeeCeiling = GapFee };

        Assert.StartsWith("0.0021 BNB:", Assert.Single(Shown("fee ceiling", request)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Scattered_gaps_do_not_push_the_payment_off_the_screen()
    {
        await CreateKeyAsync();
        var request = Request([.. Enumerable.Range(0, NonceGaps.Limit).Select(place => 2 * (ulong)place)]);

        Assert.EndsWith("with 1024 nonces between 0 and 2046", Assert.Single(Shown("gap fees", request)), StringComparison.Ordinal);
    }

    private static IEnumerable<string> Shown(string label, SignRequest request, byte[]? document = null) =>
        RequestSummary.Of(request, document, KnownNames.Usual).Value.Where(line => line.Label == label).Select(line => line.Value);

    private static byte[] Parameters(NonceGaps? gaps)
    {
        var subject = new SigningSubject.Document(SigningAlgorithm.EthereumTransaction, Hash256.Sha256(Payment.EncodeUnsigned()));
        return new SubjectParameters(subject, DerivationPath.Parse("m/44'/60'/0'/0/0").Value) { Gaps = gaps }.ToBytes();
    }

    private PerformCall Call(SharedClient client, NonceGaps? gaps)
    {
        var call = new CallDocument(client.Call(SignParameters.Action, _key, Parameters(gaps)), Parameters(gaps));
        return new PerformCall(call.ToBytes(), [], Payment.EncodeUnsigned());
    }

    private static Eip1559Transaction Transaction(
        ulong nonce,
        EthereumAddress? to,
        ulong value = 0,
        ulong price = 100 * Gwei,
        ulong gas = Gas,
        ulong chain = 1,
        byte[]? data = null,
        bool hasAccessList = false
    ) =>
        new()
        {
            ChainId = chain,
            Nonce = nonce,
            GasLimit = gas,
            To = to,
            Value = value,
            Data = data,
            AccessList = hasAccessList ? [new(Client, [])] : [],
            MaxFeePerGas = price,
            MaxPriorityFeePerGas = 1,
        };

    private static PerformCall Fill(PerformCall approved, EthereumTransaction filler, bool fillsGap = true) =>
        approved with
        {
            Request = new ReplacementDocument(approved.Request, approved.Document, Hash256.Sha256(filler.EncodeUnsigned()))
            {
                FillsGap = fillsGap,
            }.ToBytes(),
            Document = filler.EncodeUnsigned(),
        };

    private Eip1559Transaction Filler(ulong nonce) => Transaction(nonce, _self);

    private SignRequest Request(params ulong[] gaps)
    {
        var request = _grid.Sign(_key, _policy, new SigningSubject.EthereumTransaction(Payment.EncodeUnsigned()));
        return request with { Gaps = new NonceGaps(gaps, GapFee, request.Expires.AddHours(1)) };
    }

    private async Task CreateKeyAsync(params string[] rules)
    {
        _policy =
            rules.Length == 0 ? _grid.KeyPolicy() : Ruled.Policy(_grid, rules) with { Permissions = [_payouts.May(KeyOperations.Sign)] };
        _key = await Ruled.CreateAsync(_node, _policy);
        var account = await _node.AskAsync(new DeriveAccountCall(_key, DerivationPath.Parse("m/44'/60'/0'/0/0").Value));
        _self = EthereumAddress.Of(ExtendedPublicKey.FromBytes(account.Span).Value.PublicKey);
    }

    private async Task SignsAsync(PerformCall approved, Eip1559Transaction filler)
    {
        var signed = Assert.IsType<Performed.Signed>(await _node.AskAsync(Fill(approved, filler))).Signature;
        var whole = EthereumTransaction.DecodeSigned(signed.Transaction.Span).Value;
        Assert.Equal((filler.SigningHash, _self), (whole.Transaction.SigningHash, whole.RecoverSender().Value));
    }
}
