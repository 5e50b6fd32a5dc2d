using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>What another database's firm note makes of a payment.</summary>
public sealed class LedgerReplayRulesTests
{
    private static readonly AssetUnit Ether = new("ETH", 18, null);

    [Fact]
    public void A_signature_with_another_nonce_is_discarded_and_one_with_the_same_is_kept_as_a_version()
    {
        var noted = Signed("0xa", nonce: 1).WithOnlySentTransaction("0xa");

        Assert.Same(noted, LedgerReplayRules.ApplyEntry(Signed("0xb", nonce: 2), noted));
        Assert.False(noted.PaymentMatchesEntry(Signed("0xb", nonce: 2)));
        Assert.Equal(
            ["0xb", "0xa"],
            LedgerReplayRules.ApplyEntry(Signed("0xb", nonce: 1), noted)!.Versions.Select(version => version.Hash)
        );
        Assert.Null(LedgerReplayRules.ApplyEntry(Signed("0xa", nonce: 1), noted));
    }

    [Fact]
    public void A_committed_drop_ends_a_signed_order_and_a_committed_transaction_overrules_a_drop()
    {
        var signed = Signed("0xa", nonce: 1);
        var dropped = Signed(null, nonce: 1).RecoveredAsDropped(PaymentFate.Dropped, "it has expired");

        Assert.Equal(PaymentState.Dropped, LedgerReplayRules.ApplyEntry(signed, dropped)?.State);
        Assert.Equal(PaymentState.Sent, LedgerReplayRules.ApplyEntry(dropped, signed.WithOnlySentTransaction("0xa"))?.State);
        Assert.True(dropped.ConflictsWith(signed.WithOnlySentTransaction("0xa")));
        Assert.True(signed.ConflictsWith(dropped));
    }

    [Fact]
    public void A_freed_order_that_is_met_again_leaves_the_next_order_of_its_id_alone()
    {
        var freed = Signed(null, nonce: 1).RecoveredAsDropped(PaymentFate.Freed, "it was cancelled");

        Assert.Same(freed, LedgerReplayRules.ApplyEntry(Signed(null, nonce: 1), freed));
        Assert.Null(LedgerReplayRules.ApplyEntry(Signed("0xa", nonce: 1) with { Number = 2, Ordered = freed.Ordered.AddHours(-1) }, freed));
    }

    [Fact]
    public void The_row_knows_a_signature_as_unlogged_until_an_entry_has_it_unless_a_caller_brought_it()
    {
        var brought = Signed("0xa", nonce: 1);
        var signed = brought with { Versions = [brought.Versions[0] with { RequestId = default(RequestId) }] };

        var replica = After(signed);
        Assert.True(replica.State.IsSignatureUnlogged(signed));
        replica.MarkSignaturesAppended([signed]);
        Assert.False(replica.State.IsSignatureUnlogged(signed));
        Assert.False(After(brought).State.IsSignatureUnlogged(brought));

        static LedgerReplica After(Payment next)
        {
            var seeded = new LedgerReplica(new() { IsSeeded = true });
            seeded.TrackUnloggedPayments([next], [], new Dictionary<string, Payment> { [next.Id] = Signed(null, nonce: 1) });
            return seeded;
        }
    }

    [Fact]
    public void A_row_says_a_drop_only_with_the_same_order_and_fate_and_the_graver_fate_stands()
    {
        PaymentFate[] fates = [PaymentFate.Freed, PaymentFate.Dropped, PaymentFate.Abandoned];
        foreach (var (stored, noted) in fates.SelectMany(_ => fates, (stored, noted) => (stored, noted)))
        {
            Assert.Equal(stored == noted, Dropped(stored).PaymentMatchesEntry(Dropped(noted)));
            Assert.Equal(stored < noted, LedgerReplayRules.ApplyEntry(Dropped(stored), Dropped(noted)) is not null);
            Assert.False((Dropped(stored) with { Number = 2 }).PaymentMatchesEntry(Dropped(noted)));
            Assert.False(Signed(null, nonce: 1).PaymentMatchesEntry(Dropped(noted)));
        }
    }

    [Fact]
    public void A_transaction_contests_only_a_row_that_is_signed_in_another_place_or_has_ended_for_good()
    {
        var noted = Signed("0xa", nonce: 1).WithOnlySentTransaction("0xa");
        var rival = Signed("0xb", nonce: 1);
        Payment[] agreeing = [rival, Signed(null, nonce: 2), Dropped(PaymentFate.Freed), noted with { State = PaymentState.Final }];
        Payment[] contesting =
        [
            rival with
            {
                Nonce = 2,
            },
            rival with
            {
                Order = Hash256.Sha256([1]),
            },
            rival with
            {
                State = PaymentState.Final,
            },
            noted with
            {
                State = PaymentState.Dropped,
            },
        ];

        Assert.All(agreeing, stored => Assert.False(stored.ConflictsWith(noted)));
        Assert.All(contesting, stored => Assert.True(stored.ConflictsWith(noted)));
        Assert.False((rival with { Nonce = null }).ConflictsWith(noted with { Nonce = null }));
        Assert.True((rival with { Nonce = null, Ordered = rival.Ordered.AddHours(1) }).ConflictsWith(noted with { Nonce = null }));
    }

    [Fact]
    public void An_entry_overrules_no_block_no_abandonment_and_no_later_order()
    {
        var sent = Signed("0xa", nonce: 1).WithOnlySentTransaction("0xa");
        var later = Signed(null, nonce: 1) with { Number = 2, Ordered = sent.Ordered.AddHours(1) };

        Assert.Null(LedgerReplayRules.ApplyEntry(sent with { Receipt = SamplePayments.Receipt }, Dropped(PaymentFate.Dropped)));
        Assert.Null(LedgerReplayRules.ApplyEntry(sent with { State = PaymentState.Dropped, IsAbandoned = true }, sent));
        Assert.Null(LedgerReplayRules.ApplyEntry(later, Dropped(PaymentFate.Freed)));
        Assert.NotNull(LedgerReplayRules.ApplyEntry(later, Dropped(PaymentFate.Dropped)));
        Assert.NotNull(LedgerReplayRules.ApplyEntry(sent with { State = PaymentState.Dropped }, sent));
    }

    [Fact]
    public void A_logged_settlement_is_taken_once_by_a_row_that_has_its_transaction()
    {
        var sent = Signed("0xa", nonce: 1).WithOnlySentTransaction("0xa");
        var final = sent with { State = PaymentState.Final, Receipt = SamplePayments.Receipt };

        Assert.Equal(PaymentState.Final, LedgerReplayRules.ApplyFinalState(sent, final)?.State);
        Assert.Null(LedgerReplayRules.ApplyFinalState(final, final));
        Assert.Null(LedgerReplayRules.ApplyFinalState(Signed("0xb", nonce: 1), final));
        Assert.Null(LedgerReplayRules.ApplyFinalState(sent with { State = PaymentState.Dropped }, final));
    }

    private static Payment Dropped(PaymentFate fate) => Signed(null, nonce: 1).RecoveredAsDropped(fate, "it has expired");

    private static Payment Signed(string? hash, ulong nonce) =>
        new()
        {
            Account = "hot",
            Id = "WD-1",
            Number = 1,
            Order = default(Hash256),
            Chain = "eip155:1",
            To = "0x1",
            Amount = 1,
            Asset = Ether,
            Coin = Ether,
            Purpose = "a test",
            Caller = VaultSite.Caller,
            Ordered = DateTimeOffset.UnixEpoch,
            Nonce = nonce,
            State = hash is null ? PaymentState.AwaitsSignature : PaymentState.AwaitsNode,
            Versions =
            [
                new()
                {
                    Transaction = default,
                    MaxFee = 1,
                    FeeCeiling = 1,
                    Expires = default,
                    Hash = hash,
                },
            ],
        };
}
