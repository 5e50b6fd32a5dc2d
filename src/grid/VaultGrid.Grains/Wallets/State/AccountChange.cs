using VaultGrid.Grains.Events;

namespace VaultGrid.Grains.Wallets;

/// <summary>One commit of an account.</summary>
/// <param name="Account">The account as it is to be, with the version that is stored now.</param>
/// <param name="Payments">The payments that change.</param>
public sealed record AccountChange(WalletAccount Account, IReadOnlyList<Payment> Payments)
{
    /// <summary>The batch that new payments are the payouts of. It takes the place of one with its id.</summary>
    public PayoutBatch? Batch { get; init; }

    /// <summary>What the feed tells of it.</summary>
    public IReadOnlyList<NewEvent> Events { get; init; } = [];

    /// <summary>Notes of its ledger. Those that are stored already are passed over.</summary>
    public IReadOnlyList<StoredNote> Notes { get; init; } = [];

    /// <summary>The ids of the payments that come from firm notes. All their transactions are recorded as the account's.</summary>
    public IReadOnlySet<string> Noted { get; init; } = ImmutableHashSet<string>.Empty;

    /// <summary>The account's new place, where its key has moved.</summary>
    public string? Place { get; init; }
}

/// <summary>A note in the form that its holders have.</summary>
public sealed record StoredNote(string Ledger, NotePlace Place, ReadOnlyMemory<byte> Bytes);
