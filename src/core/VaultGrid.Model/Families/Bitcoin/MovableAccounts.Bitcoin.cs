using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Model.Effects;

namespace VaultGrid.Model;

public static partial class MovableAccounts
{
    private const uint TaprootPurpose = 86;

    /// <summary>
    /// Checks what an account at <c>m</c> is to sign. There the PSBT itself tells the network, and a signature is valid on every one, so
    /// real coins could pass as test coins.
    /// </summary>
    /// <returns>Done, or <c>request.malformed</c>.</returns>
    public static Outcome<Done> CheckNetwork(BirthRecord birth, SigningReading reading)
    {
        ArgumentNullException.ThrowIfNull(birth);
        ArgumentNullException.ThrowIfNull(reading);
        var isOfTest = birth.Imported is { } origin && BitcoinAccount.NetworkOf(origin.Path) != BitcoinNetwork.Mainnet;
        return isOfTest || reading.Chain != $"bitcoin:{BitcoinNetwork.Testnet.Name()}"
            ? default(Done)
            : new Refusal(
                RefusalCode.RequestMalformed,
                $"the PSBT names its keys by paths of a test network, and '{birth.KeyId}' was not imported from one"
            );
    }

    /// <summary>Checks that ECDSA can spend from an account, wherever it comes from; <c>input.unsupported</c>.</summary>
    public static Outcome<Done> CheckSpendable(DerivationPath path)
    {
        ArgumentNullException.ThrowIfNull(path);
        return path.Steps is [var purpose, ..] && (purpose & ~DerivationPath.Hardened) == TaprootPurpose
            ? new Refusal(
                RefusalCode.InputUnsupported,
                $"{path} is a Taproot account, which ECDSA can't spend: send its coins to a shared key of scheme taproot"
            )
            : default(Done);
    }
}
