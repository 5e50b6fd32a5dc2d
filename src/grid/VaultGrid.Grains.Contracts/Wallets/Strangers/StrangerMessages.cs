namespace VaultGrid.Grains;

/// <summary>Explains a stranger, nonces or a deposit address. The members are those of the SDK's <c>Adoption</c>.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.adopt.v1")]
public sealed record Adopt(
    [property: Id(0)] string? Hash,
    [property: Id(1)] string? Id,
    [property: Id(2)] bool? None,
    [property: Id(3)] string? To,
    [property: Id(4)] int? Index,
    [property: Id(5)] long? Nonce,
    [property: Id(6)] long? LastNonce,
    [property: Id(7)] string? Address,
    [property: Id(8)] string? Reference
);

/// <summary>A stranger, or nonces that can't be read. The members are those of the SDK's <c>StrangerStatus</c>.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.stranger-report.v1")]
public sealed record StrangerReport(
    [property: Id(0)] long? Nonce,
    [property: Id(1)] long? LastNonce = null,
    [property: Id(2)] string? Hash = null,
    [property: Id(3)] int? Index = null,
    [property: Id(4)] string? To = null,
    [property: Id(5)] string? Amount = null,
    [property: Id(6)] string? Asset = null,
    [property: Id(7)] string? Holds = null
);
