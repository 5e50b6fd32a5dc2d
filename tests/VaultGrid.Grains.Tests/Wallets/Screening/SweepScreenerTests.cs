using System.Security.Cryptography;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>The SDK's screener against a silo that lies about sweeps.</summary>
public sealed class SweepScreenerTests : IDisposable
{
    private const string Address = "m/44/60/0/0/2000000";

    private static readonly SheetLine Five = new()
    {
        Kind = EffectKind.Transfer,
        Chain = "eip155:1",
        Asset = Effect.Coin,
        Amount = 5,
    };

    private readonly TestGrid _grid = new(new DateTimeOffset(2029, 1, 1, 0, 0, 0, TimeSpan.Zero));
    private readonly DirectoryInfo _book = Directory.CreateTempSubdirectory("sweep-book-");
    private readonly ForgedCertificate _screen;
    private readonly ForgedCertificate _reviewer;
    private readonly KeyPolicy _policy;

    public SweepScreenerTests()
    {
        _screen = Client("screen");
        _reviewer = Client("carol");
        var rules = PolicyRules.Create([PolicyRule.Understand("permit transfer").Value], [], [], []).Value;
        _policy = TestGrid.Policy(KeyId.Parse("desk"), 2, _grid.Admins, null, "m/44/60/*/0/*") with
        {
            Algorithms = [SigningAlgorithm.EthereumTransaction],
            Permissions = [KeyGrant.For(_reviewer.Parsed, KeyOperations.Sign), KeyGrant.For(_screen.Parsed, KeyOperations.Sign)],
            Rules = rules.WithDepositScreener("screen").Value.WithReviewers(["carol"]).Value.WithScreenedSweeps(true),
        };
    }

    public void Dispose() => _book.Delete(recursive: true);

    [Fact]
    public void Screener_clears_no_sweep_beyond_signed_clearances()
    {
        var deposit = Deposit("0xa/0");
        var cleared = Judged(deposit, _screen);
        JudgedSheet[][] lies =
        [
            [],
            [Judged(deposit, Client("screen"))],
            [Judged(deposit, _grid.Admins[0], _grid.Admins[0])],
            [cleared with { Sheet = Deposit("0xb/0").ToBytes() }],
            [Judged(deposit with { Paths = ["m/44/60/0/0/2000001"] }, _screen)],
            [Judged(deposit with { Key = _policy.Hash() }, _screen)],
            [Judged(deposit with { Lines = [Five with { Chain = "eip155:10" }] }, _screen)],
            [Judged(deposit with { Lines = [Five with { Asset = "0x01" }] }, _screen)],
            [Judged(deposit with { Lines = [Five with { Amount = 4 }] }, _screen)],
        ];

        Assert.All(lies, lie => Assert.False(Admits(Sweep(0), lie)));
        Assert.False(Admits(Sweep(0) with { Lines = [Five with { Kind = EffectKind.Allowance }] }, cleared));
        Assert.False(Admits(Sweep(0) with { Uses = ["digest/0x01"] }, Judged(Deposit("digest/0x01"), _screen)));
        Assert.False(Admits(Sweep(0) with { Uses = ["aa:0", "aa:1"], Lines = [] }, Judged(Deposit("aa:0"), _screen)));
        Assert.True(Admits(Sweep(0) with { Uses = ["aa:0"], Lines = [] }, Judged(Deposit("aa:0"), _screen)));
        Assert.True(Admits(Sweep(0), cleared));
        Assert.True(Admits(Sweep(0), Judged(deposit, _reviewer)));
        Assert.True(Admits(Sweep(0), Judged(deposit, _grid.Admins[0], _grid.Admins[1])));
    }

    [Fact]
    public void Release_counts_only_by_the_policy_that_the_enclaves_have()
    {
        var evidence = new SweepEvidence((_policy with { Quorum = 1 }).ToUtf8(), [Judged(Deposit("0xa/0"), _grid.Admins[0])]);

        Assert.Equal(RefusalCode.GridUnverified, SweepCheck.Admit(Marked(Sweep(0)), evidence, new SweepBook(null))?.Code);
    }

    [Theory, InlineData(false), InlineData(true)]
    public void Clearance_of_a_swept_deposit_moves_no_later_one(bool restarts)
    {
        var memory = new SweepBook(null);
        var first = Deposit("0xa/0");

        Assert.Null(Enter(Sweep(0) with { Lines = [Five with { Amount = 4 }] }, first));
        Assert.Null(Enter(Sweep(0), first));
        Assert.Null(Enter(Sweep(0) with { Lines = [Five with { Amount = 1 }] }, first));
        Assert.NotNull(Enter(Sweep(1) with { Lines = [Five with { Amount = 1 }] }, first));
        Assert.NotNull(Enter(Sweep(1), first with { Uses = ["deposit/renamed", "0xA/0"] }));
        Assert.Null(Enter(Sweep(2), Deposit("0xb/0")));

        Refusal? Enter(ScreeningSheet sweep, ScreeningSheet deposit) =>
            SweepCheck.Admit(
                Marked(sweep),
                new(_policy.ToUtf8(), [Judged(deposit, _screen)]),
                restarts ? new SweepBook(_book.FullName) : memory
            );
    }

    [Fact]
    public void Sweep_that_moved_nothing_is_struck_from_the_file_that_the_refusal_names()
    {
        var book = new SweepBook(_book.FullName);
        ScreeningSheet[] deposits = [Deposit("0xa/0")];
        Assert.Null(book.Enter(Sweep(0), 0, deposits));
        var page = Assert.Single(_book.GetFiles()).FullName;
        Assert.EndsWith(page, book.Enter(Sweep(1), 1, deposits)?.Detail, StringComparison.Ordinal);

        File.WriteAllLines(page, File.ReadAllLines(page).Where(line => line != "swept 0 5"));

        Assert.Null(book.Enter(Sweep(1), 1, deposits));
        Assert.Equal(RefusalCode.ScreeningWaits, new SweepBook(page).Enter(Sweep(0), 0, deposits)?.Code);
    }

    [Theory, InlineData(true, true, true), InlineData(true, false, false), InlineData(false, true, false)]
    public async Task Running_screener_checks_the_deposits_itself_and_asks_about_a_foreign_payee(
        bool staysInKey,
        bool isCovered,
        bool signs
    )
    {
        var sheet = Marked(Sweep(0), staysInKey);
        var status = new ScreeningStatus
        {
            Id = sheet.Hash(),
            State = ScreeningStates.Waiting,
            Screeners = ["screen"],
            Sheet = sheet.ToBytes(),
            Effects = [],
            Asked = default,
            Verdicts = [],
            Sweep = new(_policy.ToUtf8(), isCovered ? [Judged(Deposit("0xa/0"), _screen)] : []),
        };

        // Whatever the screener does ends as trouble, whose code tells what it was.
        var taken = Task.FromResult<Outcome<ScreeningStatus>>(new Refusal(RefusalCode.GridUnavailable, "a verdict came"));
        var listed = Task.FromResult<Outcome<Page<ScreeningStatus>>>(new Page<ScreeningStatus>([status], null));
        var wallet = Liar.Of(Liar.Of<IWallet>(null!, nameof(IWallet.AddVerdictAsync), taken), nameof(IWallet.ListScreeningsAsync), listed);
        var silo = Liar.Of<IVaultGrid>(null!, $"get_{nameof(IVaultGrid.Wallet)}", wallet);
        using var identity = IdentityOf(_screen);
        using var stop = new CancellationTokenSource();
        var trouble = new TaskCompletionSource<Refusal>(TaskCreationOptions.RunContinuationsAsynchronously);
        var running = new Screener(silo, identity, new ClusterId(1), default).RunAsync(
            (_, _) => throw new IOException("the provider is down"),
            refusal => trouble.TrySetResult(refusal),
            stop.Token
        );

        await Task.WhenAny(trouble.Task, running);
        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
        Assert.Equal(signs, (await trouble.Task).Code == RefusalCode.GridUnavailable);
    }

    private static ScreeningSheet Sweep(int nonce) =>
        new()
        {
            Kind = SheetKind.Payment,
            Key = default,
            Paths = [Address],
            Uses = [$"eip155:1/nonce/{nonce}"],
            Lines = [Five],
        };

    private static ScreeningSheet Deposit(string place) => Sweep(0) with { Kind = SheetKind.Deposit, Uses = ["deposit/1", place] };

    private static TlsIdentity IdentityOf(ForgedCertificate signer) =>
        TlsIdentity.FromPem(PemEncoding.WriteString("CERTIFICATE", signer.Der), signer.Key.ExportPkcs8PrivateKeyPem(), []).Value;

    private static JudgedSheet Judged(ScreeningSheet sheet, params ForgedCertificate[] signers)
    {
        var statement = VerdictStatement.For(sheet.Hash(), clears: true, DateTimeOffset.UnixEpoch, "");
        return new(sheet.ToBytes(), [.. signers.Select(signer => ScreeningVerdict.Of(statement, "", signer.Der, SignatureOf(signer)))]);

        byte[] SignatureOf(ForgedCertificate signer) =>
            ((ECDsa)signer.Key).SignData(statement.ToBytes(), HashAlgorithmName.SHA256, DSASignatureFormat.Rfc3279DerSequence);
    }

    private ForgedCertificate Client(string name) => _grid.Leaf(_grid.RelayCa, CertificateIdentity.Client(name).Value);

    private ScreeningSheet Marked(ScreeningSheet sweep, bool staysInKey = true) =>
        sweep with
        {
            Uses = [.. sweep.Uses, $"{new SweepMark(_policy.Hash(), staysInKey)}"],
        };

    private bool Admits(ScreeningSheet sweep, params JudgedSheet[] deposits) =>
        SweepCheck.Admit(Marked(sweep), new(_policy.ToUtf8(), deposits), new SweepBook(null)) is null;
}
