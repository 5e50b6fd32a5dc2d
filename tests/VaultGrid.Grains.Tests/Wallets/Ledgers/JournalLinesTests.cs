using VaultGrid.Crypto.Ethereum;
using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>The journal's lines, which stay in audit logs for good.</summary>
public sealed class JournalLinesTests
{
    private const string Payee = "0x8617E340B3D01FA5F11F306F4090FD50E238070D";
    private static readonly Hash256 Order = Hash256.Sha256([1]);

    private static readonly PaymentNote Sent = new()
    {
        Account = "treasury",
        Id = "WD-1",
        Number = 7,
        Fate = PaymentFate.Sent,
        Hash = "0xab",
        Terms = new(Order, Payee, 1500, "0xToken", 3, 21000, Cancels: false, Sweep: null),
        Time = DateTimeOffset.UnixEpoch,
    };

    private static readonly PaymentNote Freed = Sent with
    {
        Fate = PaymentFate.Freed,
        Hash = null,
        Terms = new(null, "bc1q", 0, null, null, 0, Cancels: true, "sweep-1"),
    };

    private static readonly AddressNote Given = new()
    {
        Account = "treasury",
        Reference = "alice",
        Index = 1_048_576,
        FirstBlock = 12,
    };

    [Fact]
    public void Lines_are_frozen_and_read_back()
    {
        JournalLine[] lines =
        [
            new("wallet.sent", "treasury WD-1 7 0xab"),
            new("wallet.terms", $"{Payee} 1500 0xToken 3 21000 pays -", Order),
            new("wallet.freed", "treasury WD-1 7 -"),
            new("wallet.terms", "bc1q 0 - - 0 cancels sweep-1"),
            new("wallet.address", "treasury alice 1048576 12"),
            new("wallet.account", "treasury eip155:1 0xab 1/funds m/44/60/0/0/0"),
        ];
        var opened = new AccountNote
        {
            Account = "treasury",
            Chain = "eip155:1",
            Address = "0xab",
            Origin = "1/funds m/44/60/0/0/0",
        };
        WalletNote[] notes = [Sent, Freed, Given, opened];
        Assert.Equal(lines, notes.SelectMany(JournalLines.Of));
        Assert.Equal(notes, JournalLines.Read(lines.Select(line => EntryOf(line, node: 1))));
    }

    [Fact]
    public void Each_node_has_its_own_pairs_and_a_first_line_counts_alone()
    {
        var (sent, freed) = (JournalLines.Of(Sent).ToList(), JournalLines.Of(Freed).ToList());
        var read = JournalLines.Read([EntryOf(sent[0], 1), EntryOf(freed[0], 2), EntryOf(sent[1], 3), EntryOf(sent[1], 1)]);
        Assert.Equal([Sent, Freed with { Terms = null }], read);
    }

    [Theory]
    [InlineData("wallet.sent", "treasury WD-1 7 -")]
    [InlineData("wallet.dropped", "treasury WD-1 -7 -")]
    [InlineData("wallet.dropped", "Trea/sury WD-1 7 -")]
    [InlineData("wallet.address", "treasury alice 2147483648 12")]
    [InlineData("wallet.later", "treasury")]
    public void What_no_wallet_writes_is_passed_over(string action, string subject) =>
        Assert.Empty(JournalLines.Read([EntryOf(new(action, subject), node: 1)]));

    [Fact]
    public void The_longest_note_fits()
    {
        Assert.True(UInt256.TryParse(new string('9', 24), out var fee));
        var longest = Sent with
        {
            Account = WalletNames.OfDepositAddress(new string('a', 64), int.MaxValue),
            Id = new string('b', 64),
            Number = long.MaxValue,
            Hash = Order.ToString(),
            Terms = new(Order, Payee, UInt256.MaxValue, Payee, long.MaxValue, fee, Cancels: true, $"sweep-{new string('c', 24)}"),
        };
        Assert.All(JournalLines.Of(longest), line => Assert.InRange(line.Subject.Length, 1, AuditEntry.SubjectLimit));
    }

    private static AuditEntry EntryOf(JournalLine line, uint node) =>
        new()
        {
            Node = new NodeId(VaultSite.Cluster, node),
            Number = 1,
            Previous = default,
            Time = DateTimeOffset.UnixEpoch,
            Action = line.Action,
            Subject = line.Subject,
            Request = line.Order,
        };
}
