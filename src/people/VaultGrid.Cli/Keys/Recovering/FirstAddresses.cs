using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Groups;
using VaultGrid.Dealing;
using VaultGrid.Model.Effects;

namespace VaultGrid.Cli.Keys.Recovering;

/// <summary>Where the grid had a recovered key's funds: by its policy, or where the backups have none, by its kind.</summary>
internal static class FirstAddresses
{
    private const uint Count = 3;

    public static IEnumerable<DerivationPath> Paths(BackupSet set)
    {
        var kind = set.Kinds[0];
        if (!kind.HasChildKeys())
            return [];
        var accounts = Accounts(kind, set.Policy).SelectMany(account => Indices.Select(index => account.Child(0).Child(index)));

        // Unless its policy says otherwise, a taproot key signs at m.
        var others = set.Policy?.Paths.SelectMany(pattern => OtherPaths.Fill(pattern, account: 0, Count))
            ?? (kind == KeyKind.Taproot ? [DerivationPath.Master] : []);
        return accounts.Concat(others).DistinctBy(path => path.ToString());
    }

    /// <summary>The chain's name and the address; for a key that has no addresses, its public key.</summary>
    public static (string Kind, string Text) At(BackupSet set, DerivationPath path, GroupElement element)
    {
        var kind = set.Kinds[0];
        if (SignOnlyFamily.All.FirstOrDefault(one => one.Owns(path) && kind.Signs(one.TransactionAlgorithm)) is { } family)
            return (family.Namespace, family.AddressOf(path, element.Bytes)!);
        if (kind != KeyKind.Taproot && !kind.Signs(SigningAlgorithm.EthereumTransaction))
            return ("public key", Hex.Encode(element.Bytes));

        // An account that was moved into shares is at m, and keeps the addresses of its old path.
        var key = PublicKey.Parse(element.Bytes).Value;
        var telling = set.Birth?.Imported is { Path: { Depth: > 0 } old } ? old : path;
        var type = kind == KeyKind.Taproot ? BitcoinAccountType.P2tr : BitcoinAccount.TypeOf(telling);
        if (
            set.Policy is { } policy
            && policy.Allows(SigningAlgorithm.BitcoinTransaction)
            && !policy.Allows(SigningAlgorithm.EthereumTransaction)
        )
            type ??= BitcoinAccountType.P2wpkh;
        return type is { } bitcoin
            ? (bitcoin.Name(), bitcoin.AddressOf(key, BitcoinAccount.NetworkOf(telling)).ToString())
            : ("ethereum", Account.EthereumOf(key));
    }

    private static IEnumerable<uint> Indices => Enumerable.Range(0, (int)Count).Select(index => (uint)index);

    private static IEnumerable<DerivationPath> Accounts(KeyKind kind, KeyPolicy? policy)
    {
        var mark = kind.Custody() == KeyCustody.Copied ? DerivationPath.Hardened : 0;
        (uint Purpose, uint Coin, SigningAlgorithm Needs)[] usual =
        [
            (44, 60, SigningAlgorithm.EthereumTransaction),
            (BitcoinAccountType.P2wpkh.Purpose(), 0, SigningAlgorithm.EcdsaSecp256k1),
            (BitcoinAccountType.P2tr.Purpose(), 0, SigningAlgorithm.Taproot),
        ];
        return from each in usual
            let account = new DerivationPath(each.Purpose | mark, each.Coin | mark, mark)
            where kind.Signs(each.Needs) && (policy is null || policy.Paths.Any(pattern => pattern.Allows(account.Child(0).Child(0))))
            select account;
    }
}
