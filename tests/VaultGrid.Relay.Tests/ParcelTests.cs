using System.Security.Cryptography;
using System.Text;
using VaultGrid.Channels;
using VaultGrid.Model.Wire;

namespace VaultGrid.Relay.Tests;

/// <summary>Messages packed for pictures: they come out as they went in, and a stranger's parcel costs no more than a message.</summary>
public sealed class ParcelTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("vg-parcel-").FullName;

    [Fact]
    public void Frozen_parcels_that_zlib_packed_are_read_the_second_by_the_first()
    {
        var assembler = new ChunkAssembler();
        assembler.Take(
            "VGC2:PYY4UABCYULJ2FWRVSGOJ3NT7M:1/1:4PBL2LIL:AAAAAAAAAAAEKAAAABAGG4DG2BTGAYDAARRNXMGE2KOBF55CZQKP2MSD7XSIZRF4XTKBZXO42TROFRHUKSQDZA4QIECSGE7DNIDEMBJGY3PQYXBANXESBIQYAA",
            out _
        );
        assembler.Take("VGC2:3TNIJX5PZJPRMMBFY7KOCABBTI:1/1:HCEZZAZ2:AAAAACDILWAJ3PJQ7QTAAAAAIUAAAAAFMOQIMIIA", out _);
        Assert.Equal(RefusalCode.StateStale, Parcel.Unpack(Side("in"), assembler.Parcels[1]).Refusal?.Code);
        Assert.All(assembler.Parcels, parcel =>
            Assert.Equal(@"0x01ab \u002Bw==\n"u8, Assert.Single(Parcel.Unpack(Side("in"), parcel).Value).Content.Span)
        );
    }

    [Fact]
    public void What_the_other_side_has_shown_that_it_has_is_not_sent_again_however_it_is_spelt()
    {
        var (ours, theirs) = (RandomNumberGenerator.GetBytes(2000), RandomNumberGenerator.GetBytes(2000));
        Assert.InRange(Carry("out", "lost", Hex.Encode(ours)), 2000, 2200);
        Assert.InRange(Carry("out", "in", Hex.Encode(ours)), 2000, 2200);
        Assert.InRange(
            Carry("in", "out", System.Text.Json.JsonSerializer.Serialize(PemEncoding.WriteString("X", ours)) + Hex.Encode(theirs)),
            2000,
            2250
        );
        Assert.InRange(Carry("out", "in", Hex.Encode([.. theirs, .. ours])), 0, 200);
        Assert.InRange(Carry("out", "new", Hex.Encode(ours), standsAlone: true), 2000, 2200);
    }

    [
        Theory,
        InlineData("0x", 'a', 33),
        InlineData("0x", 'A', 64),
        InlineData(@"-----\n", 'A', 68),
        InlineData(@"-----\n", '\\', 70),
        InlineData("0x", '3', 200_000)
    ]
    public void What_only_looks_spelt_out_stays_as_it_is(string start, char letter, int count)
    {
        foreach (var (from, to) in new[] { ("out", "in"), ("in", "out"), ("out", "in") })
            Carry(from, to, start + new string(letter, count));
    }

    [Fact]
    public void No_step_unpacks_more_than_the_limit()
    {
        var zeros = PresetDeflate.Compress([], new byte[Parcel.Limit + 2]);
        foreach (var claimed in (uint[])[2, Parcel.Limit + 2, uint.MaxValue])
            Assert.Contains(
                "unpacks to more",
                Parcel.Unpack(Side("in"), new WireWriter().Bytes([]).U32(claimed).Bytes(zeros).Written).Refusal?.Detail,
                StringComparison.Ordinal
            );
        Assert.Null(Spelling.Unfold([1, 3, 0, 0, 0], limit: 5));
        Assert.Null(Spelling.Unfold([0, 0xFF, 0xFF, 0xFF, 0xFF, 0x07], limit: 5));
        Assert.Equal(
            RefusalCode.InputTooLarge,
            Parcel
                .Pack(Side("out"), [new ChannelMessage(new byte[ChannelAnswer.BodyLimit], default, default)], standsAlone: true)
                .Refusal?.Code
        );
    }

    [Fact]
    public void Damage_anywhere_is_no_exception()
    {
        var side = Side("in");
        var parcel = Parcel.Pack(side, [Message(Hex.Encode(new byte[32]))], standsAlone: true).Value;
        for (var bit = 0; bit < 8 * parcel.Length; bit++)
        {
            var damaged = parcel.ToArray();
            damaged[bit / 8] ^= (byte)(1 << (bit % 8));
            _ = Parcel.Unpack(side, damaged);
            Assert.NotNull(Parcel.Unpack(side, parcel.AsSpan(0, bit / 8)).Refusal);
        }
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    private static ChannelMessage Message(string content) => new(Encoding.ASCII.GetBytes(content), default, default);

    private ChannelDirectory Side(string name) => new(Path.Combine(_folder, name));

    private int Carry(string from, string to, string content, bool standsAlone = false)
    {
        var parcel = Parcel.Pack(Side(from), [Message(content)], standsAlone).Value;
        Assert.Equal(Message(content).ToBytes(), Assert.Single(Parcel.Unpack(Side(to), parcel).Value).ToBytes());
        return parcel.Length;
    }
}
