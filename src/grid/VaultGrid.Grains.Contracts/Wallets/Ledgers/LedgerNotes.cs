namespace VaultGrid.Grains;

/// <summary>The first note of a term.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.note.term.v1")]
public sealed record TermNote : WalletNote
{
    /// <summary>The note before it. Whatever else followed that one is void.</summary>
    [Id(0)]
    public required NotePlace Follows { get; init; }

    /// <summary>A note of this term is firm with a majority of each. Two announce a hand-over.</summary>
    [Id(1)]
    public required ImmutableArray<Roster> Rosters { get; init; }

    /// <summary>All that opens the account again.</summary>
    [Id(2)]
    public required WalletAccount Origin { get; init; }

    /// <summary>True where no earlier roster has agreed: in a ledger's first term, and where lacks were accepted.</summary>
    [Id(3)]
    public bool IsFounding { get; init; }
}

/// <summary>A signed transaction is about to be sent, or a drop to be told.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.note.payout.v1")]
public sealed record PayoutNote : WalletNote
{
    /// <summary>The payment with that transaction's bytes, or all payouts that share it.</summary>
    [Id(0)]
    public required ImmutableArray<Payment> Payments { get; init; }

    /// <summary>Their batch, without its request.</summary>
    [Id(1)]
    public PayoutBatch? Batch { get; init; }
}

/// <summary>The notes before it have all that the account did before it had a ledger.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.note.seeded.v1")]
public sealed record SeededNote : WalletNote
{
    /// <summary>True where a node's journal of 0.4.0 may have more. Another such note follows that.</summary>
    [Id(0)]
    public bool AwaitsLines { get; init; }
}

/// <summary>Payments have ended in final blocks, or have lost those. Nothing waits for this note.</summary>
/// <remarks>Without payments it is a checkpoint (<see cref="LedgerState.AnnouncedCheckpoint"/>), which older silos pass over.</remarks>
[GenerateSerializer, Immutable, Alias("vg.wallet.note.ends.v1")]
public sealed record EndsNote : WalletNote
{
    /// <summary>Without their bytes.</summary>
    [Id(0)]
    public required ImmutableArray<Payment> Payments { get; init; }
}
