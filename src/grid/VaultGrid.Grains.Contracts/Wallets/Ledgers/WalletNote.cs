using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains;

/// <summary>Something that the wallet has stored and is about to act on, and must still know if its database forgets it.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.note.v1")]
public abstract record WalletNote
{
    /// <summary>The account that it concerns.</summary>
    [Id(0)]
    public required string Account { get; init; }
}

/// <summary>What an account is, in the journal of 0.4.0. It comes before the account's other notes.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.note.account.v1")]
public sealed record AccountNote : WalletNote
{
    /// <summary>Its chain.</summary>
    [Id(0)]
    public required string Chain { get; init; }

    /// <summary>Its address.</summary>
    [Id(1)]
    public required string Address { get; init; }

    /// <summary>Its key as <c>CLUSTER/NAME</c> and its path, for people; empty for a user's own key.</summary>
    [Id(2)]
    public required string Origin { get; init; }

    /// <summary>The note of an account.</summary>
    public static AccountNote Of(WalletAccount account)
    {
        ArgumentNullException.ThrowIfNull(account);
        return new()
        {
            Account = account.Name,
            Chain = account.Chain,
            Address = account.Address,
            Origin = account.KeyId is { } key ? $"{account.Clusters[0]}/{key} {account.Path}" : "",
        };
    }

    /// <summary>True where both are of one address on one chain.</summary>
    public bool IsAt(AccountNote? other) => (Chain, Address) == (other?.Chain, other?.Address);

    /// <summary>The account in words.</summary>
    public string Describe() => $"'{Account}' was {Address} on {Chain}" + (Origin.Length == 0 ? "" : $", of the key {Origin}");
}

/// <summary>A deposit address is given out.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.note.address.v1")]
public sealed record AddressNote : WalletNote
{
    /// <summary>The customer's reference.</summary>
    [Id(0)]
    public required string Reference { get; init; }

    /// <summary>The last step of its path.</summary>
    [Id(1)]
    public required uint Index { get; init; }

    /// <summary>The block from which it is watched.</summary>
    [Id(2)]
    public required ulong FirstBlock { get; init; }
}

/// <summary>In the journal of 0.4.0: a payment's transaction is sent, or the payment has ended without a block.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.note.payment.v1")]
public sealed record PaymentNote : WalletNote
{
    /// <summary>The payment's id.</summary>
    [Id(0)]
    public required string Id { get; init; }

    /// <summary>Its number, which tells apart the orders of an id that was freed.</summary>
    [Id(1)]
    public required long Number { get; init; }

    /// <summary>What has become of it.</summary>
    [Id(2)]
    public required PaymentFate Fate { get; init; }

    /// <summary>The transaction that is sent.</summary>
    [Id(3)]
    public string? Hash { get; init; }

    /// <summary>What it pays; null where only the note's first line was read.</summary>
    [Id(4)]
    public NotedTerms? Terms { get; init; }

    /// <summary>When an enclave noted it.</summary>
    [Id(5)]
    public DateTimeOffset Time { get; init; }
}

/// <summary>What it takes to make a forgotten payment's record again.</summary>
/// <param name="Order">As <see cref="Payment.Order"/>.</param>
/// <param name="To">Who is paid.</param>
/// <param name="Amount">How much, in smallest units.</param>
/// <param name="Contract">The token; null for the chain's coin.</param>
/// <param name="Nonce">Its nonce, where the chain has nonces.</param>
/// <param name="MaxFee">The most that the chain takes for the transaction.</param>
/// <param name="Cancels">True where the transaction pays nobody.</param>
/// <param name="Sweep">The sweep that it belongs to.</param>
[GenerateSerializer, Immutable, Alias("vg.wallet.note.terms.v1")]
public sealed record NotedTerms(
    [property: Id(0)] Hash256? Order,
    [property: Id(1)] string To,
    [property: Id(2)] UInt256 Amount,
    [property: Id(3)] string? Contract,
    [property: Id(4)] ulong? Nonce,
    [property: Id(5)] UInt256 MaxFee,
    [property: Id(6)] bool Cancels,
    [property: Id(7)] string? Sweep
);

/// <summary>What has become of a payment. Of two notes about one id, the higher value stands.</summary>
[GenerateSerializer, Alias("vg.wallet.fate.v1")]
public enum PaymentFate
{
    /// <summary>Nothing was signed, and its id may be ordered again.</summary>
    Freed = 0,

    /// <summary>Its id is never paid.</summary>
    Dropped = 1,

    /// <summary>It was given up, and may have been paid.</summary>
    Abandoned = 2,

    /// <summary>A transaction of it goes to the blockchain nodes.</summary>
    Sent = 3,
}
