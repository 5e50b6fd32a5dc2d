using VaultGrid.Crypto;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Model.Effects;

namespace VaultGrid.Model.Tests.Effects;

/// <summary>Which addresses a key may be shown to have.</summary>
public sealed class AddressUseTests
{
    private const SigningAlgorithm Psbt = SigningAlgorithm.BitcoinTransaction,
        Raw = SigningAlgorithm.EcdsaSecp256k1,
        RawTaproot = SigningAlgorithm.Taproot,
        Ethereum = SigningAlgorithm.EthereumTransaction;

    [Theory]
    [InlineData(KeyKind.Bip32, Psbt, "m/84'/0'/0'/0/3", BitcoinAccountType.P2wpkh, null)]
    [InlineData(KeyKind.Bip32, Psbt, "m/86'/0'/0'/1/3", BitcoinAccountType.P2tr, null)]
    [InlineData(KeyKind.ThresholdEcdsa, Psbt, "m/49/1/0/0/3", BitcoinAccountType.P2shP2wpkh, null)]
    [InlineData(KeyKind.ThresholdEcdsa, Psbt, "m/86/1/0/0/3", BitcoinAccountType.P2tr, RefusalCode.InputUnsupported)]
    [InlineData(KeyKind.ThresholdEcdsa, RawTaproot, "m/86/1/0/0/3", BitcoinAccountType.P2tr, RefusalCode.InputUnsupported)]
    [InlineData(KeyKind.Taproot, Psbt, "m/86/0/0/0/3", BitcoinAccountType.P2tr, null)]
    [InlineData(KeyKind.Taproot, Psbt, "m/84/0/0/0/3", BitcoinAccountType.P2wpkh, RefusalCode.InputUnsupported)]
    [InlineData(KeyKind.FrostSecp256k1, SigningAlgorithm.Schnorr, "m/86/0/0/0/3", BitcoinAccountType.P2tr, RefusalCode.InputUnsupported)]
    // A PSBT spends from the account's own type alone, and from places that wallets have; raw hashes can be of anything.
    [InlineData(KeyKind.Bip32, Psbt, "m/84'/0'/0'/0/3", BitcoinAccountType.P2tr, RefusalCode.PolicyAlgorithm)]
    [InlineData(KeyKind.Bip32, RawTaproot, "m/84'/0'/0'/0/3", BitcoinAccountType.P2tr, null)]
    [InlineData(KeyKind.Bip32, Psbt, "m/86'/0'/0'/0/3", BitcoinAccountType.P2wpkh, RefusalCode.PolicyAlgorithm)]
    [InlineData(KeyKind.Bip32, Raw, "m/86'/0'/0'/0/3", BitcoinAccountType.P2wpkh, null)]
    [InlineData(KeyKind.Bip32, Raw, "m/86'/0'/0'/0/3", BitcoinAccountType.P2tr, null)]
    [InlineData(KeyKind.Bip32, Psbt, "m/84'/0'/0'/2/3", BitcoinAccountType.P2wpkh, RefusalCode.PolicyAlgorithm)]
    [InlineData(KeyKind.Bip32, Psbt, "m/44'/60'/0'/0/3", BitcoinAccountType.P2pkh, RefusalCode.PolicyAlgorithm)]
    [InlineData(KeyKind.Bip32, Ethereum, "m/84'/0'/0'/0/3", BitcoinAccountType.P2wpkh, RefusalCode.PolicyAlgorithm)]
    [InlineData(KeyKind.Bip32, Psbt, "m/84'/0'/7'/0/3", BitcoinAccountType.P2wpkh, RefusalCode.PolicyPath)]
    public void A_bitcoin_address_is_one_that_the_key_may_spend_from(
        KeyKind kind,
        SigningAlgorithm algorithm,
        string path,
        BitcoinAccountType type,
        RefusalCode? refusal
    ) => Assert.Equal(refusal, AddressUse.Check(kind, Policy(algorithm), DerivationPath.Parse(path).Value, type).Refusal?.Code);

    [Theory]
    [InlineData(KeyKind.Bip32, Ethereum, "m/44'/60'/0'/0/3", null)]
    [InlineData(KeyKind.ThresholdEcdsa, Raw, "m/44/60/0/0/3", null)]
    [InlineData(KeyKind.Taproot, Ethereum, "m/44/60/0/0/3", RefusalCode.InputUnsupported)]
    [InlineData(KeyKind.Bip32, Psbt, "m/44'/60'/0'/0/3", RefusalCode.PolicyAlgorithm)]
    [InlineData(KeyKind.Bip32, Ethereum, "m/44'/60'/0'", RefusalCode.PolicyPath)]
    public void An_ethereum_address_too(KeyKind kind, SigningAlgorithm algorithm, string path, RefusalCode? refusal) =>
        Assert.Equal(refusal, AddressUse.CheckEthereum(kind, Policy(algorithm), DerivationPath.Parse(path).Value).Refusal?.Code);

    private static KeyPolicy Policy(SigningAlgorithm algorithm) =>
        new()
        {
            KeyId = KeyId.Parse("coins"),
            Number = 1,
            Predecessor = null,
            Quorum = 1,
            Admins = [],
            Algorithms = [algorithm],
            Paths =
            [
                .. ((string[])["m/*'/*'/0'/*/*", "m/*/*/0/*/*"]).Select(text =>
                    PathPattern.TryParse(text, out var pattern) ? pattern : throw new ArgumentException(text)
                ),
            ],
        };
}
