using VaultGrid.Crypto.Bitcoin;

namespace VaultGrid.Model.Effects;

/// <summary>
/// Whether a key can spend what is paid to one of its addresses. Where it can't, nothing shows the address: coins sent there would be
/// stuck.
/// </summary>
public static partial class AddressUse
{
    /// <summary>Checks a Bitcoin address: the key's kind, and its policy at the address's path.</summary>
    /// <param name="kind">The key's kind.</param>
    /// <param name="policy">Its policy in force.</param>
    /// <param name="path">The path of the address.</param>
    /// <param name="type">How the address locks what is paid to it.</param>
    /// <returns>
    /// Done; <see cref="RefusalCode.InputUnsupported"/> for kinds that never can; <see cref="RefusalCode.PolicyAlgorithm"/> or
    /// <see cref="RefusalCode.PolicyPath"/> where another policy would do.
    /// </returns>
    public static Outcome<Done> Check(KeyKind kind, KeyPolicy policy, DerivationPath path, BitcoinAccountType type)
    {
        ArgumentNullException.ThrowIfNull(policy);
        ArgumentNullException.ThrowIfNull(path);
        var (isTaproot, raw) =
            type == BitcoinAccountType.P2tr ? (true, SigningAlgorithm.Taproot) : (false, SigningAlgorithm.EcdsaSecp256k1);
        if (!kind.Signs(raw))
            return new Refusal(
                RefusalCode.InputUnsupported,
                $"a key of kind {kind.Name()} can't spend {(isTaproot ? "taproot" : type.Name())} outputs"
            );

        // In a PSBT an account signs for its own type of output alone; whoever signs raw hashes can spend anything.
        return policy.CheckUse(IsAddressOf(type, path) && !policy.Allows(raw) ? SigningAlgorithm.BitcoinTransaction : raw, path);
    }

    // m / purpose' / coin' / account' / branch / index, with or without the marks; or m / branch / index of an imported account.
    private static bool IsAddressOf(BitcoinAccountType type, DerivationPath path) =>
        path.Steps is [.., <= 1, < DerivationPath.Hardened]
        && (path.Depth == 2 ? type != BitcoinAccountType.P2tr : path.Depth == 5 && BitcoinAccount.TypeOf(path) == type);
}
