namespace VaultGrid.Testing.Chains;

internal static class BitcoinErrors
{
    public static RpcException WalletExists() => new(-4, "Wallet file verification failed. Database already exists.");

    public static RpcException NotFound(string words) => new(-5, words);

    public static RpcException NoSuchHeight() => new(-8, "Block height out of range");

    public static RpcException NoSuchWallet() => new(-18, "Requested wallet does not exist or is not loaded");

    public static RpcException MissingInputs() => new(-25, "bad-txns-inputs-missingorspent");

    public static RpcException Rejected(string words) => new(-26, words);

    public static RpcException AlreadyMined() => new(-27, "Transaction already in block chain");

    public static RpcException WalletLoaded() => new(-35, "Wallet is already loaded.");
}
