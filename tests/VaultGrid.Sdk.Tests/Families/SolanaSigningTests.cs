using VaultGrid.Client.Secrets;
using VaultGrid.Model.Solana;

namespace VaultGrid.Sdk.Tests;

/// <summary>A shared Ed25519 key under rules and pins, through relay, silo and enclaves.</summary>
public sealed class SolanaSigningTests(WalletGrid grid)
{
    private const ulong Sol = 1_000_000_000;

    private static readonly SolanaFamily Family = SolanaFamily.Instance;
    private static readonly string Client = SolanaDraft.Somebody("client"),
        Stranger = SolanaDraft.Somebody("stranger"),
        Nonce = SolanaDraft.Somebody("nonce");

    private IKey _key = null!;
    private string _hot = "";

    private SolanaDraft Payment => new(_hot, _hot, Client, Sol);

    [Fact]
    public async Task An_own_call_pays_only_whom_and_what_the_rules_permit()
    {
        await OpenAsync(null, $"permit transfer to {Client}, self each 1 SOL fee 0.001 SOL by local");

        var signed = (SignResult.Signed)await CallAsync(Payment).Must();

        Assert.True(Ed25519.Verify(signed.Parts[0].PublicKey.Span, Payment.ToBytes(), signed.Transaction!.Value.Span[1..65]));
        await CallAsync(Payment with { From = Stranger, To = _hot }).Must();
        foreach (
            var other in new[] { Payment with { To = Stranger }, Payment with { Lamports = Sol + 1 }, Payment with { Priority = Sol } }
        )
            Assert.Equal(RefusalCode.PolicyRules, (await CallAsync(other)).Refusal?.Code);
        Assert.Contains(
            "not among the transaction's signers",
            (await CallAsync(Payment with { FeePayer = Stranger, From = Stranger })).Refusal!.Detail,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Transactions_count_as_one_payment_only_under_a_proven_nonce()
    {
        // The total has room for three payments at most.
        await OpenAsync(null, "permit transfer total 3 SOL in 1d fee 0.001 SOL by local");
        var raises = Enumerable.Range(1, 4).Select(priority => Payment with { Nonce = Nonce, Priority = (ulong)priority }).ToList();

        foreach (var raise in raises)
            await CallAsync(raise, isProven: true).Must();
        var unproven = new List<RefusalCode?>();
        foreach (var raise in raises)
            unproven.Add((await CallAsync(raise)).Refusal?.Code);

        Assert.Equal(RefusalCode.PolicyRules, unproven[^1]);
    }

    [Fact]
    public async Task Two_accounts_sign_under_one_approval_and_each_must_be_permitted()
    {
        await OpenAsync(null, "permit transfer from m/44/501/0/0/*", "permit transfer from m/44/501/0/0/0 fee 0.001 SOL by local");
        var deposit = Family.PathOf(0, 7, hardened: false);
        var sweep = new SolanaDocument((Payment with { From = await AddressAsync(deposit), To = _hot }).ToBytes())
        {
            Cosigners = [deposit],
        };

        Assert.Equal(RefusalCode.PolicyRules, (await _key.SignAsync(InputOf(sweep), Authorisation.OwnCall, Cancel)).Refusal?.Code);
        var pending = (SignResult.AwaitingApproval)
            await _key.SignAsync(InputOf(sweep), new Authorisation.Approvals("sweep"), Cancel).Must();
        await grid.ApproveAsync(RequestDocument.Parse(pending.Request.Span).Value.Request.Id);
        var signed = (SignResult.Signed)await _key.ResumeAsync(pending.Request, Cancel).Must();

        Assert.Equal([Family.PathOf(0, 0, hardened: false), deposit], signed.Parts.Select(part => part.Path));
        Assert.True(signed.Combined!.IsComplete);
        Assert.Equal(signed.Combined.Text, signed.Input!.Verify(signed.Parts, null, default, null).Value.Signed.Combined!.Text);
        Assert.NotNull(signed.Input.Verify([.. signed.Parts.Reverse()], null, default, null).Refusal);
    }

    [Fact]
    public async Task A_sweep_pays_the_keys_own_path_and_no_other_address_under_that_name()
    {
        await OpenAsync(null, "permit transfer to m/44/501/0/0/0 fee 0.001 SOL by local");
        var deposit = Family.PathOf(0, 7, hardened: false);
        var sweep = Payment with { From = await AddressAsync(deposit) };
        Task<Outcome<SignResult>> SweepAsync(string to) =>
            _key.SignAsync(
                InputOf(new((sweep with { To = to }).ToBytes()) { Cosigners = [deposit] }) with
                {
                    PayeePath = Family.PathOf(0, 0, hardened: false),
                },
                Authorisation.OwnCall,
                Cancel
            );

        await SweepAsync(_hot).Must();

        Assert.Equal(RefusalCode.PolicyRules, (await SweepAsync(Stranger)).Refusal?.Code);
    }

    [Fact]
    public async Task A_screener_is_shown_the_payee_and_its_refusal_holds()
    {
        using var identity = await ListScreener.AdmitAsync(grid.Local, "solana-screen", Cancel);
        await OpenAsync(identity, "permit transfer fee 0.001 SOL by local screened by solana-screen");
        await using var screener = new ListScreener(grid.Local, identity);
        screener.List(Stranger);
        screener.Start(new ClusterId(1), ((KeyReference.Shared)_key.Description.Reference).Hash);

        await CallAsync(Payment).Must();

        Assert.Equal(RefusalCode.ScreeningRefused, (await CallAsync(Payment with { To = Stranger })).Refusal?.Code);
    }

    [Fact]
    public async Task A_client_stakes_and_calls_only_as_its_permits_name_it()
    {
        await OpenAsync(
            null,
            $"permit staking to {Client}, self each 1 SOL fee 0.001 SOL by local",
            "permit call calling token/Burn fee 0.001 SOL by local"
        );
        var stakes = SolanaCall.Stakes(_hot, Client, Sol);
        var withdraws = new SolanaCall(SolanaCall.StakeProgram, [4, 0, 0, 0, .. BitConverter.GetBytes(Sol)], Nonce, _hot, _hot);
        var burns = new SolanaCall(SolanaCall.TokenProgram, [8, .. BitConverter.GetBytes(Sol)], Nonce, Stranger, _hot);
        IReadOnlyList<SolanaCall>[] refused =
        [
            SolanaCall.Stakes(_hot, Stranger, Sol),
            SolanaCall.Stakes(_hot, Client, Sol + 1),
            SolanaCall.Stakes(_hot, Client, Sol, withdrawer: Client),
            [.. stakes, .. stakes],
            [stakes[2]],
            [withdraws with { Accounts = [Nonce, Client, _hot] }],
            [burns with { Data = burns.Data.SetItem(0, 3) }],
        ];

        await CallAsync(Payment with { Lamports = 0, More = [.. stakes, withdraws, burns] }).Must();

        foreach (var calls in refused)
            Assert.Equal(RefusalCode.PolicyRules, (await CallAsync(Payment with { Lamports = 0, More = calls })).Refusal?.Code);
    }

    [Fact]
    public async Task A_likely_loss_is_refused_or_warned_of()
    {
        const string Usdc = "EPjFWdd5AufqSSqeM2qN1xzybapC8G4wEGGkZwyTDt1v",
            TokenAccount = "As9EoF2v3M5pPM9ZmqW4652jSknzCDfJGL2Z2phJkZvs";
        await OpenAsync(null, "permit transfer except losses fee 0.005 SOL by local", "permit transfer of SOL fee 0.005 SOL by local");
        SolanaDraft Payout(string to) => Payment with { Lamports = 0, More = SolanaCall.PaysToken(_hot, to, Usdc, 1) };

        Assert.Empty(((SignResult.Signed)await CallAsync(Payout(_hot)).Must()).Warnings);
        Assert.Single(((SignResult.Signed)await CallAsync(Payment with { To = Usdc }).Must()).Warnings);
        foreach (var payee in new[] { Usdc, TokenAccount, SolanaCall.TokenProgram })
            Assert.Equal(RefusalCode.PolicyRules, (await CallAsync(Payout(payee))).Refusal?.Code);
    }

    private static SignInput InputOf(SolanaDocument document) =>
        new(SigningAlgorithm.SolanaTransaction, document.ToBytes()) { Path = Family.PathOf(0, 0, hardened: false) };

    private async Task OpenAsync(TlsIdentity? screener, params string[] rules)
    {
        var name = await grid.CreateAsync(Family, KeyKind.Ed25519, screener, rules);
        _key = await grid.Keys.WithSharedKeys().OpenAsync($"1/{name}", Cancel).Must();
        _hot = await AddressAsync(Family.PathOf(0, 0, hardened: false));
    }

    private async Task<string> AddressAsync(DerivationPath path) =>
        Family.AddressOf(path, (await _key.GetPublicKeyAsync(path, Cancel).Must()).Bytes.Span)!;

    private Task<Outcome<SignResult>> CallAsync(SolanaDraft draft, bool isProven = false) =>
        _key.SignAsync(
            InputOf(new SolanaDocument(draft.ToBytes()) { NonceBlockhash = isProven ? draft.Blockhash : null }),
            Authorisation.OwnCall,
            Cancel
        );
}
