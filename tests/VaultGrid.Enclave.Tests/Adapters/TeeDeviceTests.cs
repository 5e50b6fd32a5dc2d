using VaultGrid.Model.Tee;
using VaultGrid.Testing.Tee;

namespace VaultGrid.Enclave.Tests;

/// <summary>The devices of TEEs, against stand-ins that are written from the drivers' documents.</summary>
public sealed class TeeDeviceTests : TeeMachineTest
{
    private static readonly Hash256 Asked = Hash256.Sha256("asked"u8);

    [Theory]
    [InlineData(TeeKind.Snp)]
    [InlineData(TeeKind.Tdx)]
    [InlineData(TeeKind.Sgx)]
    public void Evidence_is_over_the_callers_hash_and_verifies_only_under_the_test_root(TeeKind kind)
    {
        var machine = Machine(kind);
        using var adapter = machine.Adapter();
        var (report, certificates) = adapter.Evidence(Asked)!;
        var evidence = TeeEvidence.Parse(report.Bytes.Span).Value;
        Assert.Equal((kind, false, null), (evidence.Kind, report.IsDebug, report.Warning));
        Assert.Equal(evidence.Measurement.ToArray(), report.Measurement.ToArray());
        Assert.Equal([.. Asked.ToArray(), .. new byte[32]], evidence.Data.ToArray());

        // SNP's host hands over all that a verifier needs.
        var files = kind == TeeKind.Snp ? certificates.Select(file => file.ToArray()) : machine.Collateral();
        var verifier = new TeeVerifier(TeeCollateral.Join(files.Select(file => TeeCollateral.Parse(file).Value)), machine.Now);
        Assert.Null((verifier with { Roots = StandInMachine.Roots }).Verify(evidence).Fault);
        Assert.Equal(TeeFault.Untrusted, verifier.Verify(evidence).Fault);
    }

    [Theory]
    [InlineData(TeeKind.Snp, 0)]
    [InlineData(TeeKind.Snp, 63)]
    [InlineData(TeeKind.Tdx, 0)]
    [InlineData(TeeKind.Sgx, 0)]
    public void Evidence_over_other_data_is_refused_without_asking_again(TeeKind kind, int changed)
    {
        var machine = Machine(kind);
        using var adapter = machine.Adapter();
        var before = machine.Requests;
        machine.Answer = (data, _) =>
        {
            data[changed] ^= 1;
            return machine.Evidence(data);
        };
        Fails("over other data", () => adapter.Evidence(Asked));
        Assert.Equal(before + 1, machine.Requests);
    }

    [Fact]
    public void Write_of_another_process_is_noticed()
    {
        var machine = Machine();
        using var adapter = machine.Adapter();
        machine.Answer = (_, evidence) =>
        {
            File.WriteAllText(Path.Combine(machine.Places().Report, "generation"), $"{machine.Requests + 1}\n");
            return evidence;
        };
        Fails("another process", () => adapter.Evidence(Asked));
    }

    [Fact]
    public void Threads_each_get_their_own_evidence()
    {
        using var adapter = Machine(TeeKind.Sgx).Adapter();
        Parallel.For(0, 8, number =>
        {
            var data = Hash256.Sha256([(byte)number]);
            Assert.Equal(data.ToArray(), adapter.Evidence(data)!.Report.Body[0x140..0x160].ToArray());
        });
    }

    [Theory]
    [InlineData(0, "is no evidence")]
    [InlineData(1184, "is no evidence")]
    [InlineData(TeeEvidence.Limit + 1, "more than 32768 bytes")]
    public void Answer_that_is_no_evidence_stops_the_start(int length, string words)
    {
        var machine = Machine();
        machine.Answer = (_, _) => new byte[length];
        DoesNotOpen(machine.Places(), words);
    }

    [Fact]
    public void Files_that_pass_on_evidence_of_another_kind_stop_the_start()
    {
        var (files, guest) = (Machine(TeeKind.Sgx), Machine());
        files.Answer = (data, _) => guest.Evidence(data);
        DoesNotOpen(files.Places(), "gave evidence of Snp");
    }

    [Theory]
    [InlineData(TeeKind.Snp, "report/provider", "arm_cca_guest\n", "is 'arm_cca_guest'")]
    [InlineData(TeeKind.Snp, "report/generation", "many\n", "holds no number")]
    [InlineData(TeeKind.Snp, "report/inblob", null, "inblob can't be written")]
    [InlineData(TeeKind.Tdx, "report/provider", null, "provider can't be read")]
    [InlineData(TeeKind.Sgx, "attestation/attestation_type", "none", "sgx.remote_attestation")]
    [InlineData(TeeKind.Sgx, "attestation/attestation_type", null, "provider can't be read")]
    public void Device_that_cannot_be_used_is_named(TeeKind kind, string file, string? content, string words)
    {
        var machine = Machine(kind);
        File.Delete(Path.Combine(machine.Folder, file));
        if (content is not null)
            File.WriteAllText(Path.Combine(machine.Folder, file), content);
        DoesNotOpen(machine.Places(), words);
    }

    [Fact]
    public void Machine_without_a_TEE_is_refused()
    {
        var machine = Machine();
        DoesNotOpen(machine.Places() with { Report = Path.Combine(machine.Folder, "no-configfs", "vaultgrid") }, "no TEE was found");
    }

    [Fact]
    public void Key_is_asked_of_the_chip_for_policy_measurement_and_firmware_at_the_guests_level()
    {
        var machine = Machine();
        File.WriteAllText(Path.Combine(machine.Places().Report, "privlevel_floor"), "2\n");
        var asked = "";
        var places = machine.Places() with
        {
            RequestKey = (request, response) =>
            {
                asked = Hex.Encode(request);
                machine.Places().RequestKey(request, response);
            },
        };
        TeeAdapter.Open(places, isEphemeral: false).Value.Dispose();
        Assert.Equal("0x02000000" + "00000000" + "2900000000000000" + "02000000" + "00000000" + "0102000000000308", asked);
        Assert.Equal("2", File.ReadAllText(Path.Combine(places.Report, "privlevel")));
    }

    [Theory]
    [InlineData(0x27, 0xAB, "status 0x27")]
    [InlineData(0, 0, "all zeros")]
    public void Bad_answer_of_the_processor_is_no_key_and_is_not_asked_again(byte status, byte key, string words)
    {
        var requests = 0;
        var places = Machine().Places() with
        {
            RequestKey = (_, response) =>
            {
                requests++;
                response[0] = status;
                response[32..].Fill(key);
            },
        };
        DoesNotOpen(places, words);
        Assert.Equal(1, requests);
    }

    [Theory]
    [InlineData(0, "all zeros")]
    [InlineData(15, "fewer than 16 bytes")]
    public void Bad_key_of_Gramine_is_no_key(int length, string words)
    {
        var machine = Machine(TeeKind.Sgx);
        machine.Answer = (_, evidence) =>
        {
            File.WriteAllBytes(Path.Combine(machine.Places().Attestation, "keys/_sgx_mrenclave"), new byte[length == 0 ? 16 : length]);
            return evidence;
        };
        DoesNotOpen(machine.Places(), words);
    }

    [Fact]
    public void TDX_does_not_start_unless_told_that_its_store_is_ephemeral() =>
        DoesNotOpen(Machine(TeeKind.Tdx).Places(), "--tee-ephemeral");

    [Fact]
    public void Host_without_certificates_still_gives_evidence()
    {
        var machine = Machine();
        machine.GivesCertificates = false;
        using var adapter = machine.Adapter();
        Assert.Empty(adapter.Evidence(Asked)!.Certificates);
    }

    [Fact]
    public void Damaged_certificate_table_loses_only_what_is_damaged()
    {
        var machine = Machine();
        machine.Adapter().Dispose();
        var table = File.ReadAllBytes(Path.Combine(machine.Places().Report, "auxblob"));
        Assert.Equal(2, SnpCertificateTable.Certificates(table).Count);
        Assert.Single(SnpCertificateTable.Certificates(table.AsMemory(..^1)));
        Assert.Empty(SnpCertificateTable.Certificates(table.AsMemory(..30)));

        // The first entry's GUID, the top of its offset and of its length, and its certificate.
        foreach (var at in new[] { 0, 19, 23, 72 })
        {
            byte[] damaged = [.. table];
            damaged[at] = 0xFF;
            Assert.Single(SnpCertificateTable.Certificates(damaged));
        }
    }

    private static void DoesNotOpen(TeePlaces places, string words) =>
        Refused.With(RefusalCode.StoreSealed, TeeAdapter.Open(places, isEphemeral: false), words);

    private static void Fails(string words, Func<object?> call) =>
        Assert.Contains(words, Assert.Throws<AdapterException>(call).Message, StringComparison.Ordinal);
}
