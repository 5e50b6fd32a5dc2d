using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Client.Grains;

// Keys, accounts and signatures. Addresses are computed here, from the public key.
internal static partial class Mapping
{
    public static Outcome<Done> CheckKeyPage(PageQuery page)
    {
        if (Paging.CheckLimit(page.Limit) is { } invalid)
            return invalid;
        if (page.After is { } after && !KeyId.TryParse(after, out _))
            return Paging.InvalidCursor;
        return default(Done);
    }

    public static Page<KeyStatus> ToPage(KeyPage page) =>
        new([.. page.Keys.Select(ToStatus)], page.More ? page.Keys[^1].KeyId.ToString() : null);

    public static partial KeyStatus ToStatus(KeyReport report);

    public static Outcome<AccountStatus> ToStatus(AccountReport report, KeyId key)
    {
        if (!ExtendedPublicKey.FromBytes(report.ExtendedKey.Span).Is(out var extended, out var refusal))
            return refusal;
        var publicKey = extended.PublicKey;
        var network = DerivationPath.Parse(report.Path).Is(out var path, out _) ? BitcoinAccount.NetworkOf(path) : BitcoinNetwork.Mainnet;
        return new AccountStatus(
            key,
            report.Path,
            extended.ToString(),
            publicKey.Compressed.ToArray(),
            EthereumAddress.Of(publicKey).ToString(),
            report.SpendsSegwit ? SegwitAddress.P2wpkh(publicKey, network).ToString() : "",
            report.SpendsTaproot ? SegwitAddress.P2tr(publicKey, network).ToString() : ""
        );
    }

    [UserMapping]
    public static SignatureStatus ToStatus(SignatureReport report)
    {
        // An enclave verifies a signature before it answers. One that doesn't parse is shown as r and s alone.
        var signature = EcdsaSignature.FromCompact([.. report.R.Span, .. report.S.Span], report.RecoveryId);
        return ToStatus(report, signature.Is(out var parsed, out _) ? parsed.ToDer() : default);
    }

    // The record computes its address when that is read.
    [MapperIgnoreTarget(nameof(SignatureStatus.Address))]
    [MapProperty(nameof(SignatureReport.RecoveryId), nameof(SignatureStatus.V))]
    [MapProperty(nameof(SignatureReport.Path), nameof(SignatureStatus.KeyPath))]
    [MapProperty(nameof(SignatureReport.Transaction), nameof(SignatureStatus.RawTransaction))]
    [MapProperty(nameof(SignatureReport.Participants), nameof(SignatureStatus.Participants), Use = nameof(NodesOrNull))]
    private static partial SignatureStatus ToStatus(SignatureReport report, ReadOnlyMemory<byte> signature);

    [MapProperty(nameof(ThresholdReport.Threshold), nameof(ThresholdStatus.Needed))]
    private static partial ThresholdStatus ToStatus(ThresholdReport report);
}
