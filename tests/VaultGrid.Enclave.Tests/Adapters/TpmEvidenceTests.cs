using System.Security.Cryptography;
using VaultGrid.Model.Tee;
using VaultGrid.Testing.Hardware;
using VaultGrid.Testing.Tee;

namespace VaultGrid.Enclave.Tests;

/// <summary>A store on a TPM, in a machine that gives a TEE's evidence too.</summary>
[Collection(nameof(OnSoftTpm))]
public sealed class TpmEvidenceTests : TeeMachineTest
{
    private static readonly Hash256 Asked = Hash256.Sha256("asked"u8);

    public TpmEvidenceTests() => Assert.SkipUnless(SoftTpm.IsInstalled, "swtpm is not installed (packages swtpm and tpm2-tools)");

    [Fact]
    public void TDX_gives_evidence_beside_the_quote_of_the_TPM_that_seals()
    {
        using var chip = new SoftTpm();
        using var store = new TestStore();
        using var directory = StoreDirectory.Take(store.StoreFolder).Value;
        var options = CommandLine
            .Parse([
                "--store",
                "s",
                "--socket",
                "c",
                "--adapter",
                "tpm",
                "--tpm-tcti",
                chip.Tcti,
                "--tpm-pcrs",
                "7",
                "--tpm-evidence",
                "tsm",
            ])
            .Value;
        using var adapter = AdapterComposition.Open(options with { TeePlaces = Machine(TeeKind.Tdx).Places() }, directory).Value;
        Assert.Equal("tpm", adapter.Kind);
        Assert.Equal(TeeKind.Tdx, adapter.Evidence(Asked)?.Report.Kind);
        Assert.NotNull(adapter.Quote(Asked));
    }

    // No paravisor answers here, so the report lies there beforehand.
    [Fact]
    public void Azure_is_given_the_data_in_one_index_and_its_report_is_read_from_the_other()
    {
        using var chip = new SoftTpm();
        byte[] data = [.. Asked.ToArray(), .. new byte[32]];
        chip.Define(0x01400001, [.. new MadeSnp().AsAzure((RSA)MadeSnp.Stranger.Key, data), .. new byte[100]]);
        using (var tpm = Tpm.Open(chip.Tcti).Value)
        {
            var device = new AzureDevice(tpm, wait: _ => { });
            Assert.Contains("other data", Assert.Throws<AdapterException>(device.Probe).Message, StringComparison.Ordinal);
            Assert.IsType<AzureReport>(TeeEvidence.Parse(device.Evidence(Asked).Report.Bytes.Span).Value);
        }

        Assert.Equal(data, chip.Content(0x01400002));
    }

    [Fact]
    public void TPM_that_is_not_Azures_is_refused_at_the_start()
    {
        using var chip = new SoftTpm();
        var adapter = TpmAdapter.Open(chip.Tcti, TpmPcrs.Parse("7")!.Value, TpmCounter.Usual).Value;
        Refused.With(RefusalCode.StoreSealed, adapter.WithEvidence(tpm => new AzureDevice(tpm)), "no confidential machine of Azure");
    }
}
