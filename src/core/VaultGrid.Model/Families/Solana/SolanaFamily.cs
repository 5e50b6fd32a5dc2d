using System.Collections.Immutable;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Solana;

namespace VaultGrid.Model;

/// <summary>Solana, whose addresses are Ed25519 keys.</summary>
public sealed class SolanaFamily : SignOnlyFamily
{
    private SolanaFamily() { }

    /// <summary>Its row in <see cref="ChainFamilies"/>.</summary>
    public static SolanaFamily Instance { get; } = new();

    /// <inheritdoc/>
    public override string Name => "Solana";

    /// <inheritdoc/>
    public override string Namespace => "solana";

    /// <inheritdoc/>
    public override string Coin => "SOL";

    /// <inheritdoc/>
    public override int CoinDecimals => 9;

    /// <inheritdoc/>
    public override uint CoinType => 501;

    internal override ImmutableArray<DocumentForm> Forms { get; } =
    [new(SigningAlgorithm.SolanaTransaction, "solana-transaction", [SigningAlgorithm.Ed25519]) { HasFee = true, HasCosigners = true }];

    internal override IEnumerable<Token> WellKnownTokens =>
        [
            new(Chain, "EPjFWdd5AufqSSqeM2qN1xzybapC8G4wEGGkZwyTDt1v", "USDC", 6),
            new(Chain, "Es9vMFrzaCERmJfrF4H2FYD4KCoNkY11McCe8BenwNYB", "USDT", 6),
        ];

    internal override string WhyNothingIsSpent => "only a proven durable nonce keeps both from happening";

    // The rent of eight token accounts, and a high price.
    private protected override string DefaultFee => "0.05";

    /// <inheritdoc/>
    public override Outcome<string> ReadAddress(string? text) => SolanaAddress.Read(text);

    /// <inheritdoc/>
    public override string? AddressOf(DerivationPath path, ReadOnlySpan<byte> key) =>
        key.Length == SolanaAddress.Size ? Base58Text.Encode(key) : null;

    /// <inheritdoc/>
    public override Outcome<SignedTransaction> Combine(ReadOnlySpan<byte> document, IReadOnlyList<KeySignature> signatures) =>
        TransactionOf(document).Then(transaction => transaction.With(signatures));

    internal override bool MayBeTruncated(string address) => SolanaAddress.IsShort(address);

    internal override bool LooksLikeAddress(string text) => SolanaAddress.LooksLike(text);

    internal override string? SpellingOf(string address) => SolanaAddress.BytesOf(address) is null ? null : address;

    internal override string? DoubtAbout(string address) => SpellingOf(address) is null ? null : SolanaLosses.At(address);

    internal override ImmutableArray<SigningAlgorithm> AlgorithmsWith(EffectKind kind) =>
        kind is EffectKind.Lending or EffectKind.Proxy ? [] : base.AlgorithmsWith(kind);

    internal override string? OperationOf(string name) => SolanaOperations.PrefixOf(name);

    internal override bool CanMoveFunds(string contractOrOperation) => SolanaOperations.CanMoveFunds(contractOrOperation);

    internal override EffectKind? BindingOf(string operation) => SolanaOperations.Stakes(operation) ? EffectKind.Staking : null;

    internal override int PrefixLengthOf(string address) => 0;

    internal override bool Resembles(ReadOnlySpan<byte> bytes) => !SolanaTransaction.IsMalformed(TransactionOf(bytes));

    internal override Outcome<byte[]> Open(byte[] bytes) => TransactionOf(bytes).Then<byte[]>(_ => bytes);

    internal override Outcome<SigningReading> Read(
        SigningAlgorithm algorithm,
        DerivationPath path,
        ExtendedPublicKey? account,
        ReadOnlySpan<byte> document,
        TokenBook tokens
    ) =>
        SolanaDocument
            .Parse(document)
            .Then(read => read.Open().Then(transaction => SolanaReading.Of(read, transaction.Message, path, tokens)));

    internal override Outcome<bool> JudgeReplacement(
        ApprovedTransaction approved,
        SigningReading first,
        ReadOnlySpan<byte> bytes,
        SigningReading next,
        ReadOnlySpan<byte> signer
    )
    {
        var (before, after) = (TransactionOf(approved.Bytes.Span).Value.Message, TransactionOf(bytes).Value.Message);
        if (before.Signers[0] != after.Signers[0] || next.Parts.ExceptBy(first.Parts.Select(part => part.Path), part => part.Path).Any())
            return Replacement.Refused("has another fee payer, or is signed by another account");
        if (!after.Actions.Any())
            return true;
        return ActionsOf(before).SequenceEqual(ActionsOf(after))
            ? false
            : Replacement.Refused(
                $"{Replacement.Neither}: a fee bump changes only the compute budget, and a cancellation only advances the nonce"
            );

        static IEnumerable<Hash256> ActionsOf(SolanaMessage message) => message.Actions.Select(call => Hash256.Sha256(call.ToBytes()));
    }

    private static Outcome<SolanaTransaction> TransactionOf(ReadOnlySpan<byte> document) =>
        SolanaDocument.Parse(document).Then(read => read.Open());
}
