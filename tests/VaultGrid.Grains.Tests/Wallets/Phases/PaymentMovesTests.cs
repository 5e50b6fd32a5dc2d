using System.Text.RegularExpressions;
using VaultGrid.Chain;
using VaultGrid.Grains.Wallets;
using VaultGrid.Silo.Engine.State;
using VaultGrid.Silo.Hosting;
using VaultGrid.Silo.Wallets;
using static VaultGrid.Grains.Tests.Wallets.SamplePayments;
using Decision = System.Func<VaultGrid.Grains.Payment, VaultGrid.Grains.Payment>;

namespace VaultGrid.Grains.Tests.Wallets;

public sealed class PaymentMovesTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public void Every_event_in_every_phase_makes_exactly_the_listed_moves()
    {
        var pairs = Enum.GetValues<PaymentPhase>().SelectMany(_ => Enum.GetValues<PaymentTrigger>(), (phase, trigger) => (phase, trigger));
        Assert.All(pairs, pair =>
        {
            var (phase, trigger) = pair;
            var listed = PaymentMoves.Table.Where(row => row.Trigger == trigger && row.From.Contains(phase)).SelectMany(row => row.To);
            var made = In(phase).SelectMany(payment => Outcomes(payment, trigger)).Select(payment => payment.Phase());
            Assert.Equal(listed.Except([phase]).Order(), made.Except([phase]).Order());
        });
    }

    [Fact]
    public async Task An_unlisted_move_is_logged_and_stored()
    {
        var directory = Directory.CreateTempSubdirectory("vgw-");
        await using (var tables = new SqliteWalletTables(Path.Combine(directory.FullName, "wallet.db")))
        {
            await tables.StartAsync(Cancellation);
            var store = new WalletStore(tables, new GridStateSerializer(GrainAssemblies.All));
            var account = new WalletAccount
            {
                Name = Ordered.Account,
                Chain = Ordered.Chain,
                Address = "0xa",
                Path = "m",
            };
            await store.AddAsync(account, "eip155:1 0xa 1");
            using var log = new UnlistedMoves();
            var ledger = new AccountState(store, account, TimeProvider.System, log);
            Assert.Null((await ledger.AddAsync(Ordered.Id, () => Ordered)).Refusal);

            await ledger.ChangeAsync(Ordered.Id, payment => payment.Screened(Asked));
            Assert.Equal("", log.Take());

            // Only a recovery may skip the signature. ExchangeDayTests search their silos' logs for these words.
            await ledger.ChangeAsync(Ordered.Id, _ => In(PaymentPhase.Sent)[0]);
            Assert.Contains("makes an unlisted move from CallerAwaitsScreening to Sent", log.Take(), StringComparison.Ordinal);
            Assert.Equal(PaymentState.Sent, (await store.FindPaymentAsync(account.Name, Ordered.Id, Cancellation))?.State);
        }

        directory.Delete(recursive: true);
    }

    [Fact]
    public void Only_the_decisions_set_a_state()
    {
        var setters = Directory
            .EnumerateFiles(Repository.PathOf("src", "grid"), "*.cs", SearchOption.AllDirectories)
            .Where(file => Regex.IsMatch(File.ReadAllText(file), @"\bState =\s[^,;]*\b(PaymentState\.|(payment|payout|carrier)\.State)"));
        Assert.Equal([$"{nameof(PaymentDecisions)}.cs"], setters.Select(Path.GetFileName));
    }

    [Fact]
    public void Payment_that_is_signed_while_it_gives_way_holds_its_transactions_nonce() =>
        Assert.All(In(PaymentPhase.GivesWay).Select(WithSignature), signed => Assert.True(signed is { GivesWay: false, Nonce: 77 }));

    [Fact]
    public void Payment_whose_nonce_is_free_again_says_that_it_waits_for_approvals() =>
        Assert.All(In(PaymentPhase.SpentBeforeRequest).SelectMany(spent => Outcomes(spent, PaymentTrigger.Missing)), freed =>
            Assert.Equal("waits for approvals", freed.Detail)
        );

    private static Payment WithSignature(Payment payment) =>
        payment.WithSignature(payment.Versions[^1] with { Hash = "0x2", Raw = new byte[1] }, nonceOf: _ => 77);

    // A condition here is one that the decision's caller checks. The simulator's lives try those callers.
    private static IEnumerable<Payment> Outcomes(Payment payment, PaymentTrigger trigger) =>
        trigger switch
        {
            PaymentTrigger.Reopened => payment.HasEnded() && payment.Receipt is not null ? [payment.Reopened(payment.Changed)] : [],
            PaymentTrigger.Recovered => Enum.GetValues<PaymentFate>()
                .Select(fate => In(PaymentPhase.Sent)[0].ToJournalLine() with { Fate = fate, Hash = "0xf" })
                .Where(note => !payment.IsLineAlreadyApplied(note))
                .Select(note => payment.ApplyLines([note])),
            PaymentTrigger.NonceAssigned when !payment.GivesWay => [],
            PaymentTrigger.Signed or PaymentTrigger.Spent when payment.AwaitsNonceAfterScreening() => [],
            PaymentTrigger.Offered or PaymentTrigger.Mined when payment.LastSigned() is null => [],
            _ => Decisions(trigger, payment.AwaitsNonceAfterScreening()).Select(payment.UnlessEnded),
        };

    private static IEnumerable<Decision> Decisions(PaymentTrigger trigger, bool isInquiry) =>
        trigger switch
        {
            PaymentTrigger.Screened => Enum.GetValues<ScreeningState>()
                .Select(Decision (state) => one => one.Screened(Asked with { State = state })),
            PaymentTrigger.NonceAssigned when isInquiry =>
            [
                one => one.WithNonceAfterScreening(8, default),
                one => one.WithNonceAfterScreening(8, default).Screened(Asked),
            ],
            PaymentTrigger.NonceAssigned => [one => one.WithAssignedNonce(7, Requested), one => one.WithAssignedNonce(8, WithOtherNonce)],
            PaymentTrigger.Displaced => [one => one.Displaced(Requested, Requested), one => one.Displaced(WithOtherNonce, Requested)],
            PaymentTrigger.Signed => [WithSignature],
            PaymentTrigger.Withdrawn =>
            [
                one => one.Without(one.Versions[^1], "expired"),
                one => one.Rejected(one.Versions[^1], "rejected", freesId: true),
                one => one.Superseded(one.Versions[^1]),
            ],
            PaymentTrigger.Outbid => [one => one.Outbid(Receipt.Hash, Unsigned), one => one.Outbid(Receipt.Hash, Requested)],
            PaymentTrigger.Offered => Enum.GetValues<SendVerdict>()
                .Select(Decision (verdict) => one => one.AfterSending(one.LastSigned()!, new SendAnswer(verdict, "a node's words"))),
            PaymentTrigger.Blocked => [one => one.Blocked(new Blockage(1, null, null), "a gap", ReasonKind.NonceGap)],
            PaymentTrigger.Mined =>
            [
                one => one.After(new Sighting.InBlock(one.Versions[0], Receipt, IsFinal: false)),
                one => one.After(new Sighting.InBlock(one.Versions[0], Receipt, IsFinal: true)),
                one => one.After(new Sighting.InBlock(one.Versions[0], Receipt, IsFinal: true, "reverted")),
                one => one.After(new Sighting.InBlock(one.Versions[0] with { Cancels = true }, Receipt, IsFinal: true)),
            ],
            PaymentTrigger.Spent => [one => one.After(new Sighting.Spent())],
            PaymentTrigger.Missing => [one => one.After(new Sighting.Nowhere())],
            PaymentTrigger.GivenUp => [one => one.GivenUp("given up")],
            _ => throw new ArgumentOutOfRangeException(nameof(trigger), trigger, "An event without decisions."),
        };
}
