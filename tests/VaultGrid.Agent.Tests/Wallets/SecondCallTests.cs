using System.Security.Cryptography;
using VaultGrid.Agent.Ethereum;
using VaultGrid.Agent.Tests.Ethereum;
using VaultGrid.Agent.Wallets;
using VaultGrid.Chain;
using VaultGrid.Crypto.Ethereum;
using ChainPin = VaultGrid.Agent.Ethereum.ChainPin;

namespace VaultGrid.Agent.Tests.Wallets;

/// <summary>An agent with a blockchain node of its own, behind a relay that wants an id paid twice.</summary>
public sealed class SecondCallTests(AgentGrid grid) : IDisposable
{
    private const string Id = "rent";

    private readonly string _directory = Path.Combine(grid.NewFolder(), "wallet");
    private readonly LyingRelay _relay = LyingRelay.Before(grid.Client);
    private ChainPin? _pin;

    public void Dispose() => _pin?.Dispose();

    [Fact]
    public async Task Relay_that_keeps_signatures_and_reports_failures_gets_an_id_signed_once()
    {
        var account = await TestAccount.RuledAsync(grid, inWallet: true);
        var (denial, signatures) = (new Refusal(RefusalCode.PolicyRules, "no"), 0);

        // Each repetition is filed under a new id, and so has the next nonce.
        _relay.Lies[nameof(IWallet.SendAsync)] = (arguments, _) => OrderAnewAsync((PaymentOrder)arguments[1]!);
        _relay.Lies[nameof(IVaultGrid.ExecuteApprovedAsync)] = (_, ask) => KeepAndDenyAsync((Task<Outcome<RequestStatus>>)ask());

        Refused(RefusalCode.PolicyRules, await PayAsync(account));
        Assert.Equal(ReasonKind.PossiblyPaid, (await PayAsync(account)).Refusal?.Reason?.Kind);
        Assert.Equal(1, signatures);

        async Task<Outcome<PaymentStatus>> OrderAnewAsync(PaymentOrder order) =>
            await grid.Client.Wallet.SendAsync(account.Wallet!, order with { Id = $"anew-{signatures}" }, Cancel).Must() with
            {
                Id = Id,
            };

        async Task<Outcome<RequestStatus>> KeepAndDenyAsync(Task<Outcome<RequestStatus>> signing)
        {
            Assert.NotNull((await signing.Must()).Signature);
            signatures++;
            return denial;
        }
    }

    [Fact]
    public async Task Another_nonce_is_signed_only_once_a_final_block_has_used_the_first_for_something_else()
    {
        var account = await TestAccount.RuledAsync(grid, inWallet: true);
        var status = await grid.Client.Wallet.GetAccountAsync(account.Wallet!, Cancel).Must();
        var chainId = ulong.Parse(status.Chain.Split(':')[1], System.Globalization.CultureInfo.InvariantCulture);

        Assert.Null(await AdmitAsync(Id, nonce: 0));
        Assert.Null(await AdmitAsync(Id, nonce: 0));
        Assert.Equal(ReasonKind.PossiblyPaid, (await AdmitAsync(Id.ToUpperInvariant(), nonce: 1))?.Reason?.Kind);

        // An equal order of another id takes the nonce, and is paid.
        await account.MinedAsync((await PayAsync(account, "other").Must()).Hash!);
        await account.Chain.MineAsync(8, Cancel);
        Assert.Null(await AdmitAsync(Id, nonce: 1));
        var repeated = await AdmitAsync("OTHER", nonce: 2);
        Assert.Equal(ReasonKind.PossiblyPaid, repeated?.Reason?.Kind);
        Assert.Contains("was mined for this id, perhaps in other letter case", repeated?.Detail, StringComparison.Ordinal);

        Task<Refusal?> AdmitAsync(string id, ulong nonce)
        {
            var transaction = new Eip1559Transaction
            {
                ChainId = chainId,
                Nonce = nonce,
                GasLimit = 21_000,
                To = account.Payee,
                Value = TestAccount.Ether / 10,
                MaxFeePerGas = 1,
                MaxPriorityFeePerGas = 1,
            };
            return Restart().AdmitAsync(status, id, transaction.EncodeUnsigned(), Cancel);
        }
    }

    [Fact]
    public void Journal_drops_a_record_that_a_crash_cut_short_and_keeps_a_month()
    {
        var time = new ManualTime();
        MadeCall[] calls = [new(1, 2, 3), new(1, 2, 5)];
        new CallJournal(_directory, time).Add(calls[0]);
        File.AppendAllBytes(Directory.GetFiles(_directory).Single(), RandomNumberGenerator.GetBytes(17));
        new CallJournal(_directory, time).Add(calls[1]);

        for (var day = 1; day <= 31; day++)
        {
            var journal = new CallJournal(_directory, time);
            Assert.Equal(calls, journal.Of(1));
            time.Advance(TimeSpan.FromDays(1));
            journal.Add(new(2, 0, 0));
        }

        Assert.Empty(new CallJournal(_directory, time).Of(1));
    }

    [Fact]
    public void Order_that_is_repeated_is_never_forgotten_and_only_its_last_nonce_is_in_doubt()
    {
        var time = new ManualTime();
        var (journal, last) = (new CallJournal(_directory, time), new MadeCall(1, 7, 3));
        journal.Add(last with { Nonce = 2 });
        journal.Add(last);
        Assert.Equal([last], journal.Of(1));

        for (var hour = 0; hour < 40 * 24; hour += 6)
        {
            time.Advance(TimeSpan.FromHours(6));
            journal.Renew(last.Order);
        }

        Assert.Equal(Enumerable.Repeat(last, 31), journal.Of(1));
    }

    // Each call has a new guard, which knows only what is on the disk.
    private SecondCallGuard Restart()
    {
        var chain = new ChainOptions { Node = new NodeSettings { Url = grid.Local.Chain!.Url } };
        _pin ??= new ChainPin(chain, _directory, TimeProvider.System, _ => { });
        return new SecondCallGuard(_pin, _directory, TimeProvider.System, _ => { });
    }

    private Task<Outcome<PaymentStatus>> PayAsync(TestAccount account, string id = Id)
    {
        var order = new PaymentOrder
        {
            Id = id,
            To = account.Payee.ToString(),
            Amount = "0.1",
        };
        return new OwnCalls(_relay.Grid, grid.Desk, grid.Core.Verifier!, Restart()).PayAsync(account.Wallet!, order, Cancel);
    }
}
