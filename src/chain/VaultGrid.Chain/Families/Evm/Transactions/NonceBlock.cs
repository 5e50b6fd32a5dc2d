namespace VaultGrid.Chain.Evm;

/// <summary>A block that has used nonces of an account.</summary>
/// <param name="Number">Its height.</param>
/// <param name="FirstNonce">The lowest that it has used.</param>
/// <param name="Transactions">The account's transactions there, up to the nonce that was sought. An authorisation has none.</param>
public sealed record NonceBlock(ulong Number, ulong FirstNonce, IReadOnlyList<MinedTransaction> Transactions);
