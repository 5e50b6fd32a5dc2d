using System.Text;
using VaultGrid.Cli.Tests.Scripts;
using VaultGrid.Crypto;
using VaultGrid.Dealing;

namespace VaultGrid.Cli.Tests.Commands;

public sealed class ImportedKeyTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("vg-import-").FullName;

    [Theory]
    [InlineData("cat key")]
    [InlineData("openssl pkcs8 -topk8 -in key -scrypt -passout pass:x -outform der")]
    [InlineData("openssl req -x509 -key key -subj /CN=x | openssl pkcs12 -export -inkey key -passout pass:x")]
    [InlineData("openssl ec -in key | openssl asn1parse | sed -n 's/.*DUMP\\]:/0x/p' | iconv -t UTF-16")]
    public async Task A_key_to_import_is_read_as_every_other(string convert)
    {
        var run = await CommandRun.OfProgramAsync(
            _directory,
            $"openssl ecparam -name secp256k1 -genkey -out key && {convert} > made && openssl ec -in key -pubout -conv_form compressed -outform der | tail -c 33 | base64"
        );
        using var passphrase = SecretBytes.Take([(byte)'x']);
        using var key = ExistingKey
            .Take(await File.ReadAllBytesAsync(Path.Combine(_directory, "made"), TestContext.Current.CancellationToken), passphrase)
            .Value;
        Assert.Equal(PublicKey.Parse(Convert.FromBase64String(run.Output)).Value, key.PublicKey);
    }

    [Fact]
    public void Every_English_vector_of_BIP_39_imports_its_master_key()
    {
        using var file = PublicVectors.Json("bip39/vectors.json");
        var vectors = file.RootElement.GetProperty("english").EnumerateArray().ToList();
        Assert.Equal(24, vectors.Count);
        foreach (var vector in vectors)
        {
            var writtenDown = $" {vector[1].GetString()!.ToUpperInvariant().Replace(" ", "\r\n\t", StringComparison.Ordinal)}\n\n";
            using var words = SecretBytes.Take(Encoding.ASCII.GetBytes(writtenDown));
            using var passphrase = SecretBytes.Take("TREZOR"u8.ToArray());
            using var expected = ExtendedPrivateKey.ParseVarTime(Encoding.ASCII.GetBytes(vector[3].GetString()!)).Value;

            using var imported = ExistingWallet.Account(words, passphrase, DerivationPath.Master).Value;

            Assert.Equal(expected.ToPublic(), imported.ToPublic());
        }
    }

    public void Dispose() => Directory.Delete(_directory, recursive: true);
}
