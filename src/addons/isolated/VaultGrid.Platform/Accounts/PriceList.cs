namespace VaultGrid.Platform;

/// <summary>What things cost, in the platform's currency. Keys and signatures are counted where a node is metered.</summary>
public sealed record PriceList
{
    public decimal Request { get; init; }

    public decimal Key { get; init; }

    public decimal Signature { get; init; }

    public decimal Megabyte { get; init; }

    public decimal Recording { get; init; }

    internal decimal[] All => [Request, Key, Signature, Megabyte, Recording];

    internal decimal Of(Usage usage) =>
        (usage.Requests * Request)
        + (usage.Keys * Key)
        + (usage.Signatures * Signature)
        + (usage.Bytes * Megabyte / 1_000_000)
        + (usage.Recordings * Recording);
}
