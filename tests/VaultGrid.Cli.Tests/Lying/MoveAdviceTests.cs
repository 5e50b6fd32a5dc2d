using VaultGrid.Cli.Tests.Scripts;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary>Whoever moves a key is told what the new one won't spend, before they delete the old one.</summary>
public sealed class MoveAdviceTests(LyingGrid grid) : LyingGridTest(grid)
{
    private const string Rest = $"--holders 1/1,1/2,1/3 {GridUser.Admins} --purpose test";
    private const string Words = "--import-mnemonic words.txt --wrap-key wrap.json --authorities \"$C/authorities.pem\"";

    [Fact]
    public async Task What_only_the_old_key_can_sign_is_named()
    {
        const string Paths = "--allow-path \"m/84'/0'/*'/*/*\" --allow-path \"m/84'/0'/0'/7'/*\"";
        await User.EnactAsync($"vaultgrid key create wide --cluster 1 --algorithm ecdsa-secp256k1 {Paths} {GridUser.Admins}");

        var narrow = await User.RunAsync(
            $"vaultgrid key move narrow --from 1/wide --account \"m/84'/0'/0'\" --allow-path 'm/0/*' {Rest} --out narrow.json"
        );
        Assert.Contains("can't spend from Taproot addresses", narrow.Error, StringComparison.Ordinal);
        Assert.Contains("can't sign at m/84'/0'/0'/7'/*", narrow.Error, StringComparison.Ordinal);
        Assert.Contains("leaves out ecdsa-secp256k1", narrow.Error, StringComparison.Ordinal);
        Assert.Contains("leaves out m/*/*", narrow.Error, StringComparison.Ordinal);

        var whole = await User.RunAsync(
            $"vaultgrid key move whole --from 1/wide --account \"m/84'/0'/1'\" --algorithm ecdsa-secp256k1 {Rest} --out whole.json"
        );
        Assert.DoesNotContain("leaves out", whole.Error, StringComparison.Ordinal);
        Assert.DoesNotContain("can't sign at", whole.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Bitcoin_account_of_a_wallet_needs_its_algorithm_and_its_change()
    {
        await WordsAsync("savings");
        const string Move = $"vaultgrid key move savings {Words} --import-path \"m/84'/0'/0'\" {Rest}";

        var plain = await User.RunAsync($"{Move} --out plain.json");
        Assert.Contains("--algorithm bitcoin-transaction", plain.Error, StringComparison.Ordinal);
        Assert.Contains("every copy of the words, once the new key is backed up", plain.Output, StringComparison.Ordinal);

        var fit = await User.RunAsync($"{Move} --algorithm bitcoin-transaction --allow-path 'm/*/*' --out fit.json");
        Assert.DoesNotContain("--algorithm bitcoin-transaction", fit.Error, StringComparison.Ordinal);
    }

    [Theory, InlineData("m"), InlineData("m/44'/60'/0'/0")]
    public async Task Wallet_gives_away_no_more_than_an_account(string path)
    {
        await WordsAsync("savings");
        await User.FailAsync($"vaultgrid key move savings {Words} --import-path \"{path}\" {Rest} --out move.json", "hardened step");
    }

    private Task<CommandRun> WordsAsync(string name) =>
        User.RunAsync(
            "echo 'test test test test test test test test test test test junk' > words.txt; "
                + $"vaultgrid threshold wrap-key 1/2 --key {name} --out wrap.json"
        );
}
