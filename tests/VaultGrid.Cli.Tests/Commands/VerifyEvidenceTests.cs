using System.Text.Json.Nodes;
using VaultGrid.Cli.Tests.Scripts;

namespace VaultGrid.Cli.Tests.Commands;

public sealed class VerifyEvidenceTests
{
    private const string Azure = "azure/hcl-report.bin --collateral azure/milan-vcek.pem snp/milan-ask.pem --at 2026-06-01";
    private const string Sgx = "sgx/quote-v3.bin --collateral sgx/collateral-00a067.json --at 2025-07-01T00:00:00";

    [Theory]
    [InlineData("snp/vlek-report.bin --collateral snp/vlek.der --collateral snp/milan-ask-ark-asvk.pem --at 2025-06-01T00:00:00Z", null)]
    [InlineData("snp/vlek-report.bin --collateral snp/vlek.der snp/milan-ask-ark-asvk.pem", "expired")]
    [InlineData("snp/milan-report.bin", "missing")]
    [InlineData("tdx/quote-v4.bin --collateral tdx/collateral-b0c06f.json --at 2025-07-01T02:00:00+02:00", null)]
    [InlineData("sgx/quote-v3-debug.bin", "debug")]
    [InlineData(Sgx, "firmware")]
    [InlineData($"{Sgx} --accept-advisory INTEL-SA-00289 INTEL-SA-00615", null)]
    [InlineData($"{Azure} --tpm-quote azure/quote.msg --tpm-signature azure/quote.sig", null)]
    [InlineData($"{Azure} --tpm-quote azure/quote.sig --tpm-signature azure/quote.sig", "forged")]
    public async Task Exit_code_is_0_only_for_evidence_that_counts(string arguments, string? fault)
    {
        var run = await CommandRun.OfAsync(PublicVectors.Path("attestation"), $"vaultgrid verify evidence {arguments} --json");

        Assert.True(run.ExitCode == (fault is null ? 0 : 1), run.Output + run.Error);
        var shown = JsonNode.Parse(run.Output)!;
        Assert.Equal(fault, (string?)shown["fault"]);
        Assert.Matches("^0x[0-9a-f]{128}$", (string)shown["data"]!);
    }

    [Fact]
    public async Task Collateral_is_read_as_Windows_saves_it()
    {
        const string AsWindows = "cat snp/turin-vcek.pem snp/turin-ask.pem | sed 's/$/\\r/' | iconv -t UTF-16";

        var run = await CommandRun.OfProgramAsync(
            PublicVectors.Path("attestation"),
            $"{AsWindows} | vaultgrid verify evidence snp/turin-report.bin --collateral /dev/stdin --at 2026-06-01"
        );

        Assert.True(run.ExitCode == 0, run.Output + run.Error);
        Assert.Contains("FMC 1, boot loader 1, TEE 1, SNP 4, microcode 81", run.Output, StringComparison.Ordinal);
    }
}
