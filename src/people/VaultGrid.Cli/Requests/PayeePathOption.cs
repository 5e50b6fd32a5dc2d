namespace VaultGrid.Cli.Requests;

/// <summary>Names the payee of a transaction that pays the same key.</summary>
internal static class PayeePathOption
{
    public static Option<DerivationPath?> Option() =>
        Inputs.Path("The payee's path in this key, for a permit with a path behind 'to'", "--payee-path");
}
