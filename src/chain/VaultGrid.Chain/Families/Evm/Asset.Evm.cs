namespace VaultGrid.Chain;

public sealed partial record Asset
{
    /// <summary>A chain's coin, or a token on an EVM chain.</summary>
    public Asset(string Symbol, int Decimals, EthereumAddress? Contract = null) =>
        (this.Symbol, this.Decimals, this.Contract) = (Symbol, Decimals, Contract);

    /// <summary>The token's contract on an EVM chain; null for the coin.</summary>
    /// <exception cref="InvalidOperationException">It is another family's token: use <see cref="ContractAddress"/>.</exception>
    public EthereumAddress? Contract
    {
        get => ContractAddress is null ? null : EthereumAddress.Parse(ContractAddress).Value;
        init => ContractAddress = value?.ToString();
    }

    /// <summary>The parts of a coin, or of a token on an EVM chain.</summary>
    public void Deconstruct(out string Symbol, out int Decimals, out EthereumAddress? Contract) =>
        (Symbol, Decimals, Contract) = (this.Symbol, this.Decimals, this.Contract);
}
