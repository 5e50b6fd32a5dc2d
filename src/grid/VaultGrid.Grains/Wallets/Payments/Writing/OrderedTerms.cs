using System.Text;

namespace VaultGrid.Grains.Wallets;

/// <summary>An order as it is compared with external transactions. An order for the whole balance matches any amount.</summary>
internal sealed record OrderedTerms(string Id, PaidTerms Terms, bool TakesAll = false)
{
    /// <summary>The <see cref="Payment.Order"/> of an adopted payment whose order the wallet never had.</summary>
    public static Hash256 HashOf(PaidTerms terms) =>
        Hash256.Of("adopted-order", Encoding.UTF8.GetBytes($"{terms.To}\n{terms.Contract}\n{terms.Amount}\n{terms.Call}"));

    public bool IsPaidBy(Stranger external) => external.Terms == (TakesAll ? Terms with { Amount = external.Terms.Amount } : Terms);

    public bool WasAdoptedAs(Payment payment) => payment.Order == HashOf(TakesAll ? Terms with { Amount = payment.Amount } : Terms);
}
