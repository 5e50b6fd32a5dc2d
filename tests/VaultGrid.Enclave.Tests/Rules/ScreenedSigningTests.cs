using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Enclave.Tests;

/// <summary>Under <c>screened by</c> each enclave needs a fresh verdict on just what it signs, whoever holds the key.</summary>
public sealed class ScreenedSigningTests : IAsyncLifetime
{
    private const string Account = "m/44/60/0/0/7000000";

    private static readonly string[] Signers = ["1/1", "2/1"];

    private readonly ThresholdGrid _site = new(clusters: 2);
    private readonly SharedClient _payouts;
    private readonly SharedClient _screen;
    private TestDeal? _deal;
    private (Hash256 Hash, KeyPolicy Policy) _key;

    public ScreenedSigningTests() => (_payouts, _screen) = (new SharedClient(Grid, "payouts"), new SharedClient(Grid, "screen"));

    public static MatrixTheoryData<bool, bool> Ways => new([false, true], [false, true]);

    private TestGrid Grid => _site.Grid;

    private DateTimeOffset Now => _site.Time.GetUtcNow();

    public async ValueTask InitializeAsync() => await _site.StartAsync();

    public ValueTask DisposeAsync() => _site.DisposeAsync();

    [Theory, MemberData(nameof(Ways))]
    public async Task Verdict_that_is_left_out_forged_or_on_something_else_gets_no_signature(bool isShared, bool isOwnCall)
    {
        await CreateAsync(isShared);
        var paid = Transaction();
        var sheet = SheetOf(paid);
        var honest = _screen.Judge(sheet.Hash(), Now);
        Approval[] lies =
        [
            _payouts.Judge(sheet.Hash(), Now),
            _payouts.Judge(sheet.Hash(), Now) with
            {
                Certificate = honest.Certificate,
            },
            new SharedClient(Grid, "screen").Judge(sheet.Hash(), Now),
            _screen.Judge(sheet.Hash(), Now, clears: false),
            honest with
            {
                Signature = honest.Signature[..^80],
            },
            Clear(Transaction(nonce: 1)),
            Clear(Transaction(wei: 2)),
            Clear(Transaction(to: Ruled.Other)),
            _screen.Judge((sheet with { Key = default }).Hash(), Now),
            _screen.Judge((sheet with { Paths = ["m/44/60/0/0/8"] }).Hash(), Now),
            _screen.Judge((sheet with { Kind = SheetKind.Inquiry }).Hash(), Now),
            _screen.Judge(sheet.Hash(), Now - TimeSpan.FromMinutes(61)),
            _screen.Judge(sheet.Hash(), Now + TimeSpan.FromMinutes(6)),
        ];

        await RefusesAsync(RefusalCode.ScreeningWaits, Asked(paid, isOwnCall));
        foreach (var lie in lies)
            await RefusesAsync(RefusalCode.ScreeningWaits, Asked(paid, isOwnCall, lie));
        await RefusesAsync(RefusalCode.ScreeningWaits, Asked(paid, isOwnCall, honest, lies[0]));
        await SignsAsync(Asked(paid, isOwnCall, honest));

        await RefusesAsync(RefusalCode.ScreeningWaits, Asked(Transaction(nonce: 1), isOwnCall, honest));
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task Sweep_needs_a_verdict_on_its_own_address_amount_and_nonce(bool isShared)
    {
        await CreateAsync(isShared, screensSweeps: true);
        var sweep = Transaction();
        var mark = new SweepMark(_key.Policy.Hash(), StaysInKey: false);
        var honest = Vouch(SheetOf(sweep), mark);
        Approval[][] lies =
        [
            [],
            [Clear(sweep)],
            [Vouch(SheetOf(Transaction(nonce: 1)), mark)],
            [Vouch(SheetOf(Transaction(wei: 2)), mark)],
            [Vouch(SheetOf(sweep) with { Paths = ["m/44/60/0/0/7000001"] }, mark)],
            [Vouch(SheetOf(sweep), mark with { Policy = default })],
            [Vouch(SheetOf(sweep), mark with { StaysInKey = true })],
        ];

        foreach (var lie in lies)
            await RefusesAsync(RefusalCode.ScreeningWaits, Asked(sweep, isOwnCall: true, lie));
        await SignsAsync(Asked(sweep, isOwnCall: true, honest));
        await SignsAsync(Asked(Transaction(price: 200), isOwnCall: true, honest));

        // A call that covers replacements doesn't turn a sweep into a payment.
        await RefusesAsync(RefusalCode.ScreeningWaits, Covered(sweep, Transaction(price: 200), Clear(sweep)));
        await SignsAsync(Covered(sweep, Transaction(price: 200), honest));

        // A cancellation moves nothing, and a return has approvals.
        await SignsAsync(Asked(Transaction(wei: 0), isOwnCall: true));
        await SignsAsync(Asked(sweep, isOwnCall: false));

        Approval Vouch(ScreeningSheet sheet, SweepMark marked) =>
            _screen.Judge((sheet with { Uses = [.. sheet.Uses, $"{marked}"] }).Hash(), Now);
    }

    [Fact]
    public async Task Policy_of_version_6_has_sweeps_signed_without_a_verdict()
    {
        await CreateAsync(isShared: false, screensSweeps: false);

        Assert.Contains("\"v\":6", System.Text.Encoding.UTF8.GetString(_key.Policy.ToUtf8()), StringComparison.Ordinal);
        await SignsAsync(Asked(Transaction(), isOwnCall: true));
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task Verdict_is_no_approval_and_lifts_no_limit(bool isShared)
    {
        await CreateAsync(isShared);
        var (paid, large) = (Transaction(), Transaction(wei: 2_000_000_000_000_000_000));

        await RefusesAsync(RefusalCode.PolicyRules, Asked(paid, isOwnCall: false) with { Approvals = [Clear(paid)] });
        await RefusesAsync(RefusalCode.PolicyRules, Asked(large, isOwnCall: true, Clear(large)));
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task Payment_that_waits_takes_nothing_of_a_total(bool isShared)
    {
        await CreateAsync(isShared);
        const ulong most = 990_000_000_000_000_000;
        for (ulong nonce = 1; nonce < 5; nonce++)
            await RefusesAsync(RefusalCode.ScreeningWaits, Asked(Transaction(most, nonce), isOwnCall: true));
        await SignsAsync(Asked(Transaction(most), isOwnCall: true, Clear(Transaction(most))));
    }

    [Theory, MemberData(nameof(Ways))]
    public async Task Raised_fee_needs_no_second_verdict_and_an_unused_one_grows_old(bool isShared, bool isOwnCall)
    {
        await CreateAsync(isShared);
        var (used, unused) = (Clear(Transaction()), Clear(Transaction(nonce: 1)));
        await SignsAsync(Asked(Transaction(), isOwnCall, used));

        Pass(TimeSpan.FromHours(2));

        await SignsAsync(Asked(Transaction(price: 200), isOwnCall, used));
        await RefusesAsync(RefusalCode.ScreeningWaits, Asked(Transaction(price: 200), isOwnCall));
        await RefusesAsync(RefusalCode.ScreeningWaits, Asked(Transaction(nonce: 1), isOwnCall, unused));
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task Replacement_takes_the_verdict_of_its_payment_and_a_cancellation_needs_none(bool isShared)
    {
        await CreateAsync(isShared);
        var (paid, faster) = (Transaction(), Transaction(price: 200));
        var self = EthereumAddress.Of((await AccountAsync()).PublicKey).ToString();

        await RefusesAsync(RefusalCode.ScreeningWaits, Instead(Asked(paid, isOwnCall: false), faster));
        await SignsAsync(Instead(Asked(paid, isOwnCall: false), Transaction(wei: 0, to: self, price: 200)));
        await SignsAsync(Covered(paid, Transaction(wei: 0, to: self, price: 200)));
        await SignsAsync(Instead(Asked(paid, isOwnCall: false, Clear(paid)), faster));
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task Reviewer_clears_one_payment_in_the_screeners_place_and_pays_nothing(bool isShared)
    {
        var carol = new SharedClient(Grid, "carol");
        await CreateAsync(isShared, policy =>
            policy with
            {
                Permissions = [carol.May(KeyOperations.Sign), .. policy.Permissions],
                Rules = policy.Rules!.WithReviewers(["carol"]).Value,
            }
        );
        var paid = Transaction();
        var sheet = SheetOf(paid).Hash();
        var cleared = carol.Judge(sheet, Now);
        Approval[] lies =
        [
            new SharedClient(Grid, "carol").Judge(sheet, Now),
            _payouts.Judge(sheet, Now),
            _payouts.Judge(sheet, Now) with
            {
                Certificate = cleared.Certificate,
            },
            carol.Judge(sheet, Now, clears: false),
            carol.Judge(sheet, Now - TimeSpan.FromMinutes(61)),
        ];

        foreach (var lie in lies)
            await RefusesAsync(RefusalCode.ScreeningWaits, Asked(paid, isOwnCall: true, lie));
        var subject = new SigningSubject.Document(SigningAlgorithm.EthereumTransaction, Hash256.Sha256(paid.Unsigned.Span));
        await RefusesAsync(RefusalCode.PolicyRules, Beside(carol.Sign(_key.Hash, subject, Account).ToBytes(), [cleared], paid));
        await SignsAsync(Asked(paid, isOwnCall: true, cleared));
        await RefusesAsync(RefusalCode.ScreeningWaits, Asked(Transaction(nonce: 1), isOwnCall: true, cleared));
    }

    [Fact]
    public async Task Frozen_screener_clears_nothing()
    {
        await CreateAsync(isShared: false);

        await _site["1/1"].AskAsync(new FreezeCall(Grid.Admins[0].Freeze(_key.Hash, "screen")));

        await RefusesAsync(RefusalCode.KeyFrozen, Asked(Transaction(), isOwnCall: true, Clear(Transaction())));
    }

    private static SigningSubject.EthereumTransaction Transaction(
        ulong wei = 1,
        ulong nonce = 0,
        string to = Ruled.Client,
        ulong price = 100
    ) =>
        new(
            new Eip1559Transaction
            {
                ChainId = 1,
                Nonce = nonce,
                GasLimit = 21000,
                To = EthereumAddress.Parse(to).Value,
                Value = wei,
                MaxFeePerGas = price,
                MaxPriorityFeePerGas = 1,
            }.EncodeUnsigned()
        );

    private Task CreateAsync(bool isShared, bool screensSweeps) => CreateAsync(isShared, policy =>
        {
            policy = Ruled.With(policy, "permit transfer with 1 of desk", "permit transfer fee-total 1 ETH in 1d by payouts");
            return policy with { Rules = policy.Rules!.WithDepositScreener("screen").Value.WithScreenedSweeps(screensSweeps) };
        });

    private async Task CreateAsync(bool isShared, Func<KeyPolicy, KeyPolicy>? change = null)
    {
        if (isShared)
            _deal = await _site.PlantAsync(2, policy: PolicyOf);
        _key = _deal is null ? (await Ruled.CreateAsync(_site["1/1"], PolicyOf("copied")), PolicyOf("copied")) : (_deal.Key, _deal.Policy);
        Pass(TimeSpan.FromDays(2));

        KeyPolicy PolicyOf(string name) => change is null ? Screened(name) : change(Screened(name));

        KeyPolicy Screened(string name) =>
            Ruled.With(
                TestGrid.Policy(KeyId.Parse(name), 2, Grid.Admins, null, "m/44/60/*/0/*") with
                {
                    Permissions = [_payouts.May(KeyOperations.Sign), _screen.May(KeyOperations.Sign)],
                },
                "permit transfer with 1 of desk screened by screen",
                "permit transfer each 1 ETH total 2 ETH in 1d fee 0.01 ETH by payouts screened by screen"
            );
    }

    private void Pass(TimeSpan time)
    {
        _site.Time.Advance(time);
        Grid.Now = Now;
    }

    private async Task<ExtendedPublicKey> AccountAsync()
    {
        var path = DerivationPath.Parse(Account).Value;
        return _deal?.Statement.ExtendedPublicKey.Derive([.. path.Steps]).Value
            ?? ExtendedPublicKey.FromBytes((await _site["1/1"].AskAsync(new DeriveAccountCall(_key.Hash, path))).Span).Value;
    }

    private ScreeningSheet SheetOf(SigningSubject.EthereumTransaction transaction) =>
        ScreeningSheet.Of(
            _key.Hash,
            SigningReader.Read(transaction, DerivationPath.Parse(Account).Value, default, _key.Policy.Rules!.Book).Value,
            request: null
        );

    private Approval Clear(SigningSubject.EthereumTransaction transaction) => _screen.Judge(SheetOf(transaction).Hash(), Now);

    private PerformCall Asked(SigningSubject.EthereumTransaction transaction, bool isOwnCall, params Approval[] verdicts)
    {
        if (isOwnCall)
        {
            var subject = new SigningSubject.Document(SigningAlgorithm.EthereumTransaction, Hash256.Sha256(transaction.Unsigned.Span));
            return Beside(_payouts.Sign(_key.Hash, subject, Account).ToBytes(), verdicts, transaction);
        }

        var request = Grid.Sign(_key.Hash, _key.Policy, transaction, Account) with
        {
            Clusters = _deal is null ? null : ClusterSet.Of(1, 2),
            FeeCeiling = 21_000 * 300,
        };
        var approved = Grid.Approved(request);
        return approved with { Approvals = [.. approved.Approvals, .. verdicts] };
    }

    private PerformCall Instead(PerformCall request, SigningSubject.EthereumTransaction next) =>
        Beside(new ReplacementDocument(request.Request, default, Hash256.Sha256(next.Unsigned.Span)).ToBytes(), request.Approvals, next);

    private PerformCall Covered(
        SigningSubject.EthereumTransaction first,
        SigningSubject.EthereumTransaction next,
        params Approval[] verdicts
    )
    {
        var subject = new SigningSubject.Document(SigningAlgorithm.EthereumTransaction, Hash256.Sha256(first.Unsigned.Span));
        var terms = new ReplacementTerms(21_000 * 300, Now.AddHours(1));
        var parameters = new SubjectParameters(subject, DerivationPath.Parse(Account).Value) { Replacements = terms }.ToBytes();
        var call = new CallDocument(_payouts.Call(SignParameters.Action, _key.Hash, parameters), parameters);
        return Beside(
            new ReplacementDocument(call.ToBytes(), first.Unsigned, Hash256.Sha256(next.Unsigned.Span)).ToBytes(),
            verdicts,
            next
        );
    }

    private PerformCall Beside(byte[] request, IReadOnlyList<Approval> approvals, SigningSubject.EthereumTransaction transaction) =>
        _deal is null
            ? new PerformCall(request, approvals, transaction.Unsigned)
            : new PerformCall(new RequestPart(request, transaction.Unsigned, 0).ToBytes(), approvals, default);

    private async Task SignsAsync(PerformCall asked)
    {
        if (_deal is null)
            Assert.IsType<Performed.Signed>(await _site["1/1"].AskAsync(asked));
        else
            Assert.Equal(65, (await (await TestSession.PlanAsync(_site, _deal, Signers, asked)).SignAsync())?.Length);
    }

    private async Task RefusesAsync(RefusalCode code, PerformCall asked)
    {
        if (_deal is null)
        {
            await _site["1/1"].RefusesAsync(code, asked);
            return;
        }

        var session = await TestSession.PlanAsync(_site, _deal, Signers, asked);
        foreach (var node in Signers)
            await _site[node].RefusesAsync(code, session.Opening);
    }
}
