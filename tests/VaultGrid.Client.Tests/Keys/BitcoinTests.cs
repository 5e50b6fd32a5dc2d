using NBitcoin;

namespace VaultGrid.Client.Tests;

/// <summary>A PSBT of another library is signed through the handle, and that library's interpreter accepts the transaction.</summary>
public sealed class BitcoinTests(KeyGrid grid)
{
    [Theory]
    [InlineData(KeyKind.Bip32, "m/84'/0'/0'", ScriptPubKeyType.Segwit)]
    [InlineData(KeyKind.Ecdsa, "m/84/0/0", ScriptPubKeyType.Segwit)]
    [InlineData(KeyKind.Taproot, "m/86/0/0", ScriptPubKeyType.TaprootBIP86)]
    public async Task Every_input_of_a_PSBT_is_signed(KeyKind kind, string account, ScriptPubKeyType type)
    {
        var policy = grid.Policy(NewName(), SigningAlgorithm.BitcoinTransaction, account + "/*/*");
        var key = await grid
            .Desk.OpenAsync(kind.IsShared() ? await grid.ShareAsync(policy, kind) : await grid.CopyAsync(policy), Cancel)
            .Must();
        var (root, wallet) = (await ExtendedAsync(key, "m"), await ExtendedAsync(key, account));
        var (paid, spend) = (Network.Main.CreateTransaction(), Network.Main.CreateTransaction());
        paid.Inputs.Add(new OutPoint(uint256.One, 0));
        PubKey[] owners = [wallet.Derive(0).Derive(0).PubKey, wallet.Derive(0).Derive(1).PubKey];
        foreach (var owner in owners)
            paid.Outputs.Add(Money.Satoshis(100_000), owner.GetScriptPubKey(type));
        spend.Inputs.Add(new OutPoint(paid, 0));
        spend.Inputs.Add(new OutPoint(paid, 1));
        spend.Outputs.Add(Money.Satoshis(190_000), root.PubKey.WitHash.ScriptPubKey);
        var psbt = PSBT.FromTransaction(spend, Network.Main);
        for (var i = 0; i < owners.Length; i++)
        {
            var (input, origin) = (psbt.Inputs[i], new RootedKeyPath(root.PubKey.GetHDFingerPrint(), KeyPath.Parse($"{account}/0/{i}")));
            (input.NonWitnessUtxo, input.WitnessUtxo) = (paid, paid.Outputs[i]);
            if (type == ScriptPubKeyType.Segwit)
                input.HDKeyPaths.Add(owners[i], origin);
            else
                input.HDTaprootKeyPaths.Add(owners[i].TaprootInternalKey.AsTaprootPubKey(), new TaprootKeyPath(origin));
        }

        var asked = new SignInput(SigningAlgorithm.BitcoinTransaction, psbt.ToBytes()) { Path = PathOf(account) };
        var pending = await key.SignAsync(asked, ByApprovals, Cancel).Pending();
        await grid.ApproveAsync(pending, 0);
        await grid.ApproveAsync(pending, 1);
        var signed = await key.ResumeAsync(pending.Request, Cancel).Signed();

        Assert.Equal([PathOf(account + "/0/0"), PathOf(account + "/0/1")], signed.Parts.Select(part => part.Path));
        var validator = Transaction.Load(signed.Transaction!.Value.ToArray(), Network.Main).CreateValidator([.. paid.Outputs]);
        Assert.All([0, 1], input => Assert.Null(validator.ValidateInput(input).Error));
    }

    private static async Task<ExtPubKey> ExtendedAsync(IKey key, string path) =>
        ExtPubKey.Parse((await key.GetPublicKeyAsync(PathOf(path), Cancel).Must()).Extended!.ToString(), Network.Main);
}
