using System.Security.Cryptography;
using System.Text;
using VaultGrid.Crypto;
using VaultGrid.Model.Tee;
using VaultGrid.Testing.Tee;

namespace VaultGrid.Model.Tests.Tee;

/// <summary>What a demand accepts of genuine evidence, and how it is written.</summary>
[Long]
public sealed class TeeDemandTests
{
    private static readonly string Zeros = Hex.Encode(new byte[48]);
    private static readonly string Code = $"snp:measurement={Zeros}";
    private static readonly string Root = StandInDemand.Root(TeeKind.Snp);

    private static readonly Attestation Said = new(
        NodeId.Parse("1/2"),
        "tee",
        "1",
        default,
        default,
        DateTimeOffset.FromUnixTimeSeconds(3),
        new byte[] { 4 }
    )
    {
        Tee = new TeeProof(new byte[] { 5 }, [default], 6, [new byte[] { 7 }]) { Root = new Hash256([8, .. new byte[31]]), Membership = 9 },
    };

    private readonly MadeSnp _snp = new();

    [Fact]
    public void Another_root_counts_only_if_it_is_named_and_is_warned_of()
    {
        Assert.Equal(TeeFault.Untrusted, Judge(Code).Fault);
        Assert.Null(Judge(Code, Root).Fault);
        Assert.Contains(TeeDemand.Of(Code, Root).Value.Warnings, warning =>
            warning.Contains("isn't the maker's", StringComparison.Ordinal)
        );
        Assert.Empty(TeeDemand.Of(Code, StandInDemand.Firmware, "snp:platform=alias-checked").Value.Warnings);
        Assert.Contains("BadRAM", Assert.Single(TeeDemand.Of(Code, StandInDemand.Firmware).Value.Warnings), StringComparison.Ordinal);
    }

    [Theory, InlineData("alias-checked", 0x20), InlineData("ciphertext-hidden", 0x10), InlineData("smt-off", 1)]
    public void Platform_must_have_what_is_named(string name, byte bit)
    {
        _snp.Report[0x40] = 0x30;
        Assert.Null(Judge(Code, Root, $"snp:platform={name}").Fault);

        _snp.Report[0x40] ^= bit;
        Assert.Equal(TeeFault.Unsafe, Judge(Code, Root, $"snp:platform={name}").Fault);
        Assert.Null(Judge(Code, Root).Fault);
    }

    [Theory, InlineData(0x38), InlineData(0x1E0), InlineData(0x1F0)]
    public void Lowest_firmware_binds_the_current_the_committed_and_the_launch_level(int field)
    {
        Assert.Null(Judge(Code, Root, StandInDemand.Firmware).Fault);
        _snp.Report[field + 6] = 2;

        Assert.Equal(TeeFault.Firmware, Judge(Code, Root, StandInDemand.Firmware).Fault);
    }

    [Theory, InlineData("milan:0.0.0.9"), InlineData("milan:2.0.0.0"), InlineData("genoa:0.0.0.0"), InlineData("milan:0.0.0.0.0")]
    public void Firmware_must_reach_each_number_of_its_own_processor(string lowest) =>
        Assert.Equal(TeeFault.Firmware, Judge(Code, Root, $"snp:firmware={lowest}").Fault);

    [Fact]
    public void Signer_counts_from_its_version_on()
    {
        Assert.Equal(TeeFault.Unlisted, Judge(Root, $"snp:signer={Zeros}:0").Fault);
        (_snp.Report[0xE0], _snp.Report[4]) = (1, 3);
        var signer = $"snp:signer=0x01{Zeros[4..]}";

        Assert.Null(Judge(Root, $"{signer}:3").Fault);
        Assert.Equal(TeeFault.Unlisted, Judge(Root, $"{signer}:4").Fault);
    }

    [Fact]
    public void Machine_must_be_listed_if_any_is()
    {
        var own = $"snp:machine=0x{string.Concat(Enumerable.Repeat("c1", 64))}";
        Assert.Null(Judge(Code, Root, own).Fault);
        Assert.Equal(TeeFault.Unlisted, Judge(Code, Root, own.Replace("c1", "c2", StringComparison.Ordinal)).Fault);

        Array.Clear(_snp.Report, 0x1A0, 64);
        Assert.Equal(TeeFault.Unlisted, Judge(Code, Root, $"snp:machine={Hex.Encode(new byte[64])}").Fault);
    }

    [Fact]
    public void Report_of_a_lower_privilege_counts_only_if_that_is_named()
    {
        _snp.Report[0x30] = 2;

        Assert.Equal(TeeFault.Unsafe, Judge(Code, Root).Fault);
        Assert.Null(Judge(Code, Root, "snp:vmpl=2").Fault);
    }

    [Fact]
    public void Store_under_a_TPM_counts_only_if_that_is_named()
    {
        var said = With([], []) with { Adapter = "tpm" };
        said.Evidenced().AsSpan().CopyTo(_snp.Report.AsSpan(0x50));
        said = With(_snp.Signed(), _snp.Chain()) with { Adapter = "tpm" };

        Assert.Equal(TeeFault.Unsafe, TeeDemand.Of(Code, Root).Value.Judge(said, Issuer.Now).Fault);
        Assert.Null(TeeDemand.Of(Code, Root, "snp:adapter=tpm").Value.Judge(said, Issuer.Now).Fault);
    }

    [Fact]
    public void Azure_s_report_meets_no_demand()
    {
        using var key = RSA.Create(2048);
        var said = With(_snp.AsAzure(key, Data), _snp.Chain());

        Assert.Contains("paravisor", TeeDemand.Of(Code, Root).Value.Judge(said, Issuer.Now).Detail, StringComparison.Ordinal);
    }

    [Fact]
    public void Tdx_is_named_by_its_registers_and_judged_by_Intel_s_evaluation()
    {
        var (code, root) = ($"tdx:measurement={Zeros}:{Zeros}:{Zeros}:{Zeros}", StandInDemand.Root(TeeKind.Tdx));
        var tdx = new MadeTdx(Issuer.Now);
        Data.CopyTo(tdx.Body, 0x208);
        TeeFault? Fault(params string[] clauses) =>
            TeeDemand.Of(clauses).Value.Judge(With(tdx.Signed(), [.. tdx.Collateral()]), Issuer.Now).Fault;

        Assert.Null(Fault(code, root));
        Assert.Equal(TeeFault.Firmware, Fault(code, root, "tdx:firmware=999"));
        tdx.Body[0x148 + (2 * 48)] = 1;
        Assert.Equal(TeeFault.Unlisted, Fault(code, root));
    }

    [Fact]
    public void Evidence_covers_the_device_key_the_keys_the_Root_and_the_sealed_level()
    {
        var (said, other) = (Attested(), Hash256.Sha256([1]));
        Attestation[] changed =
        [
            said with
            {
                DeviceKey = other,
            },
            said with
            {
                Nonce = other.ToArray(),
            },
            said with
            {
                Tee = said.Tee! with { Keys = [other] },
            },
            said with
            {
                Tee = said.Tee! with { Root = other },
            },
            said with
            {
                Tee = said.Tee! with { SealedTcb = ulong.MaxValue },
            },
        ];

        Assert.All(changed, one => Assert.Equal(TeeFault.Forged, TeeDemand.Of(Code, Root).Value.Judge(one, Issuer.Now).Fault));
    }

    [Theory]
    [InlineData("snp", "is no clause")]
    [InlineData("sgx:measurement=0x00", "is no clause")]
    [InlineData("snp:firmware=milan:1.2.3.08", "is no clause")]
    [InlineData("snp:vmpl=1\n", "is no clause")]
    [InlineData("tdx:advisory=INTEL-SA-00615", "no measurement or signer")]
    [InlineData("snp:firmware=milan:1.2.3.9", "two lowest")]
    public void Wrong_clause_is_refused(string clause, string why) =>
        Assert.Contains(why, TeeDemand.Of(Code, StandInDemand.Firmware, clause).Refusal?.Detail, StringComparison.Ordinal);

    [Fact]
    public void Record_of_version_3_is_frozen_and_has_one_spelling()
    {
        var zero = default(Hash256);
        var text =
            $$"""{"cluster":"1","devices":["{{zero}}"],"nodes":["1"],"number":"1","predecessor":"none","r":"0","tee":["{{StandInDemand.Firmware}}","{{Code}}"],"v":3,"w":"0"}""";
        var record = MembershipRecord.Parse(Encoding.UTF8.GetBytes(text)).Value;

        Assert.Equal(TeeDemand.Of(Code, StandInDemand.Firmware).Value, record.Tee);
        Assert.Equal(text, Encoding.UTF8.GetString(record.ToUtf8()));
        foreach (var (from, to) in new[] { ("\"v\":3", "\"v\":2"), (StandInDemand.Firmware, Code), ("milan", "Milan") })
            Assert.NotNull(MembershipRecord.Parse(Encoding.UTF8.GetBytes(text.Replace(from, to, StringComparison.Ordinal))).Refusal);
    }

    [Fact]
    public void Demand_is_dropped_only_by_a_record_that_says_so()
    {
        var first = TestGrid.Membership([1]) with { Devices = NamedDevices.Of(default(Hash256)), Tee = TeeDemand.Of(Code).Value };
        var next = first with { Number = 2, Predecessor = first.Hash() };

        Assert.Equal(RefusalCode.StateConflict, (next with { Tee = null }).CheckFollows(first).Refusal?.Code);
        Assert.Null(MembershipRecord.Parse((next with { Tee = TeeDemand.None }).ToUtf8()).Value.CheckFollows(first).Refusal);
    }

    [Fact]
    public void Attestation_of_version_2_is_frozen()
    {
        var hash = new string('0', 64);
        var body = $"00000001 00000002 00000003746565 0000000131 {hash} {hash} 0000000000000003 0000000104";
        var claims = $"08{hash[2..]} 0000000000000009 00000001{hash} 010000000000000006";
        static byte[] Bytes(string tag, string hex) =>
            [.. Encoding.ASCII.GetBytes(tag), 0, .. Convert.FromHexString(hex.Replace(" ", "", StringComparison.Ordinal))];
        var frozen = Bytes("VaultGrid/v2/attestation", $"{body} 00000000 {claims} 0000000105 00000001 0000000107");

        Assert.Equal(frozen, Said.ToBytes());
        Assert.Equal(frozen, Attestation.Parse(frozen).Value.ToBytes());
        Assert.Equal(Hash256.Sha256(Bytes("VaultGrid/v1/tee-data", body + claims)), Said.Evidenced());
        Assert.Equal(Bytes("VaultGrid/v1/attestation", $"{body} 00000000"), (Said with { Tee = null }).ToBytes());
    }

    private static byte[] Data => [.. With([], []).Evidenced().AsSpan(), .. new byte[32]];

    private static Attestation With(byte[] evidence, byte[][] files) =>
        Said with
        {
            Tee = new TeeProof(evidence, [], null, [.. files.Select(file => (ReadOnlyMemory<byte>)file)]),
        };

    private Attestation Attested()
    {
        Data.CopyTo(_snp.Report, 0x50);
        return With(_snp.Signed(), _snp.Chain());
    }

    private TeeVerdict Judge(params string[] clauses) => TeeDemand.Of(clauses).Value.Judge(Attested(), Issuer.Now);
}
