using VaultGrid.Crypto;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Model.Tests;

/// <summary>The frozen bytes were made from docs/reference/formats.md by other code.</summary>
public sealed class ScreeningFormatTests
{
    private const string Payee = "0x52908400098527886E0F7030069857D2E4169EE7";

    private const string Sheet =
        "0100000000000000000000000000000000000000000000000000000000000000000000000001000000056d2f302f3100000001000000106569703135"
        + "353a312f6e6f6e63652f3700000001000000087472616e73666572000000086569703135353a310000002a3078353239303834303030393835323738"
        + "3836453046373033303036393835374432453431363945453700000004636f696e00000001350000000000000000014c5902c0dbda624f52957d9cd6"
        + "c7576db44212c9e6ebaf60542760f051559000000000";

    private const string Statement =
        "5661756c74477269642f76312f7665726469637400857f0ab00cb4f5b97cc0168cf625a4a39d47725863738acb889448248143c77101000000006b49"
        + "d20084583b7c3c6f2439bda38554633caf0c16e211f33aeae687a976febe98375d16";

    private const string Clearance =
        "5661756c74477269642f76312f636c656172616e636500000000006b49d20084583b7c3c6f2439bda38554633caf0c16e211f33aeae687a976febe98"
        + "375d16ab";

    [Fact]
    public void Sheet_and_verdict_keep_their_bytes()
    {
        var sheet = SheetOf();
        var statement = VerdictStatement.For(sheet.Hash(), clears: true, DateTimeOffset.FromUnixTimeSeconds(1_800_000_000), "case 17");

        Assert.Equal(Sheet, Convert.ToHexStringLower(sheet.ToBytes()));
        Assert.Equal(sheet.Hash(), ScreeningSheet.Parse(Convert.FromHexString(Sheet)).Value.Hash());
        Assert.Equal(Statement, Convert.ToHexStringLower(statement.ToBytes()));
        Assert.Equal(Clearance, Convert.ToHexStringLower(statement.ToApproval(default, [0xab]).Signature.Span));
    }

    [Fact]
    public void Measure_and_freeze_are_signed_in_the_place_of_the_reason()
    {
        var plain = VerdictStatement.For(default, clears: false, DateTimeOffset.UnixEpoch, "case 17");

        Assert.Equal(plain, plain.Qualified(DepositMeasure.None, freeze: null));
        Assert.Equal(
            "0xc81391e3454db1ec31fabc22e005813d3d541d1e6261575e443f2a578003d540",
            plain.Qualified(DepositMeasure.Freeze, Hash256.Sha256([1])).Reason.ToString()
        );
    }

    [Fact]
    public void Sheet_leaves_out_the_fee_and_nothing_else()
    {
        ScreeningSheet[] others =
        [
            SheetOf(),
            SheetOf(nonce: 8),
            SheetOf(chain: 2),
            SheetOf(wei: 6),
            SheetOf(to: "0x8617E340B3D01FA5F11F306F4090FD50E238070D"),
            SheetOf(data: [1, 2, 3, 4, 5]),
            SheetOf(data: [1, 2, 3, 4, 6]),
            SheetOf(data: [1]),
            SheetOf(data: [2]),
            SheetOf(to: null, data: [1]),
            SheetOf(to: null, data: [2]),
        ];

        Assert.Equal(SheetOf().Hash(), SheetOf(price: 200).Hash());
        Assert.Distinct(others.Select(other => other.Hash()));
    }

    [Fact]
    public void Call_that_nobody_can_read_has_an_unknown_party()
    {
        Assert.False(SheetOf().HasUnknownParty);
        Assert.True(SheetOf(data: [1, 2, 3, 4, 5]).HasUnknownParty);
    }

    private static ScreeningSheet SheetOf(
        ulong chain = 1,
        ulong nonce = 7,
        string? to = Payee,
        ulong wei = 5,
        ulong price = 100,
        byte[]? data = null
    )
    {
        var transaction = new Eip1559Transaction
        {
            ChainId = chain,
            Nonce = nonce,
            GasLimit = 100_000,
            To = to is null ? null : EthereumAddress.Parse(to).Value,
            Value = wei,
            Data = data ?? [],
            MaxFeePerGas = price,
            MaxPriorityFeePerGas = 1,
        };
        var subject = new SigningSubject.EthereumTransaction(transaction.EncodeUnsigned());
        var reading = SigningReader.Read(subject, DerivationPath.Parse("m/0/1").Value, default, TokenBook.BuiltIn).Value;
        return ScreeningSheet.Of(default, reading, request: null);
    }
}
