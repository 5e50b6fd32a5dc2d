using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Model;

// What clients ask of a family, to check a wallet's accounts and payments. Enclaves call none of it.
public abstract partial class ChainFamily
{
    /// <summary>The algorithm that signs its payments.</summary>
    public SigningAlgorithm TransactionAlgorithm => TransactionForm.Algorithm;

    /// <summary>True where an account has an extended public key; false where it is one address.</summary>
    public bool HasExtendedAccounts => TransactionForm.HasAccount;

    /// <summary>
    /// True where an account's own transactions spend from its deposit addresses, so that a sweep stays in the account. False where each
    /// deposit address pays for itself.
    /// </summary>
    public abstract bool SweepsWithinAccount { get; }

    private DocumentForm TransactionForm => Forms.Single(form => form.HasFee);

    /// <summary>True where two addresses differ at most in what the family ignores, such as the case of hex digits.</summary>
    public bool IsSameAddress(string one, string other) => KeyOf(one) == KeyOf(other);

    /// <summary>An address as people type it, as enclaves read it on a chain; null where it can't be paid there.</summary>
    public string? PayeeOn(string chain, string? text) =>
        ReadAddress(text).Is(out var address, out _) && IsAddressOn(address, chain) ? MatchKeyOf(address) : null;

    /// <summary>What an address as people type it has in common with its spellings on all of the family's chains; null for none.</summary>
    public abstract string? PlaceOf(string? text);

    /// <summary>The addresses that a wallet account may have as its first; empty where the chain or the path has none.</summary>
    /// <param name="chain">The account's chain.</param>
    /// <param name="path">The account's path.</param>
    /// <param name="key">The key at that path.</param>
    /// <param name="mayBeImported">True for a key of the grid, which may be an imported account whose path tells nothing.</param>
    public abstract IEnumerable<string> FirstAddressesOf(string chain, DerivationPath path, ExtendedPublicKey key, bool mayBeImported);

    /// <summary>A key's address on a chain, of the same type as an account's first address; null where that tells no type.</summary>
    public abstract string? AddressLike(string first, string chain, PublicKey key);

    /// <summary>Names what a transaction has that the wallet never builds and rules don't count; null where it has nothing such.</summary>
    /// <param name="transaction">An unsigned transaction that <see cref="SigningReader"/> has read.</param>
    public abstract string? SurplusOf(ReadOnlySpan<byte> transaction);

    /// <summary>True where a transaction makes the expected payment and no other.</summary>
    /// <param name="expected">The payment.</param>
    /// <param name="transaction">The unsigned transaction.</param>
    /// <param name="reading">What <see cref="SigningReader"/> read of it.</param>
    public abstract bool Pays(ExpectedPayment expected, ReadOnlySpan<byte> transaction, SigningReading reading);

    /// <summary>As <see cref="Pays"/>, for each of several payments. Most families have one in a transaction.</summary>
    public virtual bool PaysAll(IReadOnlyList<ExpectedPayment> expected, ReadOnlySpan<byte> transaction, SigningReading reading) =>
        expected is [var only] && Pays(only, transaction, reading);

    private protected bool IsAsExpected(ExpectedPayment expected, string? to, UInt256 amount, int decimals) =>
        PlaceOf(to) is { } place
        && place == PlaceOf(expected.To)
        && WrittenAmount.Read(expected.Amount, decimals, "the asset").Is(out var units, out _)
        && amount == units;
}
