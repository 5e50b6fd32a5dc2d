using VaultGrid.Client;
using VaultGrid.Crypto;
using VaultGrid.LocalGrid;
using VaultGrid.Model;

namespace VaultGrid.System.Tests;

internal static class GridSigning
{
    /// <summary>Has a digest approved and signed through the relay, and verifies the signature.</summary>
    public static async Task SignAsync(LocalVaultGrid grid, KeyStatus key)
    {
        var digest = Hash256.Sha256("signed far away"u8);
        var request = grid.Requests.Sign(key, DerivationPath.Parse("m/44'/60'/0'/0/0").Value, new SigningSubject.Digest(digest), "test");
        var signed = (await grid.Requests.DoAsync(request, null, 2, default)).Signature!;
        Assert.True(
            PublicKey.Parse(signed.PublicKey.Span).Value.Verify(digest.AsSpan(), EcdsaSignature.FromDer(signed.Signature.Span).Value)
        );
    }
}
