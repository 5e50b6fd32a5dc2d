using VaultGrid.Model.Effects;

namespace VaultGrid.Model;

/// <summary>The payment that a client expects of a transaction, for <see cref="ChainFamily.Pays"/>.</summary>
/// <param name="Chain">The paying account's chain.</param>
/// <param name="To">The payee's address, as people type it.</param>
/// <param name="Amount">In whole units, such as <c>1.5</c>.</param>
public sealed record ExpectedPayment(string Chain, string To, string Amount)
{
    /// <summary>The known tokens, of any chain, that the order's asset may mean; null for the chain's coin.</summary>
    public IReadOnlyList<Token>? Tokens { get; init; }

    /// <summary>True where the payee is the paying account. If that has many addresses, any of them will do.</summary>
    public bool IsToItself { get; init; }

    /// <summary>The data of a call that pays in the coin; null where any will do.</summary>
    public ReadOnlyMemory<byte>? Data { get; init; }
}
