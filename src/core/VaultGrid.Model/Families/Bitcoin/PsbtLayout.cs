using System.Collections.Immutable;
using VaultGrid.Crypto.Bitcoin;

namespace VaultGrid.Model.Effects;

/// <summary>A Bitcoin transaction as an account read it, kept so that a replacement can be compared with it.</summary>
/// <param name="Transaction">The unsigned transaction.</param>
/// <param name="Spent">The output that each input spends.</param>
/// <param name="Signed">The inputs that the account signs.</param>
/// <param name="ChangeIndexes">For each output, its index among the account's change addresses; null where it is no change.</param>
internal sealed record PsbtLayout(
    BitcoinTransaction Transaction,
    IReadOnlyDictionary<Outpoint, TransactionOutput> Spent,
    IReadOnlySet<Outpoint> Signed,
    ImmutableArray<uint?> ChangeIndexes
);
