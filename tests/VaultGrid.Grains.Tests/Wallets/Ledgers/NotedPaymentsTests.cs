using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>What another database's firm note makes of a payment.</summary>
public sealed class NotedPaymentsTests
{
    private static readonly AssetUnit Ether = new("ETH", 18, null);

    [Fact]
    public void A_signature_with_another_nonce_is_discarded_and_one_with_the_same_is_kept_as_a_version()
    {
        var noted = Signed("0xa", nonce: 1).AsSent("0xa");

        Assert.Same(noted, NotedPayments.After(Signed("0xb", nonce: 2), noted));
        Assert.False(noted.Says(Signed("0xb", nonce: 2)));
        Assert.Equal(["0xb", "0xa"], NotedPayments.After(Signed("0xb", nonce: 1), noted)!.Versions.Select(version => version.Hash));
        Assert.Null(NotedPayments.After(Signed("0xa", nonce: 1), noted));
    }

    [Fact]
    public void A_firm_drop_ends_a_signed_order_and_a_firm_transaction_overrules_a_drop()
    {
        var signed = Signed("0xa", nonce: 1);
        var dropped = Signed(null, nonce: 1).RecoveredAsDropped(PaymentFate.Dropped, "it has expired");

        Assert.Equal(PaymentState.Dropped, NotedPayments.After(signed, dropped)?.State);
        Assert.Equal(PaymentState.Sent, NotedPayments.After(dropped, signed.AsSent("0xa"))?.State);
        Assert.True(dropped.Contests(signed.AsSent("0xa")));
        Assert.True(signed.Contests(dropped));
    }

    [Fact]
    public void A_freed_order_that_is_met_again_leaves_the_next_order_of_its_id_alone()
    {
        var freed = Signed(null, nonce: 1).RecoveredAsDropped(PaymentFate.Freed, "it was cancelled");

        Assert.Same(freed, NotedPayments.After(Signed(null, nonce: 1), freed));
        Assert.Null(NotedPayments.After(Signed("0xa", nonce: 1) with { Number = 2, Ordered = freed.Ordered.AddHours(-1) }, freed));
    }

    [Fact]
    public void The_row_knows_a_signature_as_unnoted_until_a_note_has_it_unless_a_caller_brought_it()
    {
        var brought = Signed("0xa", nonce: 1);
        var signed = brought with { Versions = [brought.Versions[0] with { RequestId = default(RequestId) }] };

        Assert.True(After(signed).LacksSignatureOf(signed));
        Assert.False(After(signed).WithSignaturesNoted([signed]).LacksSignatureOf(signed));
        Assert.False(After(brought).LacksSignatureOf(brought));

        static LedgerState After(Payment next) =>
            new LedgerState { IsSeeded = true }.After(
                new(null!, [next]),
                new Dictionary<string, Payment> { [next.Id] = Signed(null, nonce: 1) }
            );
    }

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
