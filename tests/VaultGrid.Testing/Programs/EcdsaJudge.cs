using System.Security.Cryptography;
using System.Text;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Testing;

/// <summary>Has OpenSSL verify signatures on secp256k1, and ethers recover their addresses.</summary>
public sealed class EcdsaJudge
{
    private readonly List<string> _lines = [];

    /// <summary>Verifies a signature with OpenSSL, and keeps it for ethers.</summary>
    /// <param name="account">The key that should have signed.</param>
    /// <param name="digest">What was signed.</param>
    /// <param name="signature">The signature, with its recovery id.</param>
    public void Add(PublicKey account, Hash256 digest, EcdsaSignature signature)
    {
        var point = account.ToUncompressed();
        var parameters = new ECParameters
        {
            Curve = ECCurve.CreateFromValue("1.3.132.0.10"),
            Q = new ECPoint { X = point[1..33], Y = point[33..] },
        };
        using var openSsl = ECDsa.Create(parameters);
        Assert.True(openSsl.VerifyHash(digest.AsSpan(), signature.Compact));
        var whole = Convert.ToHexString([.. signature.Compact, (byte)(27 + signature.RecoveryId!.Value)]);
        _lines.Add($"{EthereumAddress.Of(account)} {digest} 0x{whole}");
    }

    /// <summary>Has ethers recover the address of each, in one process.</summary>
    /// <returns>The number of signatures.</returns>
    public async Task<int> AssertAllAsync()
    {
        var input = Encoding.ASCII.GetBytes(string.Join('\n', _lines));
        var verdict = await Command.RunAsync("node", ["recover.mjs"], Repository.PathOf("tests", "independent"), input);
        Assert.Equal($$"""{"passed":{{_lines.Count}},"failed":0}""", verdict.Output.Trim());
        return _lines.Count;
    }
}
