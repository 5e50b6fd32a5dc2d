namespace VaultGrid.Crypto.Ethereum;

/// <summary>
/// Transaction type 4 (EIP-7702): gives accounts the code of a contract, by the authorisations of their keys. They stay in force even if
/// the call fails.
/// </summary>
public sealed class Eip7702Transaction : FeeMarketTransaction
{
    internal const byte Type = 0x04;

    /// <summary>Who gets which code; at least one.</summary>
    public required IReadOnlyList<Eip7702Authorization> Authorizations { get; init; }

    internal override byte? TypeByte => Type;

    internal override IEnumerable<RlpItem> Fields() =>
        [.. base.Fields(), RlpItem.ListOf(Authorizations.Select(authorization => authorization.ToRlp()))];

    private protected override Outcome<EthereumTransaction> CheckedForm()
    {
        if (To is null)
            return Malformed("a transaction of type 4 can't create a contract (EIP-7702)");
        return Authorizations.Count == 0 ? Malformed("a transaction of type 4 has no authorisation (EIP-7702)") : base.CheckedForm();
    }
}
