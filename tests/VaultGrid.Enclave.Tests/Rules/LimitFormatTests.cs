using System.Collections.Immutable;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Enclave.Tests;

/// <summary>What the store keeps of limits and waiting requests.</summary>
public sealed class LimitFormatTests
{
    private static readonly DateTimeOffset Now = DateTimeOffset.FromUnixTimeSeconds(1_800_000_000);

    private static LimitBook Book { get; } =
        LimitBook
            .None.With(
                [
                    KeyValuePair.Create(
                        Hash256.Sha256([1]),
                        ImmutableArray.Create(new Spent(7, Now.AddDays(1)), new Spent(UInt256.MaxValue, Now.AddDays(2)))
                    ),
                ],
                Now
            )
            .Value.Forgot(Hash256.Sha256([2]), Now);

    private static WaitingRequests Waiting { get; } = WaitingRequests.None.With(Hash256.Sha256([3]), Now);

    [Fact]
    public void Their_encodings_are_stable()
    {
        Assert.Equal(
            "5661756c74477269642f76312f6c696d69747300000000006b49d200000000014bf5122f344554c53bde2ebb8cd2b7e3d1600ad631c385a5d7cce23c7785459a0000000200000000000000"
                + "00000000000000000000000000000000000000000000000007000000006b4b2380ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff000000006b4c75000000"
                + "0001dbc1b4c900ffe48d575b5da5c638040125f65db0fe3e24494b76ea986457d986000000006b49d200",
            Convert.ToHexStringLower(Book.ToBytes())
        );
        Assert.Equal(
            "5661756c74477269642f76312f77616974696e670000000001084fed08b978af4d7d196a7446a86b58009e636b611db16211b65a9aadff29c5000000006b49d200",
            Convert.ToHexStringLower(Waiting.ToBytes())
        );
    }

    [Fact]
    public void They_read_back_and_nothing_else_does()
    {
        Assert.Equal(Book.ToBytes(), LimitBook.Parse(Book.ToBytes()).Value.ToBytes());
        Assert.Equal(Waiting.ToBytes(), WaitingRequests.Parse(Waiting.ToBytes()).Value.ToBytes());
        Assert.Empty(LimitBook.None.ToBytes());
        Assert.Empty(WaitingRequests.None.ToBytes());
        Assert.Equal(RefusalCode.StoreTampered, LimitBook.Parse(Book.ToBytes().AsSpan()[..^1]).Refusal?.Code);
        Assert.Equal(RefusalCode.StoreTampered, WaitingRequests.Parse(Waiting.ToBytes().AsSpan()[..^1]).Refusal?.Code);
    }

    [Fact]
    public void What_counts_no_more_is_forgotten_and_the_book_has_an_end()
    {
        var later = Now.AddDays(2).AddSeconds(1);
        Assert.Empty(Book.With([], later).Value.Of(Hash256.Sha256([1])));
        Assert.NotNull(Book.With([], Now.AddDays(31)).Value.Since(Hash256.Sha256([2])));
        Assert.True(Book.With([], Now.AddDays(40)).Value.IsEmpty);
        Assert.Equal(later, Book.Forgot(null, later).Since(Hash256.Sha256([2])));
        Assert.Equal(later, Book.Forgot(null, later).Since(Hash256.Sha256([9])));
        Assert.Equal(Now, Book.Forgot(null, Now.AddDays(-1)).Since(Hash256.Sha256([2])));
        var many = Enumerable
            .Range(0, LimitBook.Capacity)
            .Select(i => KeyValuePair.Create(Hash256.Sha256(BitConverter.GetBytes(i)), ImmutableArray.Create(new Spent(1, Now))));
        Assert.Equal(RefusalCode.PolicyRules, Book.With(many, Now).Refusal?.Code);
        Assert.Null(LimitBook.None.With(many, Now).Refusal);
    }

    [Fact]
    public void As_many_requests_wait_as_there_is_room_for_and_for_as_long_as_they_live()
    {
        var waiting = Waiting;
        for (var i = 1; i < WaitingRequests.Capacity; i++)
            waiting = waiting.With(Hash256.Sha256(BitConverter.GetBytes(i)), Now);
        Assert.Equal(Now, waiting.Since(Hash256.Sha256([3])));
        Assert.Null(waiting.With(default, Now).Since(Hash256.Sha256([3])));
        Assert.Null(Waiting.With(default, Now + Request.LongestLife + TimeSpan.FromSeconds(1)).Since(Hash256.Sha256([3])));
        Assert.Null(Waiting.Since(default));
    }

    [Fact]
    public void Tallies_have_a_stable_encoding_and_read_back()
    {
        var kept = new KeptTally(default, Now, Tally.Empty.Add(default, Fading.Of(7, Now)));
        var bytes = TallyBook.None.With([new(default, kept)], Now).Value.Encode();

        var (hash, time) = (new string('0', 64), "000000006b49d200");
        var expected = $"{time} 00000000 00000001 {hash} {hash} {time} 00000001 {hash} 00000001 0000000107 {time} 00000000 00000000";
        Assert.Equal([.. "VaultGrid/v1/tallies\0"u8, .. Convert.FromHexString(string.Concat(expected.Split(' ')))], bytes.ToArray());
        Assert.Equal(bytes, LiveTallies.BookOf(TallyBook.None.Load(StoreLayout.Fresh, bytes.Span, null!).Value).Encode());
        Assert.Equal(RefusalCode.StoreTampered, TallyBook.None.Load(StoreLayout.Fresh, bytes.Span[..^1], null!).Refusal?.Code);
    }

    [Fact]
    public void A_count_with_too_many_steps_is_rounded_up()
    {
        var tally = Enumerable
            .Range(0, 100)
            .Aggregate(Tally.Empty, (all, second) => all.Add(default, Fading.Of(1, Now.AddSeconds(second))));
        var statement = new CountStatement(
            NodeId.Parse("1/1"),
            default,
            [],
            1,
            Now,
            [new(default, 100, TimeSpan.FromDays(1), 1, tally)],
            []
        );

        var read = CountStatement.Parse(statement.ToBytes()).Value.Totals[0].Tally;

        Assert.All(Enumerable.Range(0, 100), second => Assert.True(read.SumAt(Now.AddSeconds(second)) >= (ulong)(100 - second)));
        Assert.NotNull(CountStatement.Parse((statement with { Signers = 0 }).ToBytes()).Refusal);
        Assert.NotNull(CountStatement.Parse((statement with { Totals = [statement.Totals[0] with { Parts = 0 }] }).ToBytes()).Refusal);
    }
}
