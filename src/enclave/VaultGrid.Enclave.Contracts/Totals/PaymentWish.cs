using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>A payment that a holder has verified, and has refused only for lack of room.</summary>
/// <param name="Ticket">SHA-256 of the bytes that asked for it.</param>
/// <param name="Payment">Names it in all its versions and parts.</param>
/// <param name="Charges">What it would add to each total.</param>
public sealed record PaymentWish(Hash256 Ticket, Hash256 Payment, IReadOnlyList<TabCharge> Charges)
{
    internal static void Write(WireWriter writer, PaymentWish wish) =>
        writer.Hash(wish.Ticket).Hash(wish.Payment).List(wish.Charges, TabCharge.Write);

    internal static PaymentWish Read(ref WireReader reader) =>
        new(reader.Hash(), reader.Hash(), reader.List(CountCall.MaxTotals, TabCharge.Read));
}

/// <summary>What a payment adds to one total.</summary>
/// <param name="Total">The total's name.</param>
/// <param name="Tab">The tab that it goes on.</param>
/// <param name="Amount">How much, and for how long.</param>
/// <param name="IsWhole">True where the amount includes whatever the tab has already.</param>
public sealed record TabCharge(Hash256 Total, Hash256 Tab, Fading Amount, bool IsWhole)
{
    /// <summary>The tally with this charge.</summary>
    public Tally AddTo(Tally tally)
    {
        ArgumentNullException.ThrowIfNull(tally);
        return IsWhole ? tally.Assume(Tab, Amount) : tally.Add(Tab, Amount);
    }

    internal static void Write(WireWriter writer, TabCharge charge)
    {
        writer.Hash(charge.Total).Hash(charge.Tab);
        charge.Amount.Write(writer);
        writer.Flag(charge.IsWhole);
    }

    internal static TabCharge Read(ref WireReader reader) => new(reader.Hash(), reader.Hash(), Fading.Read(ref reader), reader.Flag());
}
