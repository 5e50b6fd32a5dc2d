using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Enclave.Tests;

/// <summary>Permits for a key's own addresses, and totals on fees, through the enclave's own door.</summary>
public sealed class SweepRuleTests : IAsyncLifetime
{
    private const string Main = "m/44'/60'/0'/0/0",
        Deposit = "m/44'/60'/0'/2/2147483647",
        Gas = "m/44'/60'/1'/0/0";

    private readonly ManualTime _time = new();
    private readonly TestGrid _grid;
    private readonly TestStore _store;
    private readonly SharedClient _sweeper;
    private TestNode _node = null!;
    private KeyPolicy _policy = null!;
    private Hash256 _key;
    private ulong _nonce;

    public SweepRuleTests()
    {
        _grid = new TestGrid(_time.GetUtcNow().AddDays(-1)) { Now = _time.GetUtcNow() };
        _store = new TestStore(_time);
        _sweeper = new SharedClient(_grid, "sweeper");
    }

    public async ValueTask InitializeAsync()
    {
        _node = _store.Start(_grid);
        await _node.JoinClusterAsync(TestGrid.Membership([1]));
        var policy = TestGrid.Policy(KeyId.Parse("exchange"), 2, _grid.Admins, null, Main, Gas, "m/44'/60'/0'/2/*");
        _policy = Ruled.With(
            policy with
            {
                Permissions = [_sweeper.May(KeyOperations.Sign)],
            },
            $"permit transfer to {Main} from m/44'/60'/0'/2/* fee-total 0.0005 ETH in 1d by sweeper",
            $"permit transfer to m/44'/60'/0'/2/*, m/44'/60'/0'/3/* from {Gas} fee 0.01 ETH by sweeper",
            "permit transfer to m/44'/60'/0'/2/*",
            "permit transfer to clients fee 0.01 ETH by sweeper"
        );
        _key = await Ruled.CreateAsync(_node, _policy);
    }

    public ValueTask DisposeAsync()
    {
        _store.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task Own_payee_is_paid_where_its_path_is_named_truly()
    {
        await _node.AskAsync(Call(Gas, await AddressAsync(Deposit), Deposit));

        await _node.RefusesAsync(RefusalCode.PolicyRules, Call(Gas, await AddressAsync(Deposit), null));
        await _node.RefusesAsync(RefusalCode.PolicyRules, Call(Gas, await AddressAsync(Deposit), "m/44'/60'/0'/2/1"));
        await _node.RefusesAsync(RefusalCode.PolicyRules, Call(Gas, Ruled.Other, Deposit));
    }

    [Fact]
    public async Task Listed_payee_that_is_passed_off_as_the_keys_own_is_refused()
    {
        await _node.AskAsync(Call(Gas, Ruled.Client, null));
        await _node.RefusesAsync(RefusalCode.PolicyRules, Call(Gas, Ruled.Client, Deposit));
    }

    [Fact]
    public async Task Own_payee_outside_the_permits_path_is_refused() =>
        await _node.RefusesAsync(RefusalCode.PolicyRules, Call(Gas, await AddressAsync(Main), Main));

    [Fact]
    public async Task Own_payee_from_which_the_key_may_not_pay_is_refused()
    {
        var account = await ExtendedAsync("m/44'/60'/0'");
        var stuck = EthereumAddress.Of(account.Derive([3, 1]).Value.PublicKey).ToString();

        await _node.RefusesAsync(RefusalCode.PolicyRules, Call(Gas, stuck, "m/44'/60'/0'/3/1"));
    }

    [Fact]
    public async Task Approved_request_names_its_payees_path()
    {
        await _node.AskAsync(Approved(await AddressAsync(Deposit)));
        await _node.RefusesAsync(RefusalCode.PolicyRules, Approved(Ruled.Other));

        PerformCall Approved(string to)
        {
            var (subject, bytes) = Transaction(to, Deposit);
            return _grid.Approved(_grid.Sign(_key, _policy, subject, Main), bytes);
        }
    }

    [Fact]
    public async Task Bitcoin_is_paid_to_another_account_of_the_key_where_its_path_is_named_truly()
    {
        const string Hot = "m/84'/0'/0'",
            Cold = "m/84'/0'/1'";
        var open = TestGrid.Policy(KeyId.Parse("coins"), 2, _grid.Admins, null, "m/84'/0'/*'/0/*");
        var policy = Ruled.With(open, $"permit transfer to {Cold}/0/*") with { Algorithms = [SigningAlgorithm.BitcoinTransaction] };
        _key = await Ruled.CreateAsync(_node, policy);
        var hot = await ExtendedAsync(Hot);

        // Its only output, whose script is followed by the lock time.
        var psbt = WatchedCoins.Spending(hot, 3);
        var script = LockingScript.P2wpkh((await ExtendedAsync($"{Cold}/0/5")).PublicKey).Bytes;
        script.CopyTo(psbt.AsMemory(psbt.AsSpan().IndexOf((byte[])[0, 20, .. new byte[24]])));

        await _node.AskAsync(Approved($"{Cold}/0/5"));
        await _node.RefusesAsync(RefusalCode.PolicyRules, Approved($"{Cold}/0/6"));
        await _node.RefusesAsync(RefusalCode.PolicyRules, Approved(null));

        PerformCall Approved(string? payeePath)
        {
            var payee = payeePath is null ? null : DerivationPath.Parse(payeePath).Value;
            var subject = new SigningSubject.Document(SigningAlgorithm.BitcoinTransaction, Hash256.Sha256(psbt), hot) { PayeePath = payee };
            return _grid.Approved(_grid.Sign(_key, policy, subject, Hot), psbt);
        }
    }

    // Each takes 0.00021 ETH of fees, and pays 10 ETH.
    [Fact]
    public async Task Fee_total_counts_fees_and_no_amounts()
    {
        var main = await AddressAsync(Main);

        await _node.AskAsync(Call(Deposit, main, Main));
        await _node.AskAsync(Call("m/44'/60'/0'/2/5", main, Main));
        await _node.RefusesAsync(RefusalCode.PolicyRules, Call("m/44'/60'/0'/2/6", main, Main));
    }

    [Fact]
    public async Task Fee_that_no_fee_total_counts_is_refused() =>
        await _node.RefusesAsync(RefusalCode.PolicyRules, Call(Deposit, await AddressAsync(Main), Main, chain: 10));

    private (SigningSubject.Document Subject, byte[] Bytes) Transaction(string to, string? payeePath, ulong chain = 1)
    {
        var bytes = new Eip1559Transaction
        {
            ChainId = chain,
            Nonce = _nonce++,
            GasLimit = 21000,
            To = EthereumAddress.Parse(to).Value,
            Value = 10_000_000_000_000_000_000,
            MaxFeePerGas = 10_000_000_000,
            MaxPriorityFeePerGas = 1,
        }.EncodeUnsigned();
        var payee = payeePath is null ? null : DerivationPath.Parse(payeePath).Value;
        return (new SigningSubject.Document(SigningAlgorithm.EthereumTransaction, Hash256.Sha256(bytes)) { PayeePath = payee }, bytes);
    }

    private PerformCall Call(string from, string to, string? payeePath, ulong chain = 1)
    {
        var (subject, bytes) = Transaction(to, payeePath, chain);
        return new PerformCall(_sweeper.Sign(_key, subject, from).ToBytes(), [], bytes);
    }

    private async Task<string> AddressAsync(string path) => EthereumAddress.Of((await ExtendedAsync(path)).PublicKey).ToString();

    private async Task<ExtendedPublicKey> ExtendedAsync(string path) =>
        ExtendedPublicKey.FromBytes((await _node.AskAsync(new DeriveAccountCall(_key, DerivationPath.Parse(path).Value))).Span).Value;
}
