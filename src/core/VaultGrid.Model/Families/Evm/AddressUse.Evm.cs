namespace VaultGrid.Model.Effects;

public static partial class AddressUse
{
    /// <summary>Checks an Ethereum address: the key's kind, and its policy at the address's path.</summary>
    public static Outcome<Done> CheckEthereum(KeyKind kind, KeyPolicy policy, DerivationPath path)
    {
        ArgumentNullException.ThrowIfNull(policy);
        return kind.Signs(SigningAlgorithm.EthereumTransaction)
            ? policy.CheckUse(SigningAlgorithm.EthereumTransaction, path)
            : new Refusal(RefusalCode.InputUnsupported, $"a key of kind {kind.Name()} can't sign for Ethereum");
    }
}
