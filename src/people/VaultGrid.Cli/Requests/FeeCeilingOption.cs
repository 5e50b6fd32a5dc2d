using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Cli.Requests;

/// <summary>How much a transaction may cost in the end, where it gets stuck.</summary>
internal static class FeeCeilingOption
{
    public static Option<string?> Option() =>
        Inputs.Optional(
            "--fee-ceiling AMOUNT",
            "Most that the chain may take in the end, such as 0.01: up to this amount 'sign --replace' speeds the payment up or cancels it without new approvals"
        );

    /// <summary>The amount in the coin's smallest unit.</summary>
    public static UInt256? Read(string? text, ChainFamily family, string coin)
    {
        if (text is null)
            return null;
        return WrittenAmount.Read(text, family.CoinDecimals, coin).Is(out var ceiling, out var refusal)
            ? ceiling
            : throw CommandEndedException.Usage($"--fee-ceiling is no amount in {coin}: {refusal.Detail}");
    }
}
