using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Model.Effects;

/// <summary>Compares an EVM transaction with the approved one that it replaces.</summary>
internal static class EvmReplacement
{
    /// <summary>True for a cancellation, false for a fee bump, and a refusal for anything else.</summary>
    /// <param name="approved">What was approved.</param>
    /// <param name="next">What is to take its place.</param>
    /// <param name="signer">The account that signs.</param>
    /// <param name="isNonceKept">Keepers sign one nonce only, so it may be another than the approved one.</param>
    public static Outcome<bool> Judge(EthereumTransaction approved, EthereumTransaction next, EthereumAddress signer, bool isNonceKept)
    {
        if (next.ChainNumber != approved.ChainNumber)
            return Neither("it is for another chain");
        if (next.Nonce != approved.Nonce && !isNonceKept)
            return Neither($"its nonce is {next.Nonce}, not {approved.Nonce}, so both could happen");
        if (Cancels(next, signer))
            return true;

        // A contract's address follows from the nonce.
        if (!(approved.To is null ? next.IsSameButForFee(approved) : next.IsSameButForFeeAndNonce(approved)))
            return Neither("a fee bump changes only gas prices and gas limit, and a cancellation sends nothing to the account itself");

        // With less gas a call may do a part of what was approved: contracts that call others go on where those run out of it.
        return next.GasLimit < approved.GasLimit ? Neither($"its gas limit is below the approved {approved.GasLimit}") : false;
    }

    // A cancellation carries nothing: no data, authorisations or blobs, and no access list, whose bytes a rollup charges beside the fee.
    public static bool Cancels(EthereumTransaction next, EthereumAddress signer) =>
        next is Eip155Transaction or Eip2930Transaction { AccessList.Count: 0 } or Eip1559Transaction { AccessList.Count: 0 }
        && next.To == signer
        && next.Value.IsZero
        && next.Data.IsEmpty;

    private static Refusal Neither(string why) => Replacement.Refused($"{Replacement.Neither}: {why}");
}
