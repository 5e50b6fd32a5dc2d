using VaultGrid.Ceremony.Keys;
using VaultGrid.Ceremony.Tests.Authorities;
using VaultGrid.Model;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Ceremony.Tests.Keys;

/// <summary>
/// RSA-PSS signatures of devices, whose hardware chooses the salt: OpenSSL signs with each length, and reads the request for a certificate.
/// </summary>
public sealed class DeviceSaltTests
{
    private static readonly SigningKey Key = TestGrid.Rsa;
    private static readonly NodeId Node = NodeId.Parse("1/2");

    [Theory]
    [InlineData("max")]
    [InlineData("0")]
    [InlineData("20")]
    [InlineData("32")]
    [InlineData("200")]
    public void A_device_is_certified_and_believed_with_a_salt_of_any_length(string salt)
    {
        using var files = new TemporaryDirectory();
        using var passphrase = TestGrid.Secret("device");
        SigningKeyFile.Write(files["device.key"], Key, passphrase, KeyProtection.UnsafeFast);
        files.Write("pass", "device");

        var device = Key.Public.OfDevice();
        Assert.Equal(Key.Public, device);
        var statement = DeviceRequest.Statement(Node, device, TestGrid.Pins);
        var signature = Sign(files, statement, salt);
        Assert.True(device.VerifiesStatement(statement, signature));
        Assert.False(device.VerifiesStatement([.. statement, 0], signature));
        for (var at = 0; at < signature.Length; at += 29)
        {
            var changed = signature.ToArray();
            changed[at] ^= 1;
            Assert.False(device.VerifiesStatement(statement, changed));
        }

        var request = DeviceRequest.Parse(DeviceRequest.Assemble(statement, device, signature)).Value;
        File.WriteAllBytes(files["request.der"], request.Der.ToArray());
        OpenSsl.Succeeds("req", "-inform", "der", "-in", files["request.der"], "-verify", "-noout");

        // Everybody reads the device's key out of its certificate.
        using var grid = new TestGrid();
        var certificate = grid.Grid.CertifyDevice(request, Node, TestGrid.Pins, grid.Passphrase).Value.Certificate;
        Assert.True(certificate.Key.VerifiesStatement(statement, signature));
    }

    private static byte[] Sign(TemporaryDirectory files, byte[] statement, string salt)
    {
        File.WriteAllBytes(files["statement"], statement);
        OpenSsl.Succeeds(
            "dgst",
            "-sha256",
            "-sigopt",
            "rsa_padding_mode:pss",
            "-sigopt",
            $"rsa_pss_saltlen:{salt}",
            "-sign",
            files["device.key"],
            "-passin",
            $"file:{files["pass"]}",
            "-out",
            files["signature"],
            files["statement"]
        );
        return File.ReadAllBytes(files["signature"]);
    }
}
