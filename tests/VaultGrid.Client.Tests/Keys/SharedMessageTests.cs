using System.Text;

namespace VaultGrid.Client.Tests;

/// <summary>
/// An <c>ecdsa</c> key signs the messages of both chains. The handle verifies each signature under the account that it derives.
/// </summary>
public sealed class SharedMessageTests(KeyGrid grid)
{
    private const string Typed = """
        {"types":{"EIP712Domain":[{"name":"name","type":"string"}],"Note":[{"name":"text","type":"string"}]},
         "primaryType":"Note","domain":{"name":"test"},"message":{"text":"hello"}}
        """;

    [Theory]
    [InlineData(SigningAlgorithm.EthereumTypedData, "m/44/60/0/0/0", Typed)]
    [InlineData(SigningAlgorithm.EthereumMessage, "m/44/60/0/0/0", "hello")]
    [InlineData(SigningAlgorithm.BitcoinMessage, "m/84/0/0/0/0", "hello")]
    [InlineData(SigningAlgorithm.BitcoinMessageLegacy, "m/44/0/0/0/0", "hello")]
    public async Task Approved_message_is_signed_by_its_account(SigningAlgorithm algorithm, string path, string text)
    {
        var key = await grid.Desk.OpenAsync(await grid.ShareAsync(grid.Policy(NewName(), algorithm, path), KeyKind.Ecdsa), Cancel).Must();
        var asked = new SignInput(algorithm, Encoding.UTF8.GetBytes(text)) { Path = PathOf(path) };
        var pending = await key.SignAsync(asked, ByApprovals, Cancel).Pending();
        await grid.ApproveAsync(pending, 0);
        await grid.ApproveAsync(pending, 1);

        var signed = await key.ResumeAsync(pending.Request, Cancel).Signed();
        var account = await key.GetPublicKeyAsync(PathOf(path), Cancel).Must();
        Assert.Equal(account.Bytes.ToArray(), Assert.Single(signed.Parts).PublicKey.ToArray());
    }
}
