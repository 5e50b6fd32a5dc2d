using VaultGrid.Model.Rules;

namespace VaultGrid.Client;

/// <summary>A payment and where it stands. Amounts and fees are decimal texts in whole units.</summary>
public sealed record PaymentStatus
{
    /// <summary>The account that pays.</summary>
    public required string Account { get; init; }

    /// <summary>The order's id.</summary>
    public required string Id { get; init; }

    /// <summary>
    /// Under way it is <c>unsigned</c>, <c>signed</c>, <c>sent</c>, <c>included</c> or <c>unknown</c>, and may go back. It ends as
    /// <c>final</c> (paid), <c>reverted</c>, <c>cancelled</c> or <c>dropped</c>.
    /// </summary>
    public required string State { get; init; }

    /// <summary>What it waits for, or why it ended unpaid, for people.</summary>
    public string? Detail { get; init; }

    /// <summary>Why it waits, for programs; left out once it has ended.</summary>
    public RefusalReason? Reason { get; init; }

    /// <summary>The chain.</summary>
    public required string Chain { get; init; }

    /// <summary>Who is paid: the whole address.</summary>
    public required string To { get; init; }

    /// <summary>Its name in the address book when it was ordered.</summary>
    public string? Payee { get; init; }

    /// <summary>How much.</summary>
    public required string Amount { get; init; }

    /// <summary>The symbol of what is paid; the token's contract where its symbol also means another asset.</summary>
    public required string Asset { get; init; }

    /// <summary>The token's contract; left out for the chain's coin.</summary>
    public string? Contract { get; init; }

    /// <summary>The symbol of the coin that fees are in.</summary>
    public required string Coin { get; init; }

    /// <summary>What the chain took, once it is in a block.</summary>
    public string? Fee { get; init; }

    /// <summary>The most that the chain may take.</summary>
    public required string FeeCeiling { get; init; }

    /// <summary>What it is for, in the caller's words.</summary>
    public required string Purpose { get; init; }

    /// <summary>The id of the sweep whose top-up or transfer it is. In Bitcoin only its fee leaves the account.</summary>
    public string? Sweep { get; init; }

    /// <summary>What its transaction does, in plain words.</summary>
    public required IReadOnlyList<string> Effects { get; init; }

    /// <summary>What deserves a second look.</summary>
    public required IReadOnlyList<string> Warnings { get; init; }

    /// <summary>Its nonce on an EVM chain, which never changes. One that gives way has none until it is approved.</summary>
    public long? Nonce { get; init; }

    /// <summary>What it waits for, where it is signed and an earlier nonce is not.</summary>
    public PaymentBlockage? BlockedBy { get; init; }

    /// <summary>The gaps that an own call for it may name, while it waits for that and its order has asked to fill gaps.</summary>
    public PaymentGaps? Gaps { get; init; }

    /// <summary>True for a transfer of nothing that the wallet ordered itself, to use up a nonce.</summary>
    public bool? FillsGap { get; init; }

    /// <summary>The id of the batch that it is a payout of. In Bitcoin all its payouts have one hash, and the first has the fee.</summary>
    public string? Batch { get; init; }

    /// <summary>The request that administrators approve; left out where the caller signs.</summary>
    public RequestId? RequestId { get; init; }

    /// <summary>
    /// The transaction or PSBT that waits for its signature, if one does; left out in listings, and while a caller waits for screening.
    /// </summary>
    public ReadOnlyMemory<byte>? Unsigned { get; init; }

    /// <summary>The hash of the transaction that is in a block, else of the newest that is signed, as explorers write it.</summary>
    public string? Hash { get; init; }

    /// <summary>The block that it is in.</summary>
    public PaymentBlock? Block { get; init; }

    /// <summary>Its first transaction and those that replace it. At most one of them happens.</summary>
    public required IReadOnlyList<PaymentTransaction> Transactions { get; init; }

    /// <summary>Who ordered it.</summary>
    public required string Caller { get; init; }

    /// <summary>The administrators whose approvals had it signed. Left out for an own call, and for what 0.5.0 or earlier signed.</summary>
    public IReadOnlyList<string>? ApprovedBy { get; init; }

    /// <summary>When it was ordered.</summary>
    public required DateTimeOffset Ordered { get; init; }

    /// <summary>When it last changed.</summary>
    public required DateTimeOffset Changed { get; init; }

    /// <summary>True where it was dropped before anything was signed, and its id may be ordered again.</summary>
    public bool? IdIsFree { get; init; }

    /// <summary>True where it is <c>dropped</c> because an administrator rejected it; <see cref="Detail"/> says who and why.</summary>
    public bool? Rejected { get; init; }

    /// <summary>
    /// Who has stopped it. If it is signed, it is paid all the same where somebody else sends it before its cancellation.
    /// </summary>
    public string? StoppedBy { get; init; }

    /// <summary>Its screening, where the rules ask for one. A payment that was refused is <c>dropped</c>.</summary>
    public ScreeningSummary? Screening { get; init; }

    /// <summary>True where it is <c>dropped</c> although it may have been paid. Don't refund it before a person has looked.</summary>
    public bool? Abandoned { get; init; }

    /// <summary>The tokens that its transaction moved beside <see cref="Amount"/>; where that was not paid, all that it moved.</summary>
    public IReadOnlyList<PaymentMove>? Moves { get; init; }

    /// <summary>Its earlier ends, whose final blocks the chain has lost. Oldest first.</summary>
    public IReadOnlyList<LostPaymentEnd>? LostEnds { get; init; }

    /// <summary>For a preview: the refusal that a short total would give the payment now; null if no total is short.</summary>
    public Refusal? ExpectedRefusal() =>
        LimitAdvice.Restate("the key's rules do not permit this", Reason ?? ErrorMessageParser.ParseExceededLimit(Detail));
}

/// <summary>Tokens that left the account or came to it, by their contract's events.</summary>
/// <param name="Asset">The symbol, or else the contract.</param>
/// <param name="Contract">The contract.</param>
/// <param name="Amount">How much; in smallest units where the account does not know the token.</param>
/// <param name="Party">Who got them, or whom they came from.</param>
/// <param name="Incoming">True where the account got them.</param>
public sealed record PaymentMove(string Asset, string Contract, string Amount, string Party, bool Incoming);

/// <summary>How a payment had ended in a final block that the chain has lost.</summary>
/// <param name="State">The state that it had.</param>
/// <param name="Hash">Its transaction in that block.</param>
/// <param name="Block">The block.</param>
/// <param name="Fee">What the chain had taken.</param>
/// <param name="Ended">When it had ended.</param>
/// <param name="Lost">When the wallet noticed the loss.</param>
/// <param name="Moves">Its moves in that block.</param>
public sealed record LostPaymentEnd(
    string State,
    string Hash,
    PaymentBlock Block,
    string Fee,
    DateTimeOffset Ended,
    DateTimeOffset Lost,
    IReadOnlyList<PaymentMove>? Moves = null
);

/// <summary>A block of a chain.</summary>
/// <param name="Number">Its height.</param>
/// <param name="Hash">Its hash, as explorers write it.</param>
public sealed record PaymentBlock(long Number, string Hash);

/// <summary>One transaction of a payment.</summary>
/// <param name="Cancels">True where it pays nobody.</param>
/// <param name="MaxFee">The most that the chain takes for it.</param>
/// <param name="Hash">Its hash, once it is signed.</param>
public sealed record PaymentTransaction(bool Cancels, string MaxFee, string? Hash = null);
