using System.Text.Json.Nodes;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Serialization;
using VaultGrid.Model.Rules;
using VaultGrid.Silo.Engine.State;

namespace VaultGrid.Grains.Tests.Reasons;

/// <summary>Reasons in messages, in stored rows, and in the sentences of older peers.</summary>
public sealed class ReasonTests
{
    private static readonly GridStateSerializer Rows = new([typeof(Refused).Assembly]);

    private static readonly Refusal WithAllFacts = new(RefusalCode.KeyFrozen, "no")
    {
        Reason = Filled.Of<RefusalReason>() with { RedactedDetail = "less" },
    };

    private static readonly Payment Unsigned = new()
    {
        Account = "hot",
        Id = "1",
        Number = 1,
        Order = null,
        State = PaymentState.AwaitsSignature,
        Chain = "local",
        To = "payee",
        Amount = 1,
        Asset = new("ETH", 18, null),
        Coin = new("ETH", 18, null),
        Purpose = "",
        Versions = [],
        Caller = "desk",
        Ordered = default,
    };

    [Fact]
    public void Every_fact_survives_messages_and_rows()
    {
        using var services = new ServiceCollection()
            .AddSerializer(builder => builder.AddAssembly(typeof(Refused).Assembly))
            .BuildServiceProvider();
        var messages = services.GetRequiredService<Serializer>();

        Assert.Equivalent(WithAllFacts.Reason, SentAndStored(Refused.Of(WithAllFacts)).ToRefusal().Reason);
        Assert.Equal(WithAllFacts.Reason, SentAndStored(Unsigned.WaitingFor(WithAllFacts)).WaitReason());

        T SentAndStored<T>(T value) => Rows.Deserialize<T>(Rows.Serialize(messages.Deserialize<T>(messages.SerializeToArray(value))))!;
    }

    [Fact]
    public void A_row_gains_only_the_key_that_older_silos_skip()
    {
        const string Released = """{"vg":1,"state":{"0":"key.frozen","1":"no"}}""";
        Assert.Equal(Released, Rows.Serialize(Refused.Of(new(RefusalCode.KeyFrozen, "no"))).ToString());
        Assert.Equal(Released, WithoutSkippedKey(Refused.Of(WithAllFacts)));

        var payment = Unsigned with { Detail = "no", Hindrance = "down" };
        var withReasons = payment with { Reason = ReasonKind.Frozen, HindranceReason = ReasonKind.Outage };
        Assert.Equal(WithoutSkippedKey(payment), WithoutSkippedKey(withReasons));

        static string WithoutSkippedKey<T>(T value)
        {
            var row = JsonNode.Parse(Rows.Serialize(value).ToString())!;
            row["state"]!.AsObject().Remove("$");
            return row.ToJsonString();
        }
    }

    [Fact]
    public void A_reason_of_a_later_release_changes_neither_equality_nor_the_hold()
    {
        Assert.Null(WithAllFacts.Reason!.Kind);
        Assert.Equal(new Refusal(RefusalCode.KeyFrozen, "no"), WithAllFacts);
        Assert.Equal(SigningHold.Deferred, WithAllFacts.Hold);
    }

    [Fact]
    public void A_new_sentence_ends_the_old_reason() =>
        Assert.Null((Unsigned.WaitingFor(WithAllFacts) with { Detail = "something else" }).WaitReason());

    [Theory]
    [InlineData(ReasonKind.PossiblyPaid, ReasonKind.PossiblyPaid)]
    [InlineData(ReasonKind.Delay, ReasonKind.Outage)]
    public void An_outage_hides_no_reason_that_needs_a_person(ReasonKind own, ReasonKind shown)
    {
        var payment = Unsigned with { Detail = "no", Reason = own, Hindrance = "down", HindranceReason = ReasonKind.Outage };
        Assert.Equal(shown, payment.WaitReason()?.Kind);
    }

    [Theory]
    [InlineData("'a' may be paid already: transaction 0x1 has its payee; run 'vaultgrid wallet adopt hot HASH'", ReasonKind.PossiblyPaid)]
    [InlineData("'hot' waits for a majority of its ledger's holders to answer; repeat the call", ReasonKind.LedgerWithoutMajority)]
    [InlineData("the account's ledger has news that the database lacked; repeat the call", ReasonKind.LedgerOvertaken)]
    [InlineData("no node signs for 'ledger'", ReasonKind.Outage)]
    public void The_sentence_of_an_older_silo_gives_the_reason(string detail, ReasonKind kind) =>
        Assert.Equal(kind, new Refused("grid.unavailable", detail).ToRefusal().Reason?.Kind);

    [Theory, InlineData(true), InlineData(false)]
    public void The_sentence_of_an_older_silo_gives_all_facts_of_a_total(bool waitingHelps)
    {
        var total = new TotalShortage("ETH", "2", "0.5", "3", "1d", OnFees: waitingHelps, NeedsAllHolders: !waitingHelps, "a note");
        var stated = LimitAdvice
            .Add(new(RefusalCode.PolicyRules, "no"), total, waitingHelps ? DateTimeOffset.UnixEpoch : null)
            .ForPayout("p1");
        Assert.Equivalent(stated.Reason, new Refusal(stated.Code, stated.Detail).Reason);
    }

    [Fact]
    public void The_sentence_of_an_enclave_gives_the_screeners() =>
        Assert.Equal(["a", "b"], ScreeningRefusals.Waits(["a", "b"]).Reason!.Screeners);

    [Fact]
    public void Quoted_text_steers_no_reason()
    {
        const string Quote = "run vaultgrid wallet adopt: this takes a while";
        var outage = new Refusal(RefusalCode.GridUnavailable, Quote) { Reason = ReasonKind.Outage };
        Assert.Equal(ReasonKind.Outage, Refused.Of(outage).ToRefusal().Reason?.Kind);
        Assert.Equal(ReasonKind.Other, Unsigned.WaitingFor(new(RefusalCode.ChainRefused, Quote)).WaitReason()?.Kind);
        Assert.Null(ErrorMessageParser.ParseExceededLimit(Quote));
    }

    [Theory, InlineData(RefusalCode.PhaseRefused, Remedies.Retry), InlineData(RefusalCode.RevocationsOverdue, Remedies.Person)]
    public void A_payment_needs_nobody_for_an_enclave_that_is_starting_but_a_person_for_overdue_lists(RefusalCode code, string remedy) =>
        Assert.Equal(remedy, Unsigned.WaitingFor(new(code, "no")).WaitReason()?.Remedy);

    [Fact]
    public void A_reason_does_not_make_an_outage_final() =>
        Assert.Equal(SigningHold.None, new Refusal(RefusalCode.GridUnavailable, "no") { Reason = ReasonKind.ScreeningRefused }.Hold);

    [Fact]
    public void A_payment_that_expires_before_its_total_has_room_needs_a_person()
    {
        var total = new TotalShortage("ETH", "2", "1", "3", "1d", OnFees: false, NeedsAllHolders: false);
        var full = LimitAdvice.Add(new(RefusalCode.PolicyRules, "no"), total, DateTimeOffset.UnixEpoch);
        var tooLate = LimitAdvice.ForExpiry(full, DateTimeOffset.UnixEpoch);
        Assert.Equal((Remedies.Person, total), (tooLate.Reason!.Remedy, tooLate.Reason.Total));
        Assert.Equal(tooLate.Reason, ErrorMessageParser.ParseWaitReason(tooLate.Detail));
    }
}
