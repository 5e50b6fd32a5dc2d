namespace VaultGrid.Model;

public static partial class DepositPaths
{
    /// <summary>The parent of all deposit addresses of an account: that of an Ethereum address, or Bitcoin's receiving branch.</summary>
    [Obsolete("Use ChainFamily.DepositBranchOf.")]
    public static DerivationPath BranchOf(DerivationPath account, bool isBitcoin) =>
        isBitcoin ? BitcoinFamily.Instance.DepositBranchOf(account) : EvmFamily.Instance.DepositBranchOf(account);
}
