using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;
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
    public override bool Pays(ExpectedPayment expected, ReadOnlySpan<byte> transaction, SigningReading reading) =>
        PaysAll([expected], transaction, reading);

    /// <inheritdoc/>
    public override bool PaysAll(IReadOnlyList<ExpectedPayment> expected, ReadOnlySpan<byte> transaction, SigningReading reading)
    {
        ArgumentNullException.ThrowIfNull(expected);
        ArgumentNullException.ThrowIfNull(reading);
        if (expected.Any(one => one.Tokens is not null))
            return false;
        var ordered = expected.CountBy(OutputOf).ToDictionary();
        var paysNobodyElse = reading
            .Effects.Where(effect => effect is not { Kind: EffectKind.Transfer, Beneficiary: RuleNames.Self })
            .All(effect => effect.Kind == EffectKind.Transfer && Take(ordered, (PlaceOf(effect.Beneficiary), effect.Amount)));

        // Effects don't name the account's own addresses, and a payee may be one.
        var outputs = Psbt.Parse(transaction)
            .Value.Transaction.Outputs.CountBy(output =>
                (BitcoinAddress.Of(LockingScript.Of(output.Script), BitcoinNetwork.Mainnet)?.ToString(), (UInt256?)output.Amount)
            )
            .ToDictionary();
        return paysNobodyElse && expected.All(one => one.IsToItself || Take(outputs, OutputOf(one)));

        (string?, UInt256?) OutputOf(ExpectedPayment one) =>
            (
                PlaceOf(one.To),
                WrittenAmount.Read(one.Amount, CoinDecimals, "the asset").Is(out var units, out _) ? units : default(UInt256?)
            );

        static bool Take(Dictionary<(string?, UInt256?), int> counts, (string? Place, UInt256? Amount) output) =>
            output is { Place: not null, Amount: not null } && counts.GetValueOrDefault(output) > 0 && counts[output]-- > 0;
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
