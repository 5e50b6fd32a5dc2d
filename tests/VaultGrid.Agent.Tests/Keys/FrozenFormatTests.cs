using System.Security.Cryptography;
using System.Text;

namespace VaultGrid.Agent.Tests;

/// <summary>Bytes as docs/reference/formats.md has them, written out without the code that makes them.</summary>
public sealed class FrozenFormatTests(AgentGrid grid)
{
    private static readonly string Ones = new('1', 64);

    [Fact]
    public void Filed_request_has_frozen_bytes()
    {
        var frozen =
            $"01{Ones[..32]}0000000000000002000000006b000000{Text("taproot")}{Text("m/0/7")}{Text("none")}00000002aabb000000027b7d";
        var input = new SignInput(SigningAlgorithm.Taproot, Convert.FromHexString("aabb"))
        {
            Path = DerivationPath.Parse("m/0/7").Value,
            Tweak = TaprootTweak.None,
        };
        var filed = new FiledRequest(Guid.Parse(Ones[..32]), 2, DateTimeOffset.FromUnixTimeSeconds(0x6b000000), input, "{}"u8.ToArray());

        Assert.Equal(frozen, Convert.ToHexStringLower(filed.ToBytes()));
        Assert.Equal(frozen, Convert.ToHexStringLower(FiledRequest.FromBytes(Convert.FromHexString(frozen))!.ToBytes()));
        Assert.Null(FiledRequest.FromBytes(Convert.FromHexString("02" + frozen[2..])));
    }

    [Fact]
    public void Call_for_PKCS1_has_frozen_bytes()
    {
        var frozen = $"010a{Ones}0000000300000033" + $"3031300d060960864801650304020105000420{Ones}";
        var digest = Convert.FromHexString(Ones);

        var parameters = new DomainParameters.SignPkcs1(new Hash256(digest), 3, DigestInfo.Encode(HashAlgorithmName.SHA256, digest));

        Assert.Equal(frozen, Convert.ToHexStringLower(parameters.ToBytes()));
        Assert.Equal(parameters.ToBytes(), DomainParameters.Parse(Convert.FromHexString(frozen)).Value.ToBytes());
    }

    [Fact]
    public void Call_to_decrypt_PKCS1_has_frozen_bytes()
    {
        var frozen = $"010e{Ones}0000000300000002aabb";

        var parameters = new DomainParameters.DecryptPkcs1(new Hash256(Convert.FromHexString(Ones)), 3, Convert.FromHexString("aabb"));

        Assert.Equal(frozen, Convert.ToHexStringLower(parameters.ToBytes()));
        Assert.Equal(parameters.ToBytes(), DomainParameters.Parse(Convert.FromHexString(frozen)).Value.ToBytes());
    }

    [Fact]
    public async Task Key_id_and_name_of_a_filed_request_are_frozen_hashes()
    {
        var reference = await grid.CopyAsync(grid.Attended("frozen", [SigningAlgorithm.EcdsaSecp256k1], "m/0"));
        var key = await grid.Core.Keys.FindAsync(reference.ToString(), Cancel).Must();
        var digest = Convert.FromHexString(Ones);

        _ = await grid
            .Core.SignAsync(key, new SignInput(SigningAlgorithm.EcdsaSecp256k1, digest) { Path = key.Path }, "a test", Cancel)
            .Pending();

        var id = Hash("agent-key-id", Text("copied") + Text(key.Description.Birth.ToString()!) + Text("m/0"))[..16];
        (id[6], id[8]) = ((byte)((id[6] & 0x0f) | 0x80), (byte)((id[8] & 0x3f) | 0x80));
        Assert.Equal(new Guid(id, bigEndian: true), key.Id);
        var call = $"{Text("ecdsa-secp256k1")}{Text("m/0")}{Text("")}00000020{Ones}";
        var name = Hash("agent-call", $"{Text("vaultgrid://client/desk")}{key.Id:N}{call.Length / 2:x8}{call}");
        Assert.True(File.Exists(Path.Combine(grid.Core.StateDirectory, "requests", Hex.Encode(name))));
    }

    [Fact]
    public async Task Envelope_opens_by_its_documented_layout()
    {
        var reference = (KeyReference.OfDomain)await grid.DomainAsync(MasterKeyKind.Aes256);
        var key = await grid.Core.Keys.FindAsync(reference.ToString(), Cancel).Must();
        using var plaintext = SecretBytes.Take([1, 2, 3]);

        var envelope = await key.Handle.EncryptAsync(plaintext, "context"u8.ToArray(), Cancel).Must();

        Assert.Equal("0100000096", Convert.ToHexStringLower(envelope[..5]));
        var domain = await grid.Domains.GetAsync(reference.Id, Cancel).Must();
        using var dataKey = await grid.Domains.UnwrapAsync(domain, FileHeader.Parse(envelope.AsSpan(5..155)).Value, Cancel).Must();
        var (raw, opened) = (new byte[32], new byte[3]);
        dataKey.CopyTo(raw);
        using var aes = new AesGcm(raw, 16);
        aes.Decrypt(envelope[155..167], envelope[167..^16], envelope[^16..], opened, (byte[])[.. envelope[..155], .. "context"u8]);
        Assert.Equal([1, 2, 3], opened);
    }

    private static string Text(string text) => $"{text.Length:x8}{Convert.ToHexStringLower(Encoding.ASCII.GetBytes(text))}";

    private static byte[] Hash(string tag, string hex) =>
        SHA256.HashData([.. Encoding.ASCII.GetBytes($"VaultGrid/v1/{tag}\0"), .. Convert.FromHexString(hex)]);
}
