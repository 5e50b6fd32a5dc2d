using System.Collections.Immutable;
using System.Text.Json;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Tron;
using static VaultGrid.Model.Tron.ProtoMessage;

namespace VaultGrid.Model;

/// <summary>Tron, which has Ethereum's keys and contracts, and transactions of its own.</summary>
public sealed class TronFamily : SignOnlyFamily
{
    // The fields of a whole transaction.
    private const int RawData = 1,
        Signature = 2;

    // What tronweb adds to a recovery id.
    private const byte FirstV = 27;

    private TronFamily() { }

    /// <summary>Its row in <see cref="ChainFamilies"/>.</summary>
    public static TronFamily Instance { get; } = new();

    /// <inheritdoc/>
    public override string Name => "Tron";

    /// <inheritdoc/>
    public override string Namespace => "tron";

    /// <inheritdoc/>
    public override string Coin => "TRX";

    /// <inheritdoc/>
    public override int CoinDecimals => 6;

    /// <inheritdoc/>
    public override uint CoinType => 195;

    internal override ImmutableArray<DocumentForm> Forms { get; } =
    [new(SigningAlgorithm.TronTransaction, "tron-transaction", [SigningAlgorithm.EcdsaSecp256k1]) { HasFee = true }];

    internal override IEnumerable<Token> WellKnownTokens => [new(Chain, "TR7NHqjeKQxGTCi8q8ZY4pL8otSzgjLj6t", "USDT", 6)];

    // Above the fee_limit of 150 that tronweb sets where nobody names one.
    private protected override string DefaultFee => "200";

    /// <inheritdoc/>
    public override Outcome<string> ReadAddress(string? text) => TronAddress.Read(text);

    /// <inheritdoc/>
    public override string? AddressOf(DerivationPath path, ReadOnlySpan<byte> key) =>
        PublicKey.Parse(key).Is(out var point, out _) ? TronAddress.Of(EthereumAddress.Of(point)) : null;

    /// <inheritdoc/>
    public override Outcome<SignedTransaction> Combine(ReadOnlySpan<byte> document, IReadOnlyList<KeySignature> signatures)
    {
        if (!TronTransaction.Parse(document).Is(out var transaction, out var refusal))
            return refusal;
        if (signatures is not [{ Signature.Span: [.. var compact, <= 1 and var recoveryId] } only])
            return TronTransaction.Malformed("it takes one signature, with its recovery id");
        byte[] bytes = [.. Encode(RawData, document), .. Encode(Signature, [.. compact, (byte)(FirstV + recoveryId)])];
        var (signer, owner) = (
            AddressOf(DerivationPath.Master, only.PublicKey.Span),
            transaction.Owner is { } named ? TronAddress.Of(named) : null
        );
        return new SignedTransaction(bytes, Convert.ToHexStringLower(bytes), Convert.ToHexStringLower(Hash256.Sha256(document).AsSpan()))
        {
            Caveat =
                owner is null || owner == signer
                    ? null
                    : $"it is of the account {owner}, and {signer} has signed: nodes take it only if that account's permissions name the signer",
        };
    }

    internal override bool LooksLikeAddress(string text) => TronAddress.LooksLike(text);

    internal override string? SpellingOf(string address) => TronAddress.Parse(address) is null ? null : address;

    internal override string? OperationOf(string name) => Enum.GetNames<TronContractType>().Contains(name) ? name : null;

    // The types that can be a call, and pay tokens, endow a contract, trade, or burn a large fee.
    internal override bool CanMoveFunds(string contractOrOperation) =>
        contractOrOperation
            is nameof(TronContractType.TriggerSmartContract)
                or nameof(TronContractType.CreateSmartContract)
                or nameof(TronContractType.TransferAssetContract)
                or nameof(TronContractType.ShieldedTransferContract)
                or nameof(TronContractType.ParticipateAssetIssueContract)
                or nameof(TronContractType.ExchangeCreateContract)
                or nameof(TronContractType.ExchangeInjectContract)
                or nameof(TronContractType.ExchangeTransactionContract)
                or nameof(TronContractType.MarketSellAssetContract)
                or nameof(TronContractType.AssetIssueContract)
                or nameof(TronContractType.WitnessCreateContract);

    internal override EffectKind? BindingOf(string operation) =>
        operation switch
        {
            nameof(TronContractType.FreezeBalanceV2Contract) => EffectKind.Staking,
            nameof(TronContractType.DelegateResourceContract) => EffectKind.Lending,
            _ => null,
        };

    internal override int PrefixLengthOf(string address) => 1;

    internal override UInt256? WordOf(string address) =>
        TronAddress.Parse(address) is { } account ? UInt256.FromBigEndian(account.AsSpan()) : default(UInt256?);

    internal override bool Resembles(ReadOnlySpan<byte> bytes) => bytes is [0x0A, ..] && bytes.IndexOf(TronTransaction.TypePrefix) > 0;

    // The first field of raw_data has two bytes, and that of a whole transaction is raw_data.
    internal override Outcome<byte[]> Open(byte[] bytes)
    {
        if (bytes is not [0x0A, > 2, ..])
            return TronTransaction.Parse(bytes).Then<byte[]>(_ => bytes);
        return ProtoMessage
            .Parse(bytes, "the Tron transaction", (RawData, Holds.Bytes), (Signature, Holds.Several))
            .Then(whole =>
                whole.All(Signature).Any()
                    ? TronJson.Signed()
                    : TronTransaction.Parse(whole.Bytes(RawData)).Then<byte[]>(_ => whole.Bytes(RawData))
            );
    }

    internal override Outcome<byte[]>? Open(JsonElement json) => TronJson.Read(json);

    internal override Outcome<SigningReading> Read(
        SigningAlgorithm algorithm,
        DerivationPath path,
        ExtendedPublicKey? account,
        ReadOnlySpan<byte> document,
        TokenBook tokens
    ) => TronReading.Of(document, path, tokens);
}
