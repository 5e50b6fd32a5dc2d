using VaultGrid.Grains.Wallets;
using VaultGrid.Silo.Engine.State;
using VaultGrid.Silo.Hosting;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Ledgers are never rewritten, so these bytes and this name must stay. Under another name a ledger would seem empty.</summary>
public sealed class StoredNotesTests
{
    private const string Term = """
        AwAAAAAAAAAHAAAAAAAAAAJFj80KgzAQhN9l6HGRrP/dW59DLHhIbSFqqaktSN69mGh6mf3YCTObFUsPYcJsO6shK04QLH3y6YzRNhknqxOrX0OyMAhqe6EgBYEh7Pxo
        /Crougn7dRrcs2tdS0h3D/fJwhvQjycXhWy5KQTqewEhg2AAIYc0LaGAjG9jCOUB1QE1RBHOXlmFwYfJaaQsUh4pxnIZergKAXU0QnCmYu+f9hbnr711ZtaE6/E3534=
        """;

    private const string Payout = """
        AwAAAAAAAAAHAAAAAAAAAAONUsFKw0AQ/RV5eNyms7tJbAd6UBS8CgUPVSHYtRZDW8wmKiX/LrNJtrUXuyzJ7My8lzdvs0ezAmuFyhfegfe4BKNZJV9FWTqfbLbeJbvi
        Z1v7pNFQIPBiL0+8bz0UNBiPtyMpmUBkhUTq1+evGVqFFGwUMvCmLkuFHAy33uksYyG/AoO+JZoMHdP4pYdZYNA0ZO7m9502PQm6BCAN+r8GA0Zx4V0VZrPgxbOCTvt3
        FibUefSg43grysoFmr967GkilSGI9CjsORGHnVC3nmoicxNSOHGic6A7T7rzNDhSiAQaSnpQ04rciNACaYq69KvP9ZLH49dy7TZ+vHTVh+CFSk+v6CxdRiY6ewpz5E/v
        s4LpjTW9sZbApGAPvTb2WjtEaRwzzWJjTodQR8ciOreHcnoIj/B5f/li2IB6Gf7vtv0F
        """;

    private const string Address = """
        AwAAAAAAAAAHAAAAAAAAAAQVyUEKgDAMAMG/LB5DsSIIeYxQNFShKNhQD+LfxbnOQ8toFKonN/ShQ2k53KkU83CcbiGt62W1hhYRepRU9sUQIhonYUDHXpj/2k7nfT8=
        """;

    private static readonly GridStateSerializer Serializer = new(GrainAssemblies.All);

    [Fact]
    public void Notes_of_the_first_ledgers_are_found_and_read()
    {
        var term = Read<TermNote>(Term, number: 2);
        var payment = Assert.Single(Read<PayoutNote>(Payout, number: 3).Payments);
        var address = Read<AddressNote>(Address, number: 4);

        Assert.Equal("hot.112d2374203096ec", term.Origin.LedgerName());
        Assert.Equal(new NotePlace(5, 1), term.Follows);
        Assert.Equal(new RosterSeat(new(VaultSite.Cluster, 2), 9), Assert.Single(Assert.Single(term.Rosters).Seats));
        Assert.Equal(("WD-1", PaymentState.Sent, "0xa"), (payment.Id, payment.State, payment.LastSigned()?.Hash));
        Assert.Equal(("hot", "alice", 17U, 40UL), (address.Account, address.Reference, address.Index, address.FirstBlock));
    }

    private static T Read<T>(string stored, long number)
    {
        var record = LedgerRecord.Parse(Convert.FromBase64String(stored))!;
        Assert.Equal((LedgerRecordKind.Entry, new NotePlace(7, number)), (record.Kind, record.Place));
        return Assert.IsType<T>(record.ToEntry(Serializer));
    }
}
