using VaultGrid.Model.Effects;

namespace VaultGrid.Chain.Bitcoin;

/// <summary>The scripts of an account, derived here: no node is asked where change goes.</summary>
internal static class AccountScripts
{
    public const uint Receiving = 0, Change = 1;

    // An extended key doesn't tell its master's fingerprint. Signers derive by the path.
    private const uint UnknownMaster = 0;

    public static string Descriptor(this BitcoinAccount account, uint branch) =>
        account.Wallet?.Of(branch) ?? OutputDescriptor.Of(account.Type, account.Network, UnknownMaster, account.Path, account.Key, branch);

    public static ScriptOrigin OriginAt(this BitcoinAccount account, uint branch, uint index)
    {
        if (account.Wallet is { } wallet)
        {
            var script = wallet.ScriptAt(branch, index).Value;
            return new(LockingScript.P2wsh(script.Span), [.. wallet.Keys.Select(cosigner => OriginOf(cosigner, branch, index))]) { Inner = script };
        }

        var key = account.Key.Derive(branch, index).Value.PublicKey;
        var written = account.Type == BitcoinAccountType.P2tr ? key.Compressed[1..] : key.Compressed;
        return new(account.Type.ScriptOf(key), [new(written.ToArray(), UnknownMaster, account.Path.Child(branch).Child(index))])
        {
            Inner = account.Type == BitcoinAccountType.P2shP2wpkh ? LockingScript.P2wpkh(key).Bytes : default,
        };
    }

    /// <summary>The virtual bytes of a transaction of the account once it is signed, at most.</summary>
    public static int SignedSize(this BitcoinAccount account, int inputs, IReadOnlyCollection<LockingScript> outputs)
    {
        const int VersionAndLockTime = 8, Amount = 8, SegwitMarker = 2;
        var bytes = VersionAndLockTime + CountLength(inputs) + CountLength(outputs.Count) + outputs.Sum(script => Amount + CountLength(script.Bytes.Length) + script.Bytes.Length);
        return bytes + ((SegwitMarker + (inputs * account.InputWeight()) + 3) / 4);
    }

    public static int InputWeight(this BitcoinAccount account)
    {
        const int Unsigned = 4 * 41, PushedSignature = 73, PushedKey = 34;
        if (account.Wallet is not { } wallet) return Unsigned + account.Type.SigningWeight();

        // The number of items, CHECKMULTISIG's empty one, the signatures, and the script with its three opcodes.
        var script = 3 + (wallet.Keys.Length * PushedKey);
        return Unsigned + 2 + (wallet.Needed * PushedSignature) + CountLength(script) + script;
    }

    private static int CountLength(int count) => count < 0xFD ? 1 : 3;

    private static KeyOrigin OriginOf(Cosigner cosigner, uint branch, uint index) => new(
        cosigner.Key.Derive(branch, index).Value.PublicKey.Compressed.ToArray(),
        Convert.ToUInt32(cosigner.Origin[..8], 16),
        DerivationPath.Parse($"m{cosigner.Origin[8..].Replace('h', '\'')}").Value.Child(branch).Child(index));
}
