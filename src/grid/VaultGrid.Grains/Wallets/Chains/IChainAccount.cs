using VaultGrid.Chain;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Wallets;

/// <summary>An account's operations that differ between nonce and UTXO chains. They read the account's state, and store nothing.</summary>
internal interface IChainAccount
{
    /// <summary>True if transactions must be drafted one at a time, because each selects from the coins that earlier ones left.</summary>
    bool DraftsInTurn { get; }

    /// <summary>Advice for a caller who has signed another transaction than it was given; null where there is none.</summary>
    string? SigningHint => null;

    /// <summary>What is held of each asset.</summary>
    Task<Outcome<ImmutableArray<BalanceReport>>> BalancesAsync(IReadOnlyList<Asset> assets, CancellationToken cancellationToken);

    /// <summary>
    /// Queries the nodes for a transfer. The returned function does no I/O, and picks the nonce or coins that are free at its call.
    /// </summary>
    Task<Outcome<Func<Outcome<Draft>>>> DraftAsync(Transfer transfer, CancellationToken cancellationToken);

    /// <summary>Drafts a transaction's replacement with a higher fee.</summary>
    Task<Outcome<Draft>> ReplaceAsync(PaymentVersion last, bool cancels, UInt256 feeCeiling, CancellationToken cancellationToken);

    /// <summary>Why a payment must not be replaced for the sake of others that depend on its transaction; null where none does.</summary>
    string? WhyKept(Payment payment) => null;

    /// <summary>The hashes of the transactions without which nodes don't take a payment's.</summary>
    IEnumerable<string> ParentHashes(Payment payment) => [];

    /// <summary>True where a signed transaction offers less than the nodes ask for the next blocks.</summary>
    Task<bool> IsUnderpricedAsync(PaymentVersion version, CancellationToken cancellationToken);

    /// <summary>How a request names a transaction.</summary>
    SigningSubject SubjectOf(ReadOnlyMemory<byte> transaction);

    /// <summary>True where a payment was ordered with this call data.</summary>
    bool HasCallData(Payment payment, ReadOnlySpan<byte> data);

    /// <summary>What the chain would show of a transfer; of one that takes all, with an amount of 0.</summary>
    PaidTerms TermsOf(Transfer transfer);

    /// <summary>The payee, asset and amount that the chain would show for a stored payment.</summary>
    PaidTerms TermsOf(Payment payment);

    /// <summary>The transaction with its signature; null unless the bytes are that very transaction, signed by this account.</summary>
    PaymentVersion? Verify(PaymentVersion version, ReadOnlySpan<byte> signed);

    /// <summary>
    /// The lowest nonce that has no signed transaction: those above it have to wait. Null where payments don't wait for each other.
    /// </summary>
    ulong? FirstUnsignedNonce();

    /// <summary>True where two payments have the same nonce, or a coin in common.</summary>
    bool ExcludeEachOther(Payment one, Payment other) => one.Nonce is not null && one.Nonce == other.Nonce;

    /// <summary>Hands a signed transaction to the nodes.</summary>
    Task<SendAnswer> SendAsync(PaymentVersion version, CancellationToken cancellationToken);

    /// <summary>Starts reading the chain. The returned function tells a payment's state there, or null if nothing has changed.</summary>
    Task<Outcome<Func<Payment, Task<Sighting?>>>> LookAsync(CancellationToken cancellationToken);
}

/// <summary>What is to be paid; everything where there is no amount.</summary>
internal sealed record Transfer(string To, Asset Asset, UInt256? Amount, ReadOnlyMemory<byte> Data)
{
    /// <summary>Who orders it, for <see cref="AccountState.PaymentsReservingFunds"/>.</summary>
    public string? Caller { get; init; }

    /// <summary>The deposits that a Bitcoin sweep gathers.</summary>
    public ImmutableArray<DepositCoin> Coins { get; init; } = [];

    /// <summary>The refused deposit that it pays out, less a fee in the same asset.</summary>
    public Movement? Returns { get; init; }

    /// <summary>Bitcoin: how much it may take of what the account must keep for frozen deposits whose own coins are spent.</summary>
    public UInt256 Owed { get; init; }

    /// <summary>In Bitcoin, the exact amounts that the same transaction pays besides.</summary>
    public IReadOnlyList<Transfer> Others { get; init; } = [];

    /// <summary>The transaction, if the caller built it.</summary>
    public CallerTransaction? Built { get; init; }
}

/// <summary>A transaction that the caller built, with its call data and any nonce that it demands. Its family adds the rest.</summary>
internal abstract record CallerTransaction(ReadOnlyMemory<byte> Data, ulong? Nonce);

/// <summary>An unsigned transaction, what it pays, and the most that the chain takes for it.</summary>
internal sealed record Draft(ReadOnlyMemory<byte> Transaction, UInt256 MaxFee, UInt256 Amount = default, ulong? Nonce = null)
{
    /// <summary>The least fee of a cancellation that nodes take in its place. A fee ceiling must cover it.</summary>
    public UInt256 CancelFee { get; init; }

    /// <summary>The fee ceiling that leaves the chain's least room for raising it; 0 where the chain names none.</summary>
    public UInt256 RoomyCeiling { get; init; }

    /// <summary>As <see cref="Payment.FurtherNonces"/>.</summary>
    public int FurtherNonces { get; init; }

    /// <summary>The payee, where only the draft tells it: the contract that it creates, or the change address of a sweep.</summary>
    public string? To { get; init; }

    /// <summary>What whoever orders it should know, such as the coins that a sweep leaves.</summary>
    public ImmutableArray<string> Warnings { get; init; } = [];
}

/// <summary>What a chain shows of a payment.</summary>
internal abstract record Sighting
{
    private Sighting() { }

    /// <summary>It is in no block, and may still get into one. The hindrance is what keeps it out, where that is known.</summary>
    public sealed record Nowhere(string? Hindrance = null, RefusalReason? Reason = null) : Sighting;

    /// <summary>The nodes did not answer a question about it.</summary>
    public sealed record Unanswered(Refusal Refusal) : Sighting;

    /// <summary>What it would spend is spent, by no transaction that is known of it.</summary>
    public sealed record Spent : Sighting;

    /// <summary>One of its transactions is in a block; with a failure where it did not pay what was ordered.</summary>
    public sealed record InBlock(PaymentVersion Version, PaymentReceipt Receipt, bool IsFinal, string? Failure = null) : Sighting
    {
        /// <summary>As <see cref="Payment.Moves"/>, with no names for the tokens yet.</summary>
        public ImmutableArray<AssetMove> Moves { get; init; } = [];
    }
}
