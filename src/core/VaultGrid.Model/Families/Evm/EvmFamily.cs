using System.Collections.Immutable;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Model;

/// <summary>Ethereum and the chains that run its transactions, named by their chain ids (EIP-155).</summary>
public sealed partial class EvmFamily : ChainFamily
{
    private const string HexPrefix = "0x";

    private EvmFamily() { }

    /// <summary>Its row in <see cref="ChainFamilies"/>.</summary>
    public static EvmFamily Instance { get; } = new();

    /// <inheritdoc/>
    public override string Name => "EVM";

    /// <inheritdoc/>
    public override string Namespace => "eip155";

    /// <inheritdoc/>
    public override int CoinDecimals => 18;

    /// <inheritdoc/>
    public override bool HasTokens => true;

    internal override ImmutableArray<DocumentForm> Forms { get; } =
    [
        new(SigningAlgorithm.EthereumTransaction, "ethereum-transaction", [SigningAlgorithm.EcdsaSecp256k1])
        {
            HasFee = true,
            HasGaps = true,
            Inline = unsigned => new SigningSubject.EthereumTransaction(unsigned),
        },
        new(SigningAlgorithm.EthereumTypedData, "ethereum-typed-data", [SigningAlgorithm.EcdsaSecp256k1]),
        new(SigningAlgorithm.EthereumMessage, "ethereum-message", [SigningAlgorithm.EcdsaSecp256k1]),
    ];

    internal override IEnumerable<Token> WellKnownTokens =>
        [
            TokenOf(1, "0xA0b86991c6218b36c1d19D4a2e9Eb0cE3606eB48", "USDC", 6),
            TokenOf(1, "0xdAC17F958D2ee523a2206206994597C13D831ec7", "USDT", 6),
            TokenOf(1, "0x6B175474E89094C44Da98b954EedeAC495271d0F", "DAI", 18),
            TokenOf(1, "0x2260FAC5E5542a773Aa44fBCfeDf7C193bc2C599", "WBTC", 8),
            TokenOf(1, "0xC02aaA39b223FE8D0A0e5C4F27eAD9083C756Cc2", "WETH", 18, isWrappedCoin: true),
            TokenOf(10, "0x0b2C639c533813f4Aa9D7837CAf62653d097Ff85", "USDC", 6),
            TokenOf(10, "0x4200000000000000000000000000000000000006", "WETH", 18, isWrappedCoin: true),
            TokenOf(137, "0x3c499c542cEF5E3811e1192ce70d8cC03d5c3359", "USDC", 6),
            TokenOf(8453, "0x833589fCD6eDb6E08f4c7C32D4f71b54bdA02913", "USDC", 6),
            TokenOf(8453, "0x4200000000000000000000000000000000000006", "WETH", 18, isWrappedCoin: true),
            TokenOf(42161, "0xaf88d065e77c8cC2239327C5EDb3A432268e5831", "USDC", 6),
            TokenOf(42161, "0x82aF49447D8a07e3bd95BD0d56f35241523fBab1", "WETH", 18, isWrappedCoin: true),
            TokenOf(11155111, "0x1c7D4B196Cb0C7B01d743Fbc6116a902379C7238", "USDC", 6),
        ];

    internal override string WhyNothingIsSpent => "without a chain id, each can happen on another chain; have a new request approved";

    /// <inheritdoc/>
    public override bool IsChain(string chain) => NumberOf(chain) is > 0 and <= EthereumChain.MaxNumber;

    /// <inheritdoc/>
    public override string? WellKnownCoin(string chain) => NumberOf(chain) is { } number ? EthereumChain.Known(number)?.Coin : null;

    /// <inheritdoc/>
    public override string Label(string chain) => NumberOf(chain) is { } number ? EthereumChain.Label(number) : chain;

    /// <inheritdoc/>
    public override Outcome<string> ReadAddress(string? text) =>
        WrittenAddress.ReadEthereum(text).Then<string>(address => address.ToString());

    /// <inheritdoc/>
    public override bool LooksLikeContract(string text) => text.AsSpan().StartsWith(HexPrefix, StringComparison.OrdinalIgnoreCase);

    /// <inheritdoc/>
    public override string? AddressOf(DerivationPath path, ReadOnlySpan<byte> key) =>
        PublicKey.Parse(key).Is(out var point, out _) ? EthereumAddress.Of(point).ToString() : null;

    /// <summary>The parent of the account's own address, unless the last step is hardened.</summary>
    public override DerivationPath DepositBranchOf(DerivationPath account)
    {
        ArgumentNullException.ThrowIfNull(account);
        return account.Steps is [.. var parent, < DerivationPath.Hardened] ? new DerivationPath(parent) : account;
    }

    /// <summary>The id of one EVM chain; null for anything else.</summary>
    internal static ulong? NumberOf(string chain) =>
        Instance.Has(chain) && Decimals.TryParse(chain[(Instance.Namespace.Length + 1)..], out var number) ? number : null;

    internal override Outcome<SigningReading> Read(
        SigningAlgorithm algorithm,
        DerivationPath path,
        ExtendedPublicKey? account,
        ReadOnlySpan<byte> document,
        TokenBook tokens
    ) =>
        algorithm switch
        {
            SigningAlgorithm.EthereumTransaction => EthereumTransaction
                .DecodeUnsigned(document)
                .Then<SigningReading>(transaction => EthereumReading.Of(transaction, path, tokens)),
            SigningAlgorithm.EthereumTypedData => TypedData
                .Parse(document.ToArray())
                .Then<SigningReading>(data => TypedDataReading.Of(data, path, tokens)),
            SigningAlgorithm.EthereumMessage => PersonalMessageReading.Of(document, path),
            _ => throw new ArgumentOutOfRangeException(nameof(algorithm), algorithm, "Not of this family."),
        };

    internal override Outcome<bool> JudgeReplacement(
        ApprovedTransaction approved,
        SigningReading first,
        ReadOnlySpan<byte> bytes,
        SigningReading next,
        ReadOnlySpan<byte> signer
    ) =>
        EvmReplacement.Judge(
            EthereumTransaction.DecodeUnsigned(approved.Bytes.Span).Value,
            EthereumTransaction.DecodeUnsigned(bytes).Value,
            EthereumAddress.Of(PublicKey.Parse(signer).Value),
            isNonceKept: approved.Request.Keepers is not null
        );

    private static Token TokenOf(ulong chain, string contract, string symbol, int decimals, bool isWrappedCoin = false) =>
        new(EffectList.NameOf(chain), contract, symbol, decimals) { IsWrappedCoin = isWrappedCoin };
}
