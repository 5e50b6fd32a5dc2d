using System.Globalization;
using System.Text;

namespace VaultGrid.Dpk.Tests;

public sealed class FormatTests
{
    private const string Network =
        """{ "chainId": 5, "contract": "0x70997970C51812dc3A010C7d01b50e0d17dc79C8", "nodes": ["https://a.example", "https://b.example"], "manager": "[::1]:7460" }""";

    [Theory]
    [InlineData(" Pump.Example.COM.", "pump.example.com", DeviceIdKind.Domain)]
    [InlineData("xn--bcher-kva.example", "xn--bcher-kva.example", DeviceIdKind.Domain)]
    [InlineData("6F1C2A52-8D0E-4B7A-9C35-0E4D7A1B9F20", "6f1c2a52-8d0e-4b7a-9c35-0e4d7a1b9f20", DeviceIdKind.Uuid)]
    [InlineData("2001:DB8:0:0::1", "2001:db8::1", DeviceIdKind.Address)]
    [InlineData("192.0.2.1", "192.0.2.1", DeviceIdKind.Address)]
    public void An_identity_has_one_spelling(string given, string spelled, DeviceIdKind kind) =>
        Assert.Equal((spelled, kind), ($"{DeviceId.Parse(given).Value}", DeviceId.Parse(given).Value.Kind));

    [Fact]
    public void What_could_be_read_in_two_ways_is_no_identity() =>
        Assert.All(
            " localhost 1 0300.0.2.1 192.0.2.1. 1.2.3.256 [::1]:80 fe80::1%2 ::ffff:192.0.2.1 a..example -a.example *.example a.example:80 a.example/b a\".example \u212Aey.example".Split(
                ' '
            ),
            text => Refused(RefusalCode.InputMalformed, DeviceId.Parse(text))
        );

    [Fact]
    public void A_network_file_is_read_as_people_save_it_and_never_throws()
    {
        var network = DpkNetwork.Parse([.. Encoding.Unicode.GetPreamble(), .. Encoding.Unicode.GetBytes($"// ours\r\n{Network}")]).Value;
        Assert.Equal((RegistryReading.Light, 60), (network.Reading, network.CacheSeconds));
        var written = (network with { Checkpoint = new(7, default) }).ToJson();
        Assert.Equal(written, DpkNetwork.Parse(Encoding.UTF8.GetBytes(written)).Value.ToJson());
        foreach (var damaged in Damaged(Encoding.UTF8.GetBytes(written)))
            _ = DpkNetwork.Parse(damaged);
    }

    [Theory]
    [InlineData(", \"https://b.example\"", "", "at least two blockchain nodes")]
    [InlineData("\"https://b.example\"", "null", "a blockchain node is a URL")]
    [InlineData(":7460", "", "HOST:PORT")]
    [InlineData("\"manager\"", "\"confirmations\": 0, \"manager\"", "confirmations is from 1")]
    [InlineData("manager", "manger", "$.manger")]
    [InlineData("79C8", "79c8", "$.contract")]
    public void A_mistake_in_a_network_file_is_named(string right, string wrong, string named) =>
        Assert.Contains(
            named,
            DpkNetwork.Parse(Encoding.UTF8.GetBytes(Network.Replace(right, wrong, StringComparison.Ordinal))).Refusal?.Detail
        );

    [Fact]
    public void Stored_keys_and_derived_names_are_frozen()
    {
        var (path, id) = (Path.GetTempFileName(), DeviceId.OfSubscriber("1@ims.example"));
        KeyFile.Write(path, SecretBytes.Take([2, 3]));
        var stored = Hex.Encode(File.ReadAllBytes(path));
        File.Delete(path);
        Assert.Equal("0x010203039058c6f2c0cb492c533b0a4d14ef77cc0f78abccced5287d84a1a2011cfb81", stored);
        Assert.Equal("5109fe8f-c93f-83ca-aa2e-5b2beb41935d", $"{id}");
        Assert.Equal(
            "0x1ba7da0c77115d04250b0073c979572fe475821f9afea351bdb7032e387bff37",
            $"{new RegistrationToken(id, default, 1, 2, default).HashIn(DpkNetwork.Parse(Encoding.UTF8.GetBytes(Network)).Value)}"
        );
    }

    [Fact]
    public void The_emulators_functions_give_the_first_test_set_of_MILENAGE()
    {
        var (functions, rand) = (
            new Milenage(Block("465b5ce8b199b49faa5f0a2ee238a6bc"), Block("cd63cb71954a9f4e48a5994e37a02baf")),
            Block("23553cbe9637a89d218ae64dae47bf35")
        );
        Assert.Equal(
            (0x4a9ffac354dfafb3ul, 0xa54211d5e3ba50bful, 0xaa689c648370ul),
            (functions.Mac(rand, 0xff9bb4d0b607b9b9), functions.Response(rand), functions.AnonymityKey(rand))
        );
        Assert.Equal("0xb40ba9a3c58b2a05bbf0d987b21bf8cbf769bcd751044604127672711c6d3441", Hex.Encode(functions.SessionKey(rand)));

        static UInt128 Block(string hex) => UInt128.Parse(hex, NumberStyles.HexNumber, CultureInfo.InvariantCulture);
    }
}
