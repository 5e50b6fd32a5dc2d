using System.Text.Json.Serialization;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains;

/// <summary>A payment, as it is stored and told. Amounts are in smallest units.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.payment.v1")]
public sealed record Payment
{
    /// <summary>The account that pays.</summary>
    [Id(0)]
    public required string Account { get; init; }

    /// <summary>The caller's name for it.</summary>
    [Id(1)]
    public required string Id { get; init; }

    /// <summary>Its place among the account's payments, from 1.</summary>
    [Id(2)]
    public required long Number { get; init; }

    /// <summary>The hash of its order, by which a repetition is known; null where the wallet fills a gap between nonces.</summary>
    [Id(3)]
    public required Hash256? Order { get; init; }

    /// <summary>Where it stands.</summary>
    [Id(4)]
    public PaymentState State { get; init; }

    /// <summary>What it waits for, or why it ended unpaid.</summary>
    [Id(5)]
    public string? Detail
    {
        get;
        init
        {
            if (value != field)
                Reason = null;
            field = value;
        }
    }

    /// <summary>The reason of the <see cref="Detail"/>. Another sentence clears it, so set it after the sentence.</summary>
    [Id(68), Droppable]
    public RefusalReason? Reason { get; init; }

    /// <summary>The chain.</summary>
    [Id(6)]
    public required string Chain { get; init; }

    /// <summary>Who is paid.</summary>
    [Id(7)]
    public required string To { get; init; }

    /// <summary>Its name in the address book.</summary>
    [Id(8)]
    public string? Payee { get; init; }

    /// <summary>Those of its beneficiaries whom the key's policy listed at its order. It is stopped when one of them is removed.</summary>
    [Id(71), Droppable, JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ListedPayees? ListedPayees { get; init; }

    /// <summary>How much.</summary>
    [Id(9)]
    public required UInt256 Amount { get; init; }

    /// <summary>Of what.</summary>
    [Id(10)]
    public required AssetUnit Asset { get; init; }

    /// <summary>What fees are in.</summary>
    [Id(11)]
    public required AssetUnit Coin { get; init; }

    /// <summary>What it is for.</summary>
    [Id(12)]
    public required string Purpose { get; init; }

    /// <summary>What its first transaction does, in words.</summary>
    [Id(13)]
    public ImmutableArray<string> Effects { get; init; } = [];

    /// <summary>What deserves a second look.</summary>
    [Id(14)]
    public ImmutableArray<string> Warnings { get; init; } = [];

    /// <summary>Its nonce on an EVM chain, unless it <see cref="GivesWay"/>.</summary>
    [Id(15)]
    public ulong? Nonce { get; init; }

    /// <summary>True while it waits without a nonce: for approvals, with keepers in its request, or for an own call's screening.</summary>
    [Id(65)]
    public bool GivesWay { get; init; }

    /// <summary>Where it gives way, when the delay of its permit is over. It takes no nonce before.</summary>
    [Id(66)]
    public DateTimeOffset? DelayEnds { get; init; }

    /// <summary>How many nonces after its own it uses up too: one for each of the account's own authorisations (EIP-7702).</summary>
    [Id(30)]
    public int FurtherNonces { get; init; }

    /// <summary>True where the wallet speeds it up by itself, below its ceiling.</summary>
    [Id(31)]
    public bool RaisesFees { get; init; }

    /// <summary>True where its first request or its caller's call lets lower nonces be filled.</summary>
    [Id(60)]
    public bool NamesGaps { get; init; }

    /// <summary>True where its caller is to sign it at once by an own call. If it doesn't, the payment gives way to later ones.</summary>
    [Id(64)]
    public bool IsPrompt { get; init; }

    /// <summary>The gaps that its caller's call may name.</summary>
    [Id(62)]
    public OfferedGaps? OfferedGaps { get; init; }

    /// <summary>What it waited for at the last look, where it is signed and an earlier nonce is not.</summary>
    [Id(61)]
    public Blockage? BlockedBy { get; init; }

    /// <summary>The sweep whose top-up or transfer it is. Such a payment is nobody's deposit.</summary>
    [Id(32)]
    public string? Sweep { get; init; }

    /// <summary>The payee's path, where a sweep pays an address of the same key.</summary>
    [Id(33)]
    public string? PayeePath { get; init; }

    /// <summary>Its first transaction and those that replace it. Only the last may lack its signature.</summary>
    [Id(16)]
    public required ImmutableArray<PaymentVersion> Versions { get; init; }

    /// <summary>Which of them is in a block.</summary>
    [Id(17)]
    public PaymentReceipt? Receipt { get; init; }

    /// <summary>Who ordered it.</summary>
    [Id(18)]
    public required string Caller { get; init; }

    /// <summary>When it was ordered.</summary>
    [Id(19)]
    public required DateTimeOffset Ordered { get; init; }

    /// <summary>When it last changed.</summary>
    [Id(20)]
    public DateTimeOffset Changed { get; init; }

    /// <summary>True where it was dropped unsigned, and the next order under its id takes its place.</summary>
    [Id(21)]
    public bool FreesId { get; init; }

    /// <summary>True where it was dropped because an administrator rejected its request.</summary>
    [Id(45)]
    public bool IsRejected { get; init; }

    /// <summary>Who has stopped it. The wallet then sends nothing of it but a cancellation.</summary>
    [Id(70), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? StoppedBy { get; init; }

    /// <summary>True where it was dropped although it may have been paid.</summary>
    [Id(63)]
    public bool IsAbandoned { get; init; }

    /// <summary>What held it up at the last look: its chain, its nodes or its key.</summary>
    [Id(22)]
    public string? Hindrance
    {
        get;
        init
        {
            if (value != field)
                HindranceReason = null;
            field = value;
        }
    }

    /// <summary>The reason of the <see cref="Hindrance"/>. Another sentence clears it, so set it after the sentence.</summary>
    [Id(69), Droppable]
    public RefusalReason? HindranceReason { get; init; }

    /// <summary>What its transaction moved beside the ordered amount; where that amount was not paid, all that it moved.</summary>
    [Id(23)]
    public ImmutableArray<AssetMove> Moves { get; init; } = [];

    /// <summary>Its earlier ends, whose final blocks the chain has lost. Oldest first.</summary>
    [Id(24)]
    public ImmutableArray<LostEnd> LostEnds { get; init; } = [];

    /// <summary>The batch that it is a payout of.</summary>
    [Id(40)]
    public BatchPlace? Batch { get; init; }

    /// <summary>The screening of its first transaction, as it was last read, without the verdicts' bytes.</summary>
    [Id(67), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Screening? Screening { get; init; }

    /// <summary>The same payment, with the sentence and the reason of the refusal that makes it wait.</summary>
    public Payment WaitingFor(Refusal refusal) => this with { Detail = refusal.Detail, Reason = refusal.WaitReason() };

    /// <summary>The one reason that callers are shown for a waiting payment; null once it has ended, or if only a sentence tells.</summary>
    public RefusalReason? WaitReason()
    {
        if (HasEnded())
            return null;
        if (State == PaymentState.Unknown)
            return ReasonKind.PossiblyPaid;
        if (Detail is null && Hindrance is null)
            return ReasonKind.InProgress;

        // A passing hindrance must not hide that a person has to act, or that the caller has a replacement to sign.
        var reason = Reason ?? ErrorMessageParser.ParseWaitReason(Detail);
        if (
            reason is { Remedy: Remedies.Person or Remedies.Nothing }
            || (reason?.Kind == ReasonKind.CallerSignature && Versions.Length > 1)
        )
            return reason;
        return HindranceReason ?? ErrorMessageParser.ParseWaitReason(Hindrance) ?? reason;
    }

    /// <summary>True where its caller is to sign it, and must wait for screening first.</summary>
    public bool KeepsCallerWaiting() => Versions is [{ RequestId: null, Hash: null }] && (GivesWay || Screening?.Holds() is true);

    /// <summary>True where it changes no more, unless the chain loses a final block.</summary>
    public bool HasEnded() => State is PaymentState.Final or PaymentState.Reverted or PaymentState.Cancelled or PaymentState.Dropped;

    /// <summary>The transaction that waits for its signature.</summary>
    public PaymentVersion? Pending() => !HasEnded() && Versions[^1] is { Hash: null } last ? last : null;

    /// <summary>The newest transaction that is signed.</summary>
    public PaymentVersion? LastSigned() => Versions.LastOrDefault(version => version.Hash is not null);

    /// <summary>True for a replacement that an own call of this payment covers.</summary>
    public bool IsUnderOwnCall(PaymentVersion version) =>
        version is { ApprovedIn: { } call } && Versions.Any(signed => signed.CoveringCall == call);

    /// <summary>The same without transactions' and requests' bytes: for listings, and once it is dropped.</summary>
    public Payment WithoutBytes() =>
        this with
        {
            Versions = [.. Versions.Select(version => version with { Transaction = default, Raw = default, Request = default })],
        };
}

/// <summary>One transaction of a payment.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.version.v1")]
public sealed record PaymentVersion
{
    /// <summary>The unsigned transaction, or the PSBT.</summary>
    [Id(0)]
    public required ReadOnlyMemory<byte> Transaction { get; init; }

    /// <summary>True where it pays nobody.</summary>
    [Id(1)]
    public bool Cancels { get; init; }

    /// <summary>The most that the chain takes for it.</summary>
    [Id(2)]
    public required UInt256 MaxFee { get; init; }

    /// <summary>The most that the chain may take for what replaces it.</summary>
    [Id(3)]
    public required UInt256 FeeCeiling { get; init; }

    /// <summary>Until when it may be signed.</summary>
    [Id(4)]
    public required DateTimeOffset Expires { get; init; }

    /// <summary>The request that has it signed; null where the caller brings the signature.</summary>
    [Id(5)]
    public RequestId? RequestId { get; init; }

    /// <summary>That request's bytes, which are stored here before they are filed; or the caller's call, if it names gaps.</summary>
    [Id(6)]
    public ReadOnlyMemory<byte> Request { get; init; }

    /// <summary>The earlier request whose approvals count for it.</summary>
    [Id(7)]
    public RequestId? ApprovedIn { get; init; }

    /// <summary>The signed transaction, which is stored here before it is sent.</summary>
    [Id(8)]
    public ReadOnlyMemory<byte> Raw { get; init; }

    /// <summary>Its hash as explorers write it; null before it is signed.</summary>
    [Id(9)]
    public string? Hash { get; init; }

    /// <summary>The number of the policy that its own request is written under.</summary>
    [Id(10)]
    public ulong? Policy { get; init; }

    /// <summary>True where enclaves were asked to sign it, and their answer did not arrive.</summary>
    [Id(11)]
    public bool MayBeSigned { get; init; }

    /// <summary>The id under which the own call that signed it is filed, if that call covers replacements.</summary>
    [Id(12), Droppable]
    public RequestId? CoveringCall { get; init; }

    /// <summary>The identities of the administrators whose approvals had it signed.</summary>
    [Id(13), Droppable]
    public ImmutableArray<string>? Approvers { get; init; }
}

/// <summary>The beneficiaries of a payment that a policy lists.</summary>
/// <param name="Policy">That policy's number. Only a later one can have removed them.</param>
/// <param name="Addresses">The addresses.</param>
[GenerateSerializer, Immutable, Alias("vg.wallet.listed-payees.v1")]
public sealed record ListedPayees([property: Id(0)] ulong Policy, [property: Id(1)] ImmutableArray<string> Addresses);

/// <summary>An amount that left the account or came to it.</summary>
/// <param name="Asset">The asset. A token that nobody has named has its contract for a symbol, and no decimals.</param>
/// <param name="Party">Who got it, or whom it came from.</param>
/// <param name="Amount">How much.</param>
/// <param name="IsIncoming">True where the account got it.</param>
[GenerateSerializer, Immutable, Alias("vg.wallet.move.v1")]
public sealed record AssetMove(
    [property: Id(0)] AssetUnit Asset,
    [property: Id(1)] string Party,
    [property: Id(2)] UInt256 Amount,
    [property: Id(3)] bool IsIncoming
);

/// <summary>How a payment had ended in a final block that the chain has lost. Statements keep it, and reverse it.</summary>
/// <param name="State">The state that it had.</param>
/// <param name="Receipt">Its receipt in that block.</param>
/// <param name="Moves">Its moves in that block.</param>
/// <param name="Ended">When it had ended.</param>
/// <param name="Lost">When the wallet noticed the loss.</param>
[GenerateSerializer, Immutable, Alias("vg.wallet.lost.v1")]
public sealed record LostEnd(
    [property: Id(0)] PaymentState State,
    [property: Id(1)] PaymentReceipt Receipt,
    [property: Id(2)] ImmutableArray<AssetMove> Moves,
    [property: Id(3)] DateTimeOffset Ended,
    [property: Id(4)] DateTimeOffset Lost
);

/// <summary>A transaction in a block.</summary>
/// <param name="Hash">The transaction.</param>
/// <param name="BlockNumber">The block's height.</param>
/// <param name="BlockHash">The block's hash.</param>
/// <param name="Fee">What the chain took.</param>
[GenerateSerializer, Immutable, Alias("vg.wallet.receipt.v1")]
public sealed record PaymentReceipt(
    [property: Id(0)] string Hash,
    [property: Id(1)] ulong BlockNumber,
    [property: Id(2)] string BlockHash,
    [property: Id(3)] UInt256 Fee
);

/// <summary>A chain's coin, or a token.</summary>
/// <param name="Symbol">The name of a whole unit.</param>
/// <param name="Decimals">A whole unit is 10 to the power of this many smallest ones.</param>
/// <param name="Contract">The token's contract.</param>
[GenerateSerializer, Immutable, Alias("vg.wallet.asset.v1")]
public sealed record AssetUnit([property: Id(0)] string Symbol, [property: Id(1)] int Decimals, [property: Id(2)] string? Contract);
