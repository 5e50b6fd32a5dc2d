using System.Text.Json.Nodes;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Lying.Signatures;

/// <summary><c>verify signature</c> reads what <c>sign</c> and <c>key sign</c> write, as those need who can't sign with pins.</summary>
public sealed class SavedAnswerTests(LyingGrid grid) : LyingGridTest(grid)
{
    [Theory]
    [InlineData(Signed.TypedData, "ethereumSignature"), InlineData(Signed.Taproot, "signature")]
    [InlineData(Signed.Psbt, "transaction"), InlineData(Signed.BitcoinMessage, "signature")]
    public async Task What_sign_saved_verifies_until_its_result_is_swapped(Signed what, string result)
    {
        var (desk, account) = (new SigningDesk(User, Real), SigningDesk.AccountOf(KeyCustody.Copied, what, 0));
        var key = await desk.KeyAsync(KeyCustody.Copied, what);
        var (asked, other) = (await desk.SignAsync(key, what, account, 1), await desk.SignAsync(key, what, account, 2));
        var (saved, others) = (await SaveAsync(asked), await SaveAsync(other));
        var verify = $"vaultgrid verify signature signed.json --request {asked.File}";
        var signer = $"--xpub {await desk.XpubAsync(key, account)} --xpub-path \"{account}\"";

        await File.WriteAllTextAsync(User.PathOf("signed.json"), saved.ToJsonString(), Cancel);
        Assert.Empty((await User.RunAsync($"{verify} {signer}")).Error);

        saved[result] = others[result]!.DeepClone();
        await File.WriteAllTextAsync(User.PathOf("signed.json"), saved.ToJsonString(), Cancel);
        await User.FailAsync(verify, "doesn't verify");

        await User.RunAsync($"vaultgrid key sign 1/{asked.Key} --resume {asked.File} --json > signed.json");
        Assert.Empty((await User.RunAsync($"{verify} {signer}")).Error);
        await User.FailAsync($"vaultgrid verify signature signed.json --request {other.File}", "doesn't verify");
    }

    private Task<JsonNode> SaveAsync(SignedRequest signed) => User.JsonAsync($"unset VAULTGRID_PINS; vaultgrid sign {signed.Approved}");
}
