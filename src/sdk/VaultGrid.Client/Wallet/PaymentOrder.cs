namespace VaultGrid.Client;

/// <summary>What is to be paid. Amounts are decimal texts in whole units, such as <c>1.5</c>; none is rounded.</summary>
public sealed record PaymentOrder
{
    /// <summary>The <see cref="Amount"/> of a sweep: all that is available.</summary>
    public const string All = "all";

    /// <summary>
    /// Your name for it, such as <c>WD-1001</c> or a ULID: up to 64 letters, digits, hyphens and underscores. An account pays each id once,
    /// and refuses one that differs from an earlier id only in case.
    /// </summary>
    public required string Id { get; init; }

    /// <summary>Who is paid: a whole address, or a name of the address book.</summary>
    public required string To { get; init; }

    /// <summary>How much, or <c>all</c>.</summary>
    public required string Amount { get; init; }

    /// <summary>A token's symbol or contract; left out for the chain's coin.</summary>
    public string? Asset { get; init; }

    /// <summary>Call data for the contract at <see cref="To"/>, at most 16 KiB; the amount is then of the coin and may be 0.</summary>
    public ReadOnlyMemory<byte>? Data { get; init; }

    /// <summary>What it is for: approvers and the statement show it. At most 200 characters.</summary>
    public string? Purpose { get; init; }

    /// <summary>
    /// The most that the chain may take, speeding up included, in its coin. Left out, it is four times the first fee, within the chain's
    /// setting.
    /// </summary>
    public string? FeeCeiling { get; init; }

    /// <summary>
    /// True has the wallet speed it up by itself while it offers too little, below the ceiling and with room to cancel. A replacement
    /// that neither approvals nor an own call cover waits for its caller's signature.
    /// </summary>
    public bool? RaiseFees { get; init; }

    /// <summary>
    /// True lets its approvals, or an <see cref="OwnCallPayer"/>'s call, also fill the nonces of earlier EVM payments that end unsigned.
    /// Left out, it is true for an <see cref="OwnCallPayer"/>, and else false: approvers' tools of version 0.2.0 refuse such a request.
    /// </summary>
    public bool? FillGaps { get; init; }

    /// <summary>
    /// True lets own calls go first while an EVM payment waits for approvals: it gets its nonce once it has them. Left out, it is true for
    /// an <see cref="OrderVerifier"/>, and else false: approvers' tools and enclaves of version 0.3.0 refuse such a request.
    /// </summary>
    public bool? GivesWay { get; init; }

    /// <summary>When it is dropped unless it has been signed. Left out, that is a day after the longest delay of the key's rules.</summary>
    public DateTimeOffset? Expires { get; init; }

    /// <summary>
    /// True files no request: the caller brings the signature, made by a call of its own under a rule. So it always is with a user's own
    /// key.
    /// </summary>
    public bool? CallerSigns { get; init; }

    /// <summary>True pays an address that the address book lacks, where the key's rules allow that.</summary>
    public bool? Unlisted { get; init; }

    /// <summary>
    /// An unsigned EVM transaction of at most 64 KiB that the caller built and signs. The wallet changes only its nonce. The order's payee
    /// and amount must be its recipient and value; the payee of a deployment is the account itself.
    /// </summary>
    public ReadOnlyMemory<byte>? Transaction { get; init; }

    /// <summary>The nonce that such a transaction must get. Left out, it gets the first that is free.</summary>
    public long? Nonce { get; init; }
}

/// <summary>How a payment is sped up or cancelled.</summary>
public sealed record ReplacementOrder
{
    /// <summary>
    /// A new ceiling, in the chain's coin, which has to be approved anew. Left out, the payment's ceiling and approvals count.
    /// </summary>
    public string? FeeCeiling { get; init; }

    /// <summary>
    /// The hash of the transaction to replace. Where that has been replaced already nothing happens, so that a repeated call raises the fee
    /// once.
    /// </summary>
    public string? Replaces { get; init; }

    /// <summary>In cancelling: only a payment that is not signed is dropped, and its id may be ordered again.</summary>
    public bool? FreeId { get; init; }

    /// <summary>In cancelling: a payment whose state is <c>unknown</c> is followed no more, whether it was paid or not.</summary>
    public bool? GiveUp { get; init; }

    /// <summary>
    /// For a payment that an own call has signed: files a request that the key's administrators approve, instead of waiting for another
    /// own call.
    /// </summary>
    public bool? ByQuorum { get; init; }

    /// <summary>
    /// In cancelling a payment, with no other member: the wallet never sends it again, and orders cancellations until one is signed. In
    /// Bitcoin that stops its whole batch. The key's administrators may ask for this.
    /// </summary>
    public bool? Stop { get; init; }
}

/// <summary>A signature that the caller brings.</summary>
/// <param name="Transaction">The signed Ethereum transaction as nodes take it; in Bitcoin the signed PSBT or the whole transaction.</param>
public sealed record SignedPayment(ReadOnlyMemory<byte> Transaction)
{
    /// <summary>The own call that had it signed, if that covers replacements or <see cref="PaymentStatus.Gaps"/>.</summary>
    public ReadOnlyMemory<byte>? Call { get; init; }

    /// <summary>
    /// True where <see cref="Transaction"/> is an unsigned speed-up or cancellation that the caller won't sign. The wallet discards it.
    /// </summary>
    public bool? Declined { get; init; }
}
