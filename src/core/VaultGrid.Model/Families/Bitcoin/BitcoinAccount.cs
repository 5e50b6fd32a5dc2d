using VaultGrid.Crypto.Bitcoin;

namespace VaultGrid.Model.Effects;

/// <summary>
/// An account of Bitcoin wallets (BIP-44): receiving addresses at <c>0/*</c> below it, change at <c>1/*</c>, all locked the same way.
/// </summary>
public sealed class BitcoinAccount
{
    /// <summary>The greatest index that a change output may have: beyond, nobody who restores the wallet would look for it.</summary>
    public const uint GreatestIndex = 1_000_000;

    // As many as OP_CHECKMULTISIG takes.
    private const int MostKeys = 20;

    private const uint Receiving = 0,
        Change = 1,
        TestCoin = 1;

    private readonly ExtendedPublicKey[] _branches;

    private BitcoinAccount(
        DerivationPath path,
        ExtendedPublicKey key,
        ExtendedPublicKey[] branches,
        BitcoinAccountType type,
        BitcoinNetwork network,
        MultisigWallet? wallet = null
    ) => (Path, Key, _branches, Type, Network, Wallet) = (path, key, branches, type, network, wallet);

    /// <summary>Where it is, from the master key: <c>m/84'/0'/0'</c>, or <c>m/84/0/0</c> of a key without hardened children.</summary>
    public DerivationPath Path { get; }

    /// <summary>Where an account at <c>m</c> was before it was imported. PSBTs name its keys by that path.</summary>
    public DerivationPath? ImportedPath { get; private init; }

    /// <summary>Its extended public key.</summary>
    public ExtendedPublicKey Key { get; }

    /// <summary>How it locks its outputs.</summary>
    public BitcoinAccountType Type { get; }

    /// <summary>The wallet of several keys that it signs for; null for one of its own.</summary>
    public MultisigWallet? Wallet { get; }

    /// <summary>
    /// Its network. Paths tell main from test networks only: coin type 1 is <see cref="BitcoinNetwork.Testnet"/> here until
    /// <see cref="On"/> says that it is regtest. Signatures are the same on both.
    /// </summary>
    public BitcoinNetwork Network { get; }

    /// <summary>The fingerprint of the master key, for PSBTs that are built for it; null where unknown. No check relies on it.</summary>
    public uint? MasterFingerprint { get; private init; }

    /// <summary>The network as effects name it, such as <c>bitcoin:mainnet</c>.</summary>
    public string Chain => $"bitcoin:{Network.Name()}";

    /// <summary>The account at a path by BIP-44, 49, 84 or 86.</summary>
    /// <returns>The account, or <see cref="RefusalCode.InputUnsupported"/>: the path says neither type nor network.</returns>
    public static Outcome<BitcoinAccount> Of(DerivationPath path, ExtendedPublicKey key)
    {
        ArgumentNullException.ThrowIfNull(path);
        return TypeOfAccount(path).Then(type => Of(path, key, type, NetworkOf(path)));
    }

    /// <summary>The account at <c>m</c> of an imported key, with the type and network of its old path.</summary>
    /// <param name="importedPath">The path of the key's <see cref="ImportOrigin"/>.</param>
    /// <param name="key">The extended public key at <c>m</c>.</param>
    /// <returns>The account, or <see cref="RefusalCode.InputUnsupported"/>: the old path is no account of Bitcoin.</returns>
    public static Outcome<BitcoinAccount> Imported(DerivationPath importedPath, ExtendedPublicKey key)
    {
        ArgumentNullException.ThrowIfNull(importedPath);
        return TypeOfAccount(importedPath)
            .Then(type => Of(DerivationPath.Master, key, type, NetworkOf(importedPath)))
            .Then<BitcoinAccount>(account => account.With(account.Network, null, importedPath));
    }

    /// <summary>The account that signs a message at a path, given the extended public key that the request names.</summary>
    internal static Outcome<BitcoinAccount> OfMessage(DerivationPath path, ExtendedPublicKey key, BitcoinMessageFormat format)
    {
        if (key.Depth > 0 || path.Depth != 2)
            return Of(new DerivationPath(path.Steps[..Math.Min(key.Depth, path.Depth)]), key);

        // Below an account at m no path tells the type, so each format signs for the address that it was made for.
        var type = format == BitcoinMessageFormat.Simple ? BitcoinAccountType.P2wpkh : BitcoinAccountType.P2pkh;
        return Of(DerivationPath.Master, key, type, BitcoinNetwork.Mainnet);
    }

    /// <summary>An account at any path, whose type and network the caller knows.</summary>
    /// <returns>
    /// The account, or <see cref="RefusalCode.InputMalformed"/>: the extended key is of another path, or the type takes a wallet.
    /// </returns>
    public static Outcome<BitcoinAccount> Of(DerivationPath path, ExtendedPublicKey key, BitcoinAccountType type, BitcoinNetwork network) =>
        type == BitcoinAccountType.P2wsh
            ? new Refusal(RefusalCode.InputMalformed, "an account that is one of several keys needs the wallet that they make")
            : Of(path, key, type, network, wallet: null);

    private static Outcome<BitcoinAccount> Of(
        DerivationPath path,
        ExtendedPublicKey key,
        BitcoinAccountType type,
        BitcoinNetwork network,
        MultisigWallet? wallet
    )
    {
        ArgumentNullException.ThrowIfNull(path);
        ArgumentNullException.ThrowIfNull(key);
        if (key.Depth != path.Depth || key.ChildNumber != (path.Depth == 0 ? 0 : path.Steps[^1]))
            return new Refusal(RefusalCode.InputMalformed, $"the extended public key isn't the one at {path}");
        if (!key.Derive(Receiving).Is(out var receiving, out var refusal) || !key.Derive(Change).Is(out var change, out refusal))
            return refusal;
        return new BitcoinAccount(path, key, [receiving, change], type, network, wallet);
    }

    /// <summary>An account whose key is one of a wallet's.</summary>
    /// <param name="path">Where it is, such as <c>m/48'/0'/0'/2'</c>.</param>
    /// <param name="key">Its extended public key.</param>
    /// <param name="wallet">The wallet.</param>
    /// <returns>The account, or <see cref="RefusalCode.InputMalformed"/>: the key is of another path, or none of the wallet's.</returns>
    public static Outcome<BitcoinAccount> Of(DerivationPath path, ExtendedPublicKey key, MultisigWallet wallet)
    {
        ArgumentNullException.ThrowIfNull(wallet);
        return wallet.Keys.Any(cosigner => cosigner.Key.Equals(key))
            ? Of(path, key, BitcoinAccountType.P2wsh, wallet.IsTest ? BitcoinNetwork.Testnet : BitcoinNetwork.Mainnet, wallet)
            : new Refusal(RefusalCode.InputMalformed, $"the key at {path} is none of the wallet's {wallet.Keys.Length}");
    }

    /// <summary>The type of account that a path belongs to; null for paths of nothing or of other coins.</summary>
    public static BitcoinAccountType? TypeOf(DerivationPath path)
    {
        ArgumentNullException.ThrowIfNull(path);
        if (path.Depth < 2 || Number(path.Steps[1]) > TestCoin)
            return null;
        foreach (var type in BitcoinAccountTypes.OfOneKey)
            if (type.Purpose() == Number(path.Steps[0]))
                return type;
        return null;
    }

    /// <summary>The network of a path's addresses: <see cref="BitcoinNetwork.Testnet"/> below <c>m/84'/1'</c> and the like.</summary>
    public static BitcoinNetwork NetworkOf(DerivationPath path) =>
        TypeOf(path) is not null && Number(path.Steps[1]) == TestCoin ? BitcoinNetwork.Testnet : BitcoinNetwork.Mainnet;

    /// <summary>The same account on another test network.</summary>
    /// <exception cref="ArgumentException">One of the two is the main network.</exception>
    public BitcoinAccount On(BitcoinNetwork network) =>
        network == Network || (network != BitcoinNetwork.Mainnet && Network != BitcoinNetwork.Mainnet)
            ? With(network, MasterFingerprint, ImportedPath)
            : throw new ArgumentException($"{Path} is an account on {Network.Name()}.", nameof(network));

    /// <summary>The same account with its master key's fingerprint, by which hardware signers find their inputs in a PSBT.</summary>
    public BitcoinAccount WithMasterFingerprint(uint? fingerprint) => With(Network, fingerprint, ImportedPath);

    /// <summary>The key at a place, such as <c>0/7</c> or <c>1/0</c>.</summary>
    internal PublicKey? KeyAt(AccountPlace place) =>
        _branches[place.Branch].Derive(place.Index).Is(out var key, out _) ? key.PublicKey : null;

    /// <summary>The script that locks what is paid to a place.</summary>
    internal LockingScript? ScriptAt(AccountPlace place) =>
        Wallet is null
            ? KeyAt(place) is { } key
                ? Type.ScriptOf(key)
                : null
            : Wallet.ScriptAt(place.Branch, place.Index).Is(out var script, out _)
                ? LockingScript.P2wsh(script.Span)
                : null;

    /// <summary>
    /// The place below this account that a key is said to come from, by its whole path or by one that starts here; null where it leads
    /// elsewhere.
    /// </summary>
    internal AccountPlace? PlaceOf(DerivationPath path)
    {
        // Wallets go on naming the keys of an imported account, which is at m, by their old paths.
        var below =
            Path.Depth == 0 ? path.Steps[Math.Max(0, path.Depth - 2)..]
            : path.StartsWith(Path) ? path.Steps[Path.Depth..]
            : path.Steps;
        return below is [Receiving or Change, < DerivationPath.Hardened] ? new AccountPlace(below[0], below[1]) : null;
    }

    /// <summary>
    /// The keys of an input or output that are said to come from below this account, with those that are there. No more than a script of it
    /// has: each takes a derivation, and a PSBT has room for tens of thousands. Of one key there may be two, since taproot's have fields of
    /// their own.
    /// </summary>
    internal IEnumerable<(KeyOrigin Said, AccountPlace Place, PublicKey Key)> Below(IEnumerable<KeyOrigin> keys)
    {
        foreach (
            var (origin, place) in keys.Select(origin => (origin, PlaceOf(origin.Path)))
                .Where(said => said.Item2 is not null)
                .Take(Wallet is null ? 2 : MostKeys)
        )
            if (KeyAt(place!.Value) is { } key)
                yield return (origin, place.Value, key);
    }

    /// <summary>The whole path of a place.</summary>
    internal DerivationPath PathOf(AccountPlace place) => Path.Child(place.Branch).Child(place.Index);

    private BitcoinAccount With(BitcoinNetwork network, uint? fingerprint, DerivationPath? importedPath) =>
        new(Path, Key, _branches, Type, network, Wallet) { MasterFingerprint = fingerprint, ImportedPath = importedPath };

    private static Outcome<BitcoinAccountType> TypeOfAccount(DerivationPath path)
    {
        if (path.Depth == 3 && TypeOf(path) is { } type)
            return type;
        return new Refusal(
            RefusalCode.InputUnsupported,
            $"{path} is no account of Bitcoin: those are m/44'/0'/N', m/49'/0'/N', m/84'/0'/N' and m/86'/0'/N', with 1' in the middle on test networks"
        );
    }

    private static uint Number(uint step) => step & ~DerivationPath.Hardened;
}

/// <summary>A place below an account.</summary>
/// <param name="Branch">0 for receiving, 1 for change.</param>
/// <param name="Index">Which of them.</param>
internal readonly record struct AccountPlace(uint Branch, uint Index)
{
    public bool IsChange => Branch == 1;
}
