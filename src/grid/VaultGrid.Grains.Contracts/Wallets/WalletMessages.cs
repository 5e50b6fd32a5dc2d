using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains;

/// <summary>Opens an account, of a key of the grid or of a user's own. The members are those of the SDK's <c>AccountOpening</c>.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.open.v1")]
public sealed record OpenAccount(
    [property: Id(0)] string Name,
    [property: Id(1)] string Chain,
    [property: Id(2)] ClusterId? Cluster,
    [property: Id(3)] KeyId? KeyId,
    [property: Id(4)] string? Path,
    [property: Id(5)] string? OwnKey
)
{
    /// <summary>As <see cref="ChainRule.UsedElsewhere"/>; null leaves an open account as it is.</summary>
    [Id(6)]
    public bool? UsedElsewhere { get; init; }
}

/// <summary>Orders a payment for a caller. The members are those of the SDK's <c>PaymentOrder</c>; a sweep has no amount.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.order.v1")]
public sealed record OrderPayment(
    [property: Id(0)] string Id,
    [property: Id(1)] string To,
    [property: Id(2)] string? Amount,
    [property: Id(3)] string Caller,
    [property: Id(4)] string? Asset = null,
    [property: Id(5)] ReadOnlyMemory<byte> Data = default,
    [property: Id(6)] string? Purpose = null,
    [property: Id(7)] string? FeeCeiling = null,
    [property: Id(8)] DateTimeOffset? Expires = null,
    [property: Id(9)] bool CallerSigns = false,
    [property: Id(10)] bool Unlisted = false
)
{
    /// <summary>An unsigned transaction that the caller built; empty where the wallet builds it.</summary>
    [Id(11)]
    public ReadOnlyMemory<byte> Transaction { get; init; }

    /// <summary>The nonce that it must get; null for the first that is free.</summary>
    [Id(12)]
    public long? Nonce { get; init; }

    /// <summary>True has the wallet speed it up by itself.</summary>
    [Id(30)]
    public bool RaiseFees { get; init; }

    /// <summary>Set where the wallet orders it for a sweep.</summary>
    [Id(31)]
    public SweepStep? Sweep { get; init; }

    /// <summary>True has its request name the lower nonces that are not signed.</summary>
    [Id(50)]
    public bool FillGaps { get; init; }

    /// <summary>True has it wait for its approvals without a nonce, where own calls could pay meanwhile.</summary>
    [Id(51)]
    public bool GivesWay { get; init; }
}

/// <summary>Speeds a payment up, or cancels it. The other members are those of the SDK's <c>ReplacementOrder</c>.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.replace.v1")]
public sealed record ReplacePayment(
    [property: Id(0)] string Id,
    [property: Id(1)] bool Cancels,
    [property: Id(2)] string Caller,
    [property: Id(3)] string? FeeCeiling,
    [property: Id(4)] string? Replaces,
    [property: Id(5)] bool GivesUp,
    [property: Id(6)] bool FreesId
)
{
    /// <summary>True asks the key's quorum to approve the replacement of a payment that an own call has signed.</summary>
    [Id(7)]
    public bool ByQuorum { get; init; }

    /// <summary>True cancels for good: the payment is never sent, whatever becomes of its cancellation.</summary>
    [Id(8)]
    public bool Stops { get; init; }
}

/// <summary>Brings the signed form of a payment's transaction.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.signature.v1")]
public sealed record SubmitSignature([property: Id(0)] string Id, [property: Id(1)] ReadOnlyMemory<byte> Transaction)
{
    /// <summary>The caller's own call that had it signed, if that names gaps.</summary>
    [Id(2)]
    public ReadOnlyMemory<byte> Call { get; init; }

    /// <summary>True where the transaction is an unsigned replacement that the caller won't sign.</summary>
    [Id(3)]
    public bool IsDeclined { get; init; }
}

/// <summary>A chain: its name in the settings, its id, and its coin's symbol.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.chain.v1")]
public sealed record WalletChainReport([property: Id(0)] string Name, [property: Id(1)] string Chain, [property: Id(2)] string Coin);

/// <summary>What the chain shows of an asset, and what payments under way leave of it.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.balance.v1")]
public sealed record BalanceReport([property: Id(0)] AssetUnit Asset, [property: Id(1)] UInt256 Amount, [property: Id(2)] UInt256 Available)
{
    /// <summary>Why the nodes don't tell this asset's balance; the amounts then mean nothing.</summary>
    [Id(3)]
    public string? Problem { get; init; }
}

/// <summary>An address of the book, the policy's lists that have it, and the one that has no other.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.payee.v1")]
public sealed record PayeeReport(
    [property: Id(0)] string Address,
    [property: Id(1)] ImmutableArray<string> Lists,
    [property: Id(2)] string? Name
);

/// <summary>Items of a listing, and the mark of the next page where there is one.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.page.v1`1")]
public sealed record WalletPage<T>([property: Id(0)] ImmutableArray<T> Items, [property: Id(1)] string? Next = null);
