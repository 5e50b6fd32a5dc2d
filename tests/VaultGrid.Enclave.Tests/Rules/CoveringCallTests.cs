using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Enclave.Tests;

/// <summary>What an enclave signs under an own call that covers replacements, whatever the silo asks for.</summary>
public sealed class CoveringCallTests : IAsyncLifetime
{
    private const ulong Gas = 21_000;
    private const ulong HighestPrice = 300;
    private const string Permit = "permit transfer to clients fee 0.01 ETH by payouts";
    private static readonly DerivationPath Account = DerivationPath.Parse("m/44'/60'/0'/0/0").Value;

    private readonly ManualTime _time = new();
    private readonly TestGrid _grid;
    private readonly TestStore _store;
    private readonly SharedClient _payouts;
    private TestNode _node = null!;
    private Hash256 _key;
    private string _self = null!;

    public CoveringCallTests()
    {
        _grid = new TestGrid(_time.GetUtcNow().AddDays(-1)) { Now = _time.GetUtcNow() };
        _store = new TestStore(_time);
        _payouts = new SharedClient(_grid, "payouts");
    }

    private ReplacementTerms ForAnHour => new(Gas * HighestPrice, _grid.In(TimeSpan.FromHours(1)));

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

    [Fact]
    public async Task Only_the_same_payment_or_its_cancellation_is_signed_at_the_same_nonce_within_the_ceiling()
    {
        await CreateKeyAsync(Permit);
        var call = Call(ForAnHour);

        await _node.AskAsync(Instead(call, Transaction(price: HighestPrice)));
        await _node.AskAsync(Instead(call, Transaction(to: _self, wei: 0)));

        byte[][] others =
        [
            Transaction(price: HighestPrice + 1),
            Transaction(nonce: 10),
            Transaction(nonce: 8, to: _self, wei: 0),
            Transaction(wei: 1001),
            Transaction(to: Ruled.Other),
            Transaction(to: Ruled.Other, wei: 0),
            Transaction(chain: 10),
        ];
        foreach (var other in others)
            await _node.RefusesAsync(RefusalCode.RequestMalformed, Instead(call, other));
        await _node.RefusesAsync(
            RefusalCode.InputMalformed,
            Instead(call with { Document = Transaction(nonce: 10) }, Transaction(nonce: 10))
        );
    }

    [Fact]
    public async Task Call_of_a_released_client_covers_nothing_and_nobody_can_widen_it()
    {
        await CreateKeyAsync(Permit);
        var gaps = new NonceGaps([3], Gas * HighestPrice, ForAnHour.Until);

        foreach (var call in (PerformCall[])[Call(terms: null), Call(terms: null, gaps)])
        {
            await _node.RefusesAsync(RefusalCode.RequestAction, Instead(call, Transaction(price: 200)));

            var widened = CallDocument.Parse(call.Request.Span).Value with { Parameters = Parameters(ForAnHour, gaps: null) };
            await _node.RefusesAsync(RefusalCode.CallInvalid, Instead(call with { Request = widened.ToBytes() }, Transaction(price: 200)));
        }
    }

    [Fact]
    public async Task Cover_outlasts_its_call_and_then_ends_even_while_its_gaps_last()
    {
        await CreateKeyAsync(Permit);
        var call = Call(ForAnHour, new NonceGaps([3], Gas, _grid.In(TimeSpan.FromHours(2))));
        var endless = Call(ForAnHour with { Until = _grid.In(TimeSpan.FromDays(8)) });
        await _node.RefusesAsync(RefusalCode.CallExpired, Instead(endless, Transaction(price: 200)));

        _time.Advance(TimeSpan.FromMinutes(59));
        await _node.AskAsync(Instead(call, Transaction(price: 200)));

        _time.Advance(TimeSpan.FromMinutes(2));
        await _node.RefusesAsync(RefusalCode.CallExpired, Instead(call, Transaction(price: 250)));
    }

    [Theory, InlineData(null), InlineData("payouts")]
    public async Task Freeze_stops_a_speed_up_and_a_cancellation(string? client)
    {
        await CreateKeyAsync(Permit);
        var call = Call(ForAnHour);
        await _node.AskAsync(call);

        await _node.AskAsync(new FreezeCall(_grid.Admins[0].Freeze(_key, client)));

        await _node.RefusesAsync(RefusalCode.KeyFrozen, Instead(call, Transaction(price: 200)));
        await _node.RefusesAsync(RefusalCode.KeyFrozen, Instead(call, Transaction(to: _self, wei: 0)));
    }

    [Fact]
    public async Task Permit_bounds_the_fee_of_a_replacement_whatever_the_ceiling_says()
    {
        await CreateKeyAsync("permit transfer to clients fee 0.0000000000042 ETH by payouts");
        var call = Call(ForAnHour);

        await _node.AskAsync(Instead(call, Transaction(price: 200)));
        await _node.RefusesAsync(RefusalCode.PolicyRules, Instead(call, Transaction(price: 201)));
        await _node.RefusesAsync(RefusalCode.PolicyRules, Instead(call, Transaction(to: _self, wei: 0, price: 201)));
    }

    [Fact]
    public void Parameters_keep_their_bytes()
    {
        byte[] head = [5, 0, 0, 0, 20, .. "ethereum-transaction"u8, 0, 0, 0, 1, .. "m"u8, .. new byte[32], 0, 0, 0, 0];
        byte[] frozen = [.. head, .. new byte[31], 7, .. new byte[7], 60, 0];

        var parameters = SubjectParameters.Parse(frozen).Value;

        Assert.Equal((new ReplacementTerms(7, DateTimeOffset.UnixEpoch.AddMinutes(1)), null), (parameters.Replacements, parameters.Gaps));
        Assert.Equal(frozen, parameters.ToBytes());
        Assert.Equal(RefusalCode.CallMalformed, SubjectParameters.Parse([.. frozen[..^1], 1]).Refusal?.Code);
    }

    private static byte[] Transaction(ulong nonce = 9, string to = Ruled.Client, ulong wei = 1000, ulong price = 100, ulong chain = 1) =>
        new Eip1559Transaction
        {
            ChainId = chain,
            Nonce = nonce,
            GasLimit = Gas,
            To = EthereumAddress.Parse(to).Value,
            Value = wei,
            MaxFeePerGas = price,
            MaxPriorityFeePerGas = 1,
        }.EncodeUnsigned();

    private static byte[] Parameters(ReplacementTerms? terms, NonceGaps? gaps)
    {
        var subject = new SigningSubject.Document(SigningAlgorithm.EthereumTransaction, Hash256.Sha256(Transaction()));
        return new SubjectParameters(subject, Account) { Replacements = terms, Gaps = gaps }.ToBytes();
    }

    private static PerformCall Instead(PerformCall call, byte[] transaction) =>
        new(new ReplacementDocument(call.Request, call.Document, Hash256.Sha256(transaction)).ToBytes(), [], transaction);

    private PerformCall Call(ReplacementTerms? terms, NonceGaps? gaps = null)
    {
        var parameters = Parameters(terms, gaps);
        return new(new CallDocument(_payouts.Call(SignParameters.Action, _key, parameters), parameters).ToBytes(), [], Transaction());
    }

    private async Task CreateKeyAsync(string permit)
    {
        _key = await Ruled.CreateAsync(_node, Ruled.Policy(_grid, permit) with { Permissions = [_payouts.May(KeyOperations.Sign)] });
        var account = await _node.AskAsync(new DeriveAccountCall(_key, Account));
        _self = EthereumAddress.Of(ExtendedPublicKey.FromBytes(account.Span).Value.PublicKey).ToString();
    }
}
