namespace VaultGrid.Grains;

/// <summary>Something that stops counting at a known time.</summary>
/// <param name="Kind"><c>list</c>, <c>certificate</c> or <c>tee-collateral</c>.</param>
/// <param name="Owner">The identity whose it is.</param>
/// <param name="Serial">A certificate's serial number.</param>
/// <param name="Expires">Its last moment.</param>
/// <param name="Stage"><c>later</c>, <c>soon</c>, <c>urgent</c> or <c>expired</c>.</param>
/// <param name="Summary">All that in words.</param>
/// <param name="Remedy">What to do.</param>
[GenerateSerializer, Immutable, Alias("vg.expiry.v1")]
public sealed record Expiry(
    [property: Id(0)] string Kind,
    [property: Id(1)] string Owner,
    [property: Id(2)] string? Serial,
    [property: Id(3)] DateTimeOffset Expires,
    [property: Id(4)] string Stage,
    [property: Id(5)] string Summary,
    [property: Id(6)] string Remedy
)
{
    /// <summary>The stage at which nobody needs to be told.</summary>
    public const string Later = "later";
}

/// <summary>All that expires.</summary>
/// <param name="Items">The soonest first.</param>
[GenerateSerializer, Immutable, Alias("vg.expiry.all.v1")]
public sealed record ExpiryReport([property: Id(0)] ImmutableArray<Expiry> Items);

/// <summary>Certificates of people, clients and relays.</summary>
/// <param name="Certificates">DER, unchecked.</param>
/// <param name="AreInUse">True where their holders were seen using them; false where they come from the CA.</param>
[GenerateSerializer, Immutable, Alias("vg.expiry.learn.v1")]
public sealed record LearnCertificates(
    [property: Id(0)] ImmutableArray<ReadOnlyMemory<byte>> Certificates,
    [property: Id(1)] bool AreInUse
);

/// <summary>The answer to <see cref="LearnCertificates"/>.</summary>
/// <param name="Waiting">Those of their keys whose holders are not known to have the renewed certificate.</param>
[GenerateSerializer, Immutable, Alias("vg.expiry.learned.v1")]
public sealed record LearnedCertificates([property: Id(0)] ImmutableArray<Hash256> Waiting);

/// <summary>The newest certificate of a key.</summary>
/// <param name="Certificate">DER.</param>
[GenerateSerializer, Immutable, Alias("vg.expiry.certificate.v1")]
public sealed record FetchedCertificate([property: Id(0)] ReadOnlyMemory<byte> Certificate);
