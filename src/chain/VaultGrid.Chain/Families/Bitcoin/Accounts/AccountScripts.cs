using System.Buffers.Binary;
using System.Runtime.CompilerServices;
using NBitcoin;
using VaultGrid.Model.Effects;

namespace VaultGrid.Chain.Bitcoin;

/// <summary>An address of an account: its branch and its number there.</summary>
internal readonly record struct Place(uint Branch, uint Index)
{
    public const uint Receiving = 0,
        Change = 1;

    public static readonly uint[] Branches = [Receiving, Change];
}

/// <summary>
/// The keys and scripts of an account, derived by NBitcoin: neither a node nor the enclave's code says where change goes.
/// </summary>
internal sealed class AccountScripts
{
    // Derived scripts are remembered for as long as the caller keeps the account.
    private static readonly ConditionalWeakTable<BitcoinAccount, AccountScripts> Remembered = [];

    private readonly BitcoinAccount _account;
    private readonly Signer[] _signers;
    private readonly Dictionary<Script, Place> _places = [];
    private uint _derived;

    private AccountScripts(BitcoinAccount account)
    {
        _account = account;
        _signers = account.Wallet is { } wallet
            ? [.. wallet.Keys.Select(cosigner => new Signer(cosigner.Key, RootedKeyPath.Parse(cosigner.Origin.Replace('h', '\''))))]
            : [new Signer(account.Key, OriginOf(account))];
    }

    public BitcoinAccount Account => _account;

    public bool IsTaproot => _account.Type == BitcoinAccountType.P2tr;

    public static AccountScripts Of(BitcoinAccount account) => Remembered.GetValue(account, static account => new AccountScripts(account));

    public Script ScriptAt(Place place) =>
        _account.Type switch
        {
            BitcoinAccountType.P2pkh => KeyAt(place).GetScriptPubKey(ScriptPubKeyType.Legacy),
            BitcoinAccountType.P2shP2wpkh => KeyAt(place).GetScriptPubKey(ScriptPubKeyType.SegwitP2SH),
            BitcoinAccountType.P2wpkh => KeyAt(place).GetScriptPubKey(ScriptPubKeyType.Segwit),
            BitcoinAccountType.P2tr => KeyAt(place).GetScriptPubKey(ScriptPubKeyType.TaprootBIP86),
            _ => WitnessScriptAt(place)!.WitHash.ScriptPubKey,
        };

    /// <summary>The script behind the hash of a nested segwit address; null for other accounts.</summary>
    public Script? RedeemScriptAt(Place place) => _account.Type == BitcoinAccountType.P2shP2wpkh ? KeyAt(place).WitHash.ScriptPubKey : null;

    /// <summary>The script of a wallet of several keys; null for other accounts.</summary>
    public Script? WitnessScriptAt(Place place) =>
        _account.Wallet is { } wallet
            ? PayToMultiSigTemplate.Instance.GenerateScriptPubKey(
                wallet.Needed,
                sort: true,
                [.. _signers.Select(signer => signer.KeyAt(place))]
            )
            : null;

    /// <summary>The place of a script among the first addresses of both branches. Derives no further than it has to.</summary>
    public Place? PlaceOf(Script script, int addresses)
    {
        lock (_places)
        {
            while (!_places.ContainsKey(script) && _derived < addresses)
                DeriveNext();
            return _places.TryGetValue(script, out var place) && place.Index < addresses ? place : null;
        }
    }

    /// <summary>The scripts of the first addresses of both branches.</summary>
    public List<Script> First(int addresses)
    {
        lock (_places)
        {
            while (_derived < addresses)
                DeriveNext();
            return [.. _places.Where(known => known.Value.Index < addresses).Select(known => known.Key)];
        }
    }

    /// <summary>The place that a PSBT names for an input or output, if the account has that script there.</summary>
    public Place? PlaceOf(PSBTCoin coin)
    {
        var path = coin.EnumerateKeyPaths().Select(key => key.Value.KeyPath.Indexes).FirstOrDefault();
        if (path is not [.., <= Place.Change and var branch, < DerivationPath.Hardened and var index])
            return null;
        var place = new Place(branch, index);
        return ScriptAt(place) == coin.GetTxOut()?.ScriptPubKey ? place : null;
    }

    /// <summary>Writes the keys, origins and scripts by which signers know an input or output as theirs.</summary>
    public void Describe(PSBTCoin coin, Place place)
    {
        (coin.RedeemScript, coin.WitnessScript) = (RedeemScriptAt(place), WitnessScriptAt(place));
        foreach (var signer in _signers)
        {
            var (key, origin) = (signer.KeyAt(place), signer.Origin.Derive(new KeyPath(place.Branch, place.Index)));
            if (IsTaproot)
            {
                // BIP-371 names the internal key, where NBitcoin's AddKeyPath would name the tweaked one.
                coin.TaprootInternalKey = key.TaprootInternalKey;
                coin.HDTaprootKeyPaths[new TaprootPubKey(key.TaprootInternalKey.ToBytes())] = new TaprootKeyPath(origin);
            }
            else
            {
                coin.HDKeyPaths[key] = origin;
            }
        }
    }

    // Zeros stand for an unknown master key. Enclaves derive by the path alone.
    private static RootedKeyPath OriginOf(BitcoinAccount account)
    {
        var fingerprint = new byte[sizeof(uint)];
        BinaryPrimitives.WriteUInt32BigEndian(fingerprint, account.MasterFingerprint ?? 0);
        return new RootedKeyPath(new HDFingerprint(fingerprint), new KeyPath((account.ImportedPath ?? account.Path).Steps.ToArray()));
    }

    private PubKey KeyAt(Place place) => _signers[0].KeyAt(place);

    private void DeriveNext()
    {
        foreach (var place in Place.Branches.Select(branch => new Place(branch, _derived)))
            _places[ScriptAt(place)] = place;
        _derived++;
    }

    private sealed class Signer(ExtendedPublicKey key, RootedKeyPath origin)
    {
        private readonly ExtPubKey[] _branches = [.. Place.Branches.Select(Convert(key).Derive)];

        public RootedKeyPath Origin => origin;

        public PubKey KeyAt(Place place) => _branches[place.Branch].Derive(place.Index).PubKey;

        private static ExtPubKey Convert(ExtendedPublicKey key) => new(new PubKey(key.PublicKey.Compressed), key.ChainCode.ToArray());
    }
}
