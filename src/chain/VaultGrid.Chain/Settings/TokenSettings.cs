namespace VaultGrid.Chain;

/// <summary>An ERC-20 token. Anybody can deploy a contract under any symbol, so tokens are known by configuration alone.</summary>
public sealed class TokenSettings
{
    /// <summary>Its contract.</summary>
    public string Address { get; set; } = "";

    /// <summary>Digits behind the point of its amounts. The contract is asked to confirm them before a transfer is built.</summary>
    public int? Decimals { get; set; }
}
