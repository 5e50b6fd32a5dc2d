using System.Text;
using VaultGrid.Cli.Requests;
using VaultGrid.Cli.Running;

namespace VaultGrid.Cli.Tests.Subjects;

public sealed class PsbtFileTests
{
    // One input, and one output to a script of one byte.
    private const string Transaction =
        "0200000001"
        + "fbfffbfffbfffbfffbfffbfffbfffbfffbfffbfffbfffbfffbfffbfffbfffbff"
        + "0000000000fdffffff"
        + "01"
        + "e803000000000000"
        + "0151"
        + "00000000";

    private const string InHex = "70736274ff" + "01003d" + Transaction + "00" + "00" + "00";

    private static readonly byte[] Psbt = Convert.FromHexString(InHex);
    private static readonly string InBase64 = Convert.ToBase64String(Psbt);

    public static TheoryData<string> Forms =>
        [
            InBase64,
            $"\"{InBase64}\"\n",
            $"\uFEFF\u00A0'{InBase64}'\u200B",
            Convert.ToBase64String(Psbt, Base64FormattingOptions.InsertLineBreaks),
            System.Buffers.Text.Base64Url.EncodeToString(Psbt),
            $"0x{InHex.ToUpperInvariant()}",
            string.Join("\r\n", InHex.Chunk(60).Select(line => new string(line))),
            $$"""{"psbt":"{{InBase64}}","fee":0.0001,"changepos":-1}""",
            $$"""{"result":{"psbt":"{{InBase64.Replace("/", "\\/", StringComparison.Ordinal)}}"},"error":null,"id":1}""",
            $$"""{"result":"{{InBase64}}","error":null,"id":1}""",
            $$"""[{"funded_psbt":"{{InHex}}"}]""",
        ];

    public static TheoryData<string, string> Others =>
        new()
        {
            { "", "it is empty" },
            { Transaction, "it is a raw transaction" },
            { InHex[..^1], "its hex is cut off" },
            { InBase64[..40] + "…", "its Base64 is cut off" },
            { "ur:crypto-psbt/1-3/lpad", "QR code" },
            { """{"result":null,"error":{"code":-4,"message":"Insufficient funds"},"id":1}""", "a node's answer with an error" },
            { """{"hex":"0200","complete":true}""", "holds none" },
            { $"[\"{InBase64}\",\"{InBase64[..20]}\"]", "holds several" },
            { $"{{\"psbt\":\"{InBase64}\"", "ends too early" },
        };

    [Theory, MemberData(nameof(Forms))]
    public void Psbt_is_recognised_and_read_in_every_form_and_encoding(string text)
    {
        foreach (var file in new[] { Encoding.UTF8.GetBytes(text), [0xFF, 0xFE, .. Encoding.Unicode.GetBytes(text)] })
        {
            Assert.True(PsbtFile.Is(file));
            Assert.Equal(Psbt, PsbtFile.Read(file, "pay.psbt").ToBytes());
        }
    }

    [Theory, MemberData(nameof(Others))]
    public void File_without_one_whole_psbt_is_refused_with_the_cause(string text, string cause)
    {
        var ended = Assert.Throws<CommandEndedException>(() => PsbtFile.Read(Encoding.UTF8.GetBytes(text), "pay.psbt"));
        Assert.Contains(cause, ended.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Typed_data_with_a_member_called_psbt_is_no_psbt() =>
        Assert.False(PsbtFile.Is("""{"types":{},"message":{"psbt":"cHNidP8"}}"""u8.ToArray()));
}
