using System.Text.Json.Serialization;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains;

/// <summary>
/// A change of a watched address's balance. Its account, transaction, position, address, contract and amount make up its id, so they
/// never change.
/// </summary>
[GenerateSerializer, Immutable, Alias("vg.deposits.movement.v1")]
public sealed record Movement
{
    /// <summary>32 hex digits, unique in the grid.</summary>
    [Id(0)]
    public required string Id { get; init; }

    /// <summary>The account that has the address.</summary>
    [Id(1)]
    public required string Account { get; init; }

    /// <summary>Its chain.</summary>
    [Id(2)]
    public required string Chain { get; init; }

    /// <summary>The <see cref="Sequence"/> with which it was first recorded.</summary>
    [Id(3)]
    public long Number { get; init; }

    /// <summary>The place of its last change among all changes of its chain's movements, in the order of their commits.</summary>
    [Id(4)]
    public long Sequence { get; init; }

    /// <summary>What it means for the books.</summary>
    [Id(5)]
    public required MovementKind Kind { get; init; }

    /// <summary>Where it stands.</summary>
    [Id(6)]
    public MovementState State { get; init; }

    /// <summary>The watched address.</summary>
    [Id(7)]
    public required string Address { get; init; }

    /// <summary>The customer who was given that address; null for one of the account's own.</summary>
    [Id(8)]
    public string? Reference { get; init; }

    /// <summary>The path of the address.</summary>
    [Id(9)]
    public required string Path { get; init; }

    /// <summary>The coin or token.</summary>
    [Id(10)]
    public required AssetUnit Asset { get; init; }

    /// <summary>In smallest units.</summary>
    [Id(11)]
    public required UInt256 Amount { get; init; }

    /// <summary>The sender of what came in, or the payee of what left, where the chain names one.</summary>
    [Id(12)]
    public string? Party { get; init; }

    /// <summary>Its transaction's hash; null for what a block itself pays.</summary>
    [Id(13)]
    public string? Transaction { get; init; }

    /// <summary>Its place in the transaction, such as <c>log 0</c>.</summary>
    [Id(14)]
    public required string Position { get; init; }

    /// <summary>Bitcoin: the index of the output that came in.</summary>
    [Id(15)]
    public uint? Output { get; init; }

    /// <summary>Bitcoin: the outpoint that came in or was spent, as <c>ID:INDEX</c>.</summary>
    [Id(16)]
    public string? Coin { get; init; }

    /// <summary>Bitcoin: the height of the block that spends the coin which came in.</summary>
    [Id(17)]
    public ulong? SpentIn { get; init; }

    /// <summary>Its block; of a lost movement, the last that had it.</summary>
    [Id(18)]
    public required ChainBlock Block { get; init; }

    /// <summary>The time in that block's header.</summary>
    [Id(19)]
    public required DateTimeOffset BlockTime { get; init; }

    /// <summary>
    /// The height whose finality decides it. A seen movement then becomes final. A final one has this only while its block is lost, and is
    /// then lost too.
    /// </summary>
    [Id(20)]
    public ulong? Due { get; init; }

    /// <summary>When it was first recorded.</summary>
    [Id(21)]
    public DateTimeOffset Seen { get; init; }

    /// <summary>When its state last changed.</summary>
    [Id(22)]
    public DateTimeOffset Changed { get; init; }

    /// <summary>When it became final. A lost movement that has this stays lost.</summary>
    [Id(23)]
    public DateTimeOffset? Finalised { get; init; }

    /// <summary>True for a deposit that a <see cref="TokenHold"/> keeps from being listed, announced or due; else null.</summary>
    [Id(24), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? IsHeld { get; init; }

    /// <summary>True for a deposit of an account that only claims the address. It is listed, and has no events. Else null.</summary>
    [Id(25), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? IsOnlyClaimed { get; init; }

    /// <summary>For coin that was credited on the word of a balance, and may be that of any of these blocks; else null.</summary>
    [Id(26), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public BlockRange? Span { get; init; }

    /// <summary>Who paid a deposit, with an empty text for those who aren't told. Null where that is its party alone.</summary>
    [Id(27), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableList<string>? Senders { get; init; }

    /// <summary>Of a deposit whose key's rules have deposits screened; else null.</summary>
    [Id(28), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Screening? Screening { get; init; }

    /// <summary>True for a deposit that has been held ever since it was final, so that nobody was told to credit it. Else null.</summary>
    [Id(29), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? IsUncredited { get; init; }

    /// <summary>For coin that only its block's balances show: the later one, which must still hold before it is final. Else null.</summary>
    [Id(30), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public UInt256? BalanceAfter { get; init; }

    /// <summary>Of a deposit on which a reviewer or administrator has decided; else null.</summary>
    [Id(31), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DepositFreeze? Freeze { get; init; }

    /// <summary>Who paid a deposit, as far as the chain tells.</summary>
    public IReadOnlyList<string> AllSenders() => Senders?.Where(sender => sender != "").ToList() ?? (Party is null ? [] : [Party]);

    /// <summary>The account that can return it: a hidden one while it lies on a deposit address of a chain without coins.</summary>
    public string Payer() =>
        Reference is null || Coin is not null || Freeze is { IsSwept: true }
            ? Account
            : WalletNames.OfDepositAddress(Account, DerivationPath.Parse(Path).Value.Steps[^1]);

    /// <summary>True for a deposit that is seen without a hold. If its key has deposits screened, it gets one once it is final.</summary>
    public bool AwaitsHold() => this is { Kind: MovementKind.Deposit, State: MovementState.Seen, Screening: null };

    /// <summary>True where it adds to the balance.</summary>
    public bool IsIncoming() => Kind is MovementKind.Deposit or MovementKind.Internal;

    /// <summary>False where its block is lost. One that is final and due has lost its block, and waits to be found again.</summary>
    public bool IsOnChain() => State == MovementState.Seen || (State == MovementState.Final && Due is null);
}

/// <summary>What a movement means for an account's books.</summary>
[GenerateSerializer, Alias("vg.deposits.kind.v1")]
public enum MovementKind
{
    /// <summary>It came in, and is to be credited.</summary>
    Deposit = 0,

    /// <summary>It came in as change, as a sweep or as gas for one.</summary>
    Internal = 1,

    /// <summary>It left; in Bitcoin as a whole coin.</summary>
    Outgoing = 2,

    /// <summary>It left as the fee of an EVM transaction.</summary>
    Fee = 3,
}

/// <summary>Where a movement stands.</summary>
[GenerateSerializer, Alias("vg.deposits.state.v1")]
public enum MovementState
{
    /// <summary>It is in a block that may still be lost.</summary>
    Seen = 0,

    /// <summary>It is in a final block.</summary>
    Final = 1,

    /// <summary>The chain has lost its block.</summary>
    Lost = 2,
}
