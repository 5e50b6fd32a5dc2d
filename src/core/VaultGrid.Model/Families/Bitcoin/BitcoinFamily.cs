using System.Collections.Immutable;
using System.Text;
using System.Text.Unicode;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Model.Effects;

namespace VaultGrid.Model;

/// <summary>Bitcoin's main network and its test networks.</summary>
public sealed partial class BitcoinFamily : ChainFamily
{
    private const string Mainnet = "bitcoin:mainnet",
        Testnet = "bitcoin:testnet",
        Regtest = "bitcoin:regtest";

    private BitcoinFamily() { }

    /// <summary>Its row in <see cref="ChainFamilies"/>.</summary>
    public static BitcoinFamily Instance { get; } = new();

    /// <inheritdoc/>
    public override string Name => "Bitcoin";

    /// <inheritdoc/>
    public override string Namespace => "bitcoin";

    /// <inheritdoc/>
    public override int CoinDecimals => 8;

    internal override ImmutableArray<DocumentForm> Forms { get; } =
    [
        new(SigningAlgorithm.BitcoinTransaction, "bitcoin-transaction", [SigningAlgorithm.EcdsaSecp256k1, SigningAlgorithm.Taproot])
        {
            HasFee = true,
            HasAccount = true,
        },
        new(SigningAlgorithm.BitcoinMessage, "bitcoin-message", [SigningAlgorithm.EcdsaSecp256k1, SigningAlgorithm.Taproot])
        {
            HasAccount = true,
        },
        new(SigningAlgorithm.BitcoinMessageLegacy, "bitcoin-message-bip137", [SigningAlgorithm.EcdsaSecp256k1]) { HasAccount = true },
    ];

    /// <inheritdoc/>
    public override bool IsChain(string chain) => chain is Mainnet or Testnet or Regtest;

    /// <inheritdoc/>
    public override string WellKnownCoin(string chain) => "BTC";

    /// <inheritdoc/>
    public override Outcome<string> ReadAddress(string? text) =>
        WrittenAddress.ReadBitcoin(text).Then<string>(address => address.ToString());

    /// <inheritdoc/>
    public override string? AddressOf(DerivationPath path, ReadOnlySpan<byte> key) =>
        PublicKey.Parse(key).Is(out var point, out _)
            ? BitcoinAccount.TypeOf(path)?.AddressOf(point, BitcoinAccount.NetworkOf(path)).ToString()
            : null;

    /// <summary>The account's receiving branch.</summary>
    public override DerivationPath DepositBranchOf(DerivationPath account)
    {
        ArgumentNullException.ThrowIfNull(account);
        return account.Child(0);
    }

    /// <inheritdoc/>
    public override Outcome<ReadOnlyMemory<byte>> Assemble(
        SigningSubject asked,
        DerivationPath path,
        ReadOnlySpan<byte> document,
        IReadOnlyList<KeySignature> signatures
    ) =>
        SignedBitcoin
            .Of(asked, path, document, signatures)
            .Then<ReadOnlyMemory<byte>>(signed =>
                signed.Transaction is { } whole ? whole : new Refusal(RefusalCode.InputMalformed, "the signatures complete no transaction")
            );

    internal override Outcome<SigningReading> Read(
        SigningAlgorithm algorithm,
        DerivationPath path,
        ExtendedPublicKey? account,
        ReadOnlySpan<byte> document,
        TokenBook tokens
    ) =>
        algorithm switch
        {
            SigningAlgorithm.BitcoinTransaction => ReadPsbt(path, account!, document),
            SigningAlgorithm.BitcoinMessage => ReadMessage(path, account!, document, BitcoinMessageFormat.Simple),
            SigningAlgorithm.BitcoinMessageLegacy => ReadMessage(path, account!, document, BitcoinMessageFormat.Legacy),
            _ => throw new ArgumentOutOfRangeException(nameof(algorithm), algorithm, "Not of this family."),
        };

    internal override Outcome<bool> JudgeReplacement(
        ApprovedTransaction approved,
        SigningReading first,
        ReadOnlySpan<byte> bytes,
        SigningReading next,
        ReadOnlySpan<byte> signer
    ) =>
        PsbtReplacement.Fault(first.Layout!, next.Layout!) is { } fault
            ? Replacement.Refused(fault)
            : PsbtReplacement.PaysNobody(next.Layout!);

    private static Outcome<SigningReading> ReadPsbt(DerivationPath path, ExtendedPublicKey key, ReadOnlySpan<byte> document)
    {
        if (path.Depth > 0 && BitcoinAccount.Of(path, key).Refusal is { } noAccount)
            return noAccount;
        return Psbt.Parse(document).Then(psbt => PsbtReading.Of(psbt, path, key));
    }

    private static Outcome<SigningReading> ReadMessage(
        DerivationPath path,
        ExtendedPublicKey key,
        ReadOnlySpan<byte> document,
        BitcoinMessageFormat format
    )
    {
        if (key.Depth > path.Depth)
            return new Refusal(RefusalCode.InputMalformed, $"{path} does not lead to an address");
        if (
            !BitcoinAccount.OfMessage(path, key, format).Is(out var account, out var refusal)
            || !Text(document).Is(out var text, out refusal)
        )
            return refusal;
        return BitcoinMessageReading.Of(text, account, path, format);
    }

    private static Outcome<string> Text(ReadOnlySpan<byte> document) =>
        Utf8.IsValid(document)
            ? Encoding.UTF8.GetString(document)
            : new Refusal(RefusalCode.InputMalformed, "the message is no text in UTF-8");
}
