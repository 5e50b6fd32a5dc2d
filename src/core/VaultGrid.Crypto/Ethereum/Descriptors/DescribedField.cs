namespace VaultGrid.Crypto.Ethereum;

/// <summary>What a descriptor calls a value, and how it is to be written.</summary>
public sealed record DescribedField
{
    /// <summary>What people call the value.</summary>
    public required string Label { get; init; }

    /// <summary>How it is written: <c>tokenAmount, amount, date, duration, unit, enum</c>; anything else as it is.</summary>
    public required string Format { get; init; }

    /// <summary>The token of an amount, where it is always the same.</summary>
    public EthereumAddress? Token { get; init; }

    /// <summary>
    /// Where the token of an amount stands: a path as <see cref="ContractDescriptor"/> has them, or <c>@.to</c> for the contract itself.
    /// </summary>
    public string? TokenPath { get; init; }

    /// <summary>Tokens that stand for the chain's coin.</summary>
    public IReadOnlyList<EthereumAddress> Coins { get; init; } = [];

    /// <summary>From here on <see cref="Message"/> stands for the amount.</summary>
    public UInt256? Threshold { get; init; }

    /// <summary>Such as <c>All</c>.</summary>
    public string? Message { get; init; }

    /// <summary>The unit of a number, such as <c>%</c>.</summary>
    public string Unit { get; init; } = "";

    /// <summary>A unit is 10 to the power of this many of what is signed.</summary>
    public int Decimals { get; init; }

    /// <summary>Names of single values.</summary>
    public IReadOnlyDictionary<string, string> Names { get; init; } = new Dictionary<string, string>();
}
