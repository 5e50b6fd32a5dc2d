using System.Text.RegularExpressions;
using NBitcoin;

namespace VaultGrid.Cli.Tests.Subjects;

/// <summary>
/// A wallet of another library (NBitcoin). It knows an account by the descriptor that a command printed, and makes PSBTs that spend from
/// it.
/// </summary>
internal sealed partial class WatchingWallet
{
    private const long Fee = 20_000;

    private readonly ScriptPubKeyType _type;
    private readonly HDFingerprint _master;
    private readonly KeyPath _path;
    private readonly IHDKey _account;

    public WatchingWallet(string descriptor)
    {
        var parts = Descriptor().Match(descriptor);
        Assert.True(parts.Success, descriptor);
        _type = parts.Groups["type"].Value switch
        {
            "pkh(" => ScriptPubKeyType.Legacy,
            "sh(wpkh(" => ScriptPubKeyType.SegwitP2SH,
            "wpkh(" => ScriptPubKeyType.Segwit,
            _ => ScriptPubKeyType.TaprootBIP86,
        };
        _master = HDFingerprint.Parse(parts.Groups["master"].Value);
        _path = KeyPath.Parse(parts.Groups["path"].Value.Replace('h', '\''));
        var key = parts.Groups["key"].Value;
        _account = new BitcoinExtPubKey(
            key,
            key.StartsWith("xpub", StringComparison.Ordinal) ? Network.Main : Network.RegTest
        ).ExtPubKey.AsHDKeyCache();
    }

    /// <summary>The script of an address: branch 0 receives, branch 1 takes change.</summary>
    public Script ScriptAt(uint branch, uint index) => KeyAt(branch, index).GetScriptPubKey(_type);

    /// <summary>
    /// A PSBT that spends outputs of earlier transactions, pays half of it to somebody and returns the rest, but for a fee.
    /// </summary>
    /// <param name="coins">The places of the addresses, and the transactions that pay to them.</param>
    /// <param name="payee">Who is paid.</param>
    /// <param name="others">A transaction whose first output somebody else spends in it too.</param>
    public PSBT Spend(IReadOnlyList<(uint Branch, uint Index, Transaction Paid)> coins, Script payee, Transaction? others = null)
    {
        var spend = Network.RegTest.CreateTransaction();
        spend.Version = 2;
        var outputs = coins
            .Select(coin =>
                coin.Paid.Outputs.AsIndexedOutputs().First(output => output.TxOut.ScriptPubKey == ScriptAt(coin.Branch, coin.Index))
            )
            .ToList();
        foreach (var output in outputs)
            spend.Inputs.Add(new OutPoint(coins[outputs.IndexOf(output)].Paid, output.N));
        if (others is not null)
            spend.Inputs.Add(new OutPoint(others, 0));
        var total = outputs.Sum(output => output.TxOut.Value.Satoshi) + (others?.Outputs[0].Value.Satoshi ?? 0);
        spend.Outputs.Add(Money.Satoshis(total / 2), payee);
        spend.Outputs.Add(Money.Satoshis(total - (total / 2) - Fee), ScriptAt(1, 7));

        var psbt = PSBT.FromTransaction(spend, Network.RegTest);
        for (var i = 0; i < coins.Count; i++)
        {
            var input = psbt.Inputs[i];
            input.NonWitnessUtxo = coins[i].Paid;
            if (_type != ScriptPubKeyType.Legacy)
                input.WitnessUtxo = outputs[i].TxOut;
            if (_type == ScriptPubKeyType.SegwitP2SH)
                input.RedeemScript = KeyAt(coins[i].Branch, coins[i].Index).WitHash.ScriptPubKey;
            AddOrigin(input, coins[i].Branch, coins[i].Index);
        }

        if (others is not null)
            (psbt.Inputs[coins.Count].NonWitnessUtxo, psbt.Inputs[coins.Count].WitnessUtxo) = (others, others.Outputs[0]);
        AddOrigin(psbt.Outputs[1], 1, 7);
        return psbt;
    }

    private PubKey KeyAt(uint branch, uint index) => _account.Derive(new KeyPath(branch, index))!.GetPublicKey();

    /// <summary>Names the key at a place as that of an input or output.</summary>
    public void AddOrigin(PSBTCoin coin, uint branch, uint index)
    {
        var (key, origin) = (KeyAt(branch, index), new RootedKeyPath(_master, _path.Derive(branch).Derive(index)));
        if (_type != ScriptPubKeyType.TaprootBIP86)
        {
            coin.HDKeyPaths.Add(key, origin);
            return;
        }

        coin.TaprootInternalKey = key.TaprootInternalKey;
        coin.HDTaprootKeyPaths.Add(key.GetTaprootFullPubKey().OutputKey, new TaprootKeyPath(origin));
    }

    [GeneratedRegex(@"^(?<type>pkh\(|wpkh\(|sh\(wpkh\(|tr\()\[(?<master>[0-9a-f]{8})/(?<path>[0-9h/]+)\](?<key>[A-Za-z0-9]+)/0/\*\)")]
    private static partial Regex Descriptor();
}
