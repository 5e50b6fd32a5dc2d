using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;

namespace VaultGrid.Model;

public sealed partial class BitcoinFamily
{
    /// <inheritdoc/>
    public override bool SweepsWithinAccount => true;

    /// <summary>The address with the same script on the main network.</summary>
    public override string? PlaceOf(string? text) =>
        WrittenAddress.ReadBitcoin(text).Is(out var address, out _)
            ? BitcoinAddress.Of(address.Script, BitcoinNetwork.Mainnet)?.ToString()
            : null;

    /// <inheritdoc/>
    public override IEnumerable<string> FirstAddressesOf(string chain, DerivationPath path, ExtendedPublicKey key, bool mayBeImported)
    {
        ArgumentNullException.ThrowIfNull(path);
        ArgumentNullException.ThrowIfNull(key);

        // An imported account is at m, and can spend from the addresses of either type.
        BitcoinAccountType[] types =
            BitcoinAccount.TypeOf(path) is { } known ? [known]
            : path.Depth == 0 && mayBeImported ? [BitcoinAccountType.P2wpkh, BitcoinAccountType.P2shP2wpkh]
            : [];
        return NetworkOf(chain) is { } network && key.Derive(0, 0).Is(out var first, out _)
            ? types.Select(type => type.AddressOf(first.PublicKey, network).ToString())
            : [];
    }

    /// <inheritdoc/>
    public override string? AddressLike(string first, string chain, PublicKey key) =>
        NetworkOf(chain) is { } network && BitcoinAddress.Parse(first).Is(out var address, out _)
            ? TypeOf(address.Script.Kind)?.AddressOf(key, network).ToString()
            : null;

    /// <inheritdoc/>
    public override string? SurplusOf(ReadOnlySpan<byte> transaction) => null;

    /// <inheritdoc/>
    public override bool Pays(ExpectedPayment expected, ReadOnlySpan<byte> transaction, SigningReading reading)
    {
        ArgumentNullException.ThrowIfNull(expected);
        ArgumentNullException.ThrowIfNull(reading);
        return reading.Effects.Where(effect => effect is not { Kind: EffectKind.Transfer, Beneficiary: RuleNames.Self }).ToList() switch
        {
            [] => true,
            [{ Kind: EffectKind.Transfer, Amount: { } amount } effect] => IsAsExpected(expected, effect.Beneficiary, amount, CoinDecimals),
            _ => false,
        };
    }

    private static BitcoinNetwork? NetworkOf(string chain) =>
        chain switch
        {
            Mainnet => BitcoinNetwork.Mainnet,
            Testnet => BitcoinNetwork.Testnet,
            Regtest => BitcoinNetwork.Regtest,
            _ => null,
        };

    private static BitcoinAccountType? TypeOf(LockingScriptKind kind) =>
        kind switch
        {
            LockingScriptKind.P2pkh => BitcoinAccountType.P2pkh,
            LockingScriptKind.P2sh => BitcoinAccountType.P2shP2wpkh,
            LockingScriptKind.P2wpkh => BitcoinAccountType.P2wpkh,
            LockingScriptKind.P2tr => BitcoinAccountType.P2tr,
            _ => null,
        };
}
