namespace VaultGrid.Grains.Wallets;

/// <summary>What the wallet takes at most.</summary>
internal static class WalletLimits
{
    /// <summary>Payments of one account that have not ended and are in no block.</summary>
    public const int Open = 1024;

    /// <summary>The same with those that wait for their blocks to become final: fifty a second for twenty minutes.</summary>
    public const int UnderWay = 64 * 1024;

    /// <summary>Transactions of one payment that pay. As many again may cancel it.</summary>
    public const int Versions = 16;

    /// <summary>Bytes of call data: a request holds its transaction in hex.</summary>
    public const int Data = 16 * 1024;

    /// <summary>Bytes of a transaction that its caller built: room for the longest creation code (EIP-3860).</summary>
    public const int Transaction = 64 * 1024;

    /// <summary>Questions of one account that its chain's nodes have at a time.</summary>
    public const int Questions = 8;
}
