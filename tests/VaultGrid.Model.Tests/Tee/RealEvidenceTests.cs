using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using VaultGrid.Crypto;
using VaultGrid.Model.Tee;

namespace VaultGrid.Model.Tests.Tee;

/// <summary>Evidence of real machines, from the test data of public verifiers, under the pinned roots.</summary>
[Long]
public sealed class RealEvidenceTests
{
    // No root is among them.
    private static readonly Dictionary<string, string[]> OfAmd = new()
    {
        ["snp/milan-report.bin"] = ["snp/milan-vcek.pem", "snp/milan-ask.pem"],
        ["snp/turin-report.bin"] = ["snp/turin-vcek.pem", "snp/turin-ask.pem"],
        ["snp/vlek-report.bin"] = ["snp/vlek.der", "snp/milan-ask-ark-asvk.pem"],
        ["azure/hcl-report.bin"] = ["azure/milan-vcek.pem", "snp/milan-ask.pem"],
    };

    private static IEnumerable<JsonNode> Samples => JsonNode.Parse(Bytes("expected.json"))!.AsArray()!;

    [Fact]
    public void Every_sample_gives_its_expected_result()
    {
        Assert.True(Samples.Count() >= 10);
        Assert.All(Samples, sample =>
        {
            var evidence = TeeEvidence.Parse(Bytes((string)sample["file"]!)).Value;
            var verdict = VerifierOf(sample).Verify(evidence);
            TeeFault? expected = (string)sample["result"]! switch
            {
                "ok" or "tcb:UpToDate" => null,
                "debug" => TeeFault.Debug,
                "ok without collateral" => TeeFault.Missing,
                _ => TeeFault.Firmware,
            };
            Assert.True(expected == verdict.Fault, verdict.Detail);
            Assert.Equal(expected == TeeFault.Debug ? null : (string?)sample["tcbStatus"], verdict.TcbStatus);
            Assert.Equal((string)sample["tee"]!, evidence.Kind.ToString(), ignoreCase: true);
            Assert.Equal($"0x{sample["measurement"] ?? sample["mrtd"] ?? sample["mrenclave"]}", Hex.Encode(evidence.Measurement.Span));

            string[] shown = [Hex.Encode(evidence.Data.Span), .. evidence.Fields.Select(field => field.Value)];
            string[] names = ["reportData", "reportedTcb", "committedTcb", "fmspc", "mrsigner"];
            foreach (var value in names.Select(name => sample[name]).Concat(sample["rtmr"]?.AsArray() ?? []).OfType<JsonNode>())
                Assert.Contains($"0x{value}", shown);
        });
    }

    [Theory]
    [InlineData("snp/milan-report.bin", "snp:firmware=milan:")]
    [InlineData("snp/turin-report.bin", "snp:firmware=turin:")]
    [InlineData("snp/vlek-report.bin", "snp:firmware=milan:")]
    [InlineData("tdx/quote-v4.bin", "tdx:firmware=1")]
    public void Real_evidence_is_described_by_clauses_that_a_demand_takes(string file, string firmware)
    {
        var files = OfAmd.GetValueOrDefault(file) ?? [(string)SampleOf(file)["collateral"]!];
        var proof = new TeeProof(Bytes(file), [], null, [.. files.Select(name => (ReadOnlyMemory<byte>)Bytes(name))]);
        var said = new Attestation(NodeId.Parse("1/1"), "tee", "", default, default, DateTimeOffset.UnixEpoch, default) { Tee = proof };
        var clauses = TeeDemand.None.Judge(said, VerifierOf(SampleOf(file)).At).Clauses;

        Assert.Null(TeeDemand.Of(clauses).Refusal);
        Assert.Contains(clauses, clause => clause.StartsWith(firmware, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("snp/turin-report.bin", 1184)]
    [InlineData("tdx/quote-v4.bin", 1220)] // up to the QE's data; its chain is text
    public void No_changed_or_cut_evidence_counts(string file, int length)
    {
        var (verifier, bytes) = (VerifierOf(SampleOf(file)), Bytes(file));
        bool Counts(byte[] evidence) => TeeEvidence.Parse(evidence).Is(out var read, out _) && verifier.Verify(read).Fault is null;
        Assert.True(Counts(bytes));
        for (var at = 0; at < length; at += 3)
        {
            byte[] changed = [.. bytes];
            changed[at] ^= 0x80;
            Assert.False(Counts(changed) || Counts(bytes[..at]), $"byte {at}");
        }
    }

    [Fact]
    public void Collateral_counts_only_in_its_time_and_for_its_machine()
    {
        var (verifier, quote) = (VerifierOf(SampleOf("tdx/quote-v4.bin")), TeeEvidence.Parse(Bytes("tdx/quote-v4.bin")).Value);
        Assert.Equal(TeeFault.Expired, (verifier with { At = verifier.At.AddDays(30) }).Verify(quote).Fault);
        Assert.Equal(TeeFault.Missing, VerifierOf(SampleOf("sgx/quote-v3.bin")).Verify(quote).Fault);

        var ofAllYears = Read(["tdx/collateral-90c06f.json", "tdx/collateral-b0c06f.json", "tdx/collateral-50806f.json"]);
        Assert.Null((verifier with { Collateral = ofAllYears }).Verify(quote).Fault);

        var report = TeeEvidence.Parse(Bytes("snp/milan-report.bin")).Value;
        Assert.Equal(TeeFault.Missing, verifier.Verify(report).Fault);
        Assert.Equal(TeeFault.Forged, VerifierOf(SampleOf("azure/hcl-report.bin")).Verify(report).Fault);
    }

    [Theory, InlineData("", ""), InlineData("", "\0"), InlineData("\uFEFF", "\r\n")]
    public void Certificates_are_read_however_they_were_joined(string start, string between)
    {
        const string Report = "snp/milan-report.bin";
        var chain = start + string.Join(between, OfAmd[Report].Select(file => Encoding.ASCII.GetString(Bytes(file)).Trim()));
        var verifier = VerifierOf(SampleOf(Report)) with { Collateral = TeeCollateral.Parse(Encoding.UTF8.GetBytes(chain)).Value };

        Assert.Null(verifier.Verify(TeeEvidence.Parse(Bytes(Report)).Value).Fault);
    }

    [Theory, InlineData("snp/turin-report.bin"), InlineData("snp/milan-report.bin"), InlineData("snp/vlek-report.bin")]
    public void Report_of_version_2_has_the_levels_of_its_processor(string file)
    {
        var report = Bytes(file);
        var firmware = TeeEvidence.Parse(report).Value.Firmware;
        (report[0], report[0x188]) = (2, 0);

        Assert.Equal(firmware, TeeEvidence.Parse(report).Value.Firmware);
    }

    [Fact]
    public void Azure_report_vouches_for_its_vTPMs_quote()
    {
        var (report, quote) = ((AzureReport)TeeEvidence.Parse(Bytes("azure/hcl-report.bin")).Value, Bytes("azure/quote.msg"));
        var (data, pcrs) = report.VerifyQuote(quote, Bytes("azure/quote.sig"))!.Value;
        Assert.Equal("challenge"u8, data.Span);
        var values = Convert.FromHexString(PublicVectors.Text("attestation/azure/pcrs.txt").ReplaceLineEndings(""));
        Assert.Equal(SHA256.HashData(values), pcrs.ToArray());

        quote[^1] ^= 1;
        Assert.Null(report.VerifyQuote(quote, Bytes("azure/quote.sig")));
    }

    [Fact]
    public void Pinned_roots_of_AMD_are_the_published_ones()
    {
        var published = ((string[])["milan", "genoa", "turin"]).Select(product =>
        {
            using var root = System.Security.Cryptography.X509Certificates.X509CertificateLoader.LoadCertificate(
                Bytes($"snp/{product}-ark.pem")
            );
            return root.PublicKey.ExportSubjectPublicKeyInfo();
        });
        Assert.Equal(published, TeeRoots.OfMakers.Amd.Select(key => key.ToArray()));
    }

    private static byte[] Bytes(string file) => File.ReadAllBytes(PublicVectors.Path($"attestation/{file}"));

    private static JsonNode SampleOf(string file) => Samples.Single(sample => (string?)sample["file"] == file);

    private static TeeCollateral Read(string[] files) => TeeCollateral.Join(files.Select(file => TeeCollateral.Parse(Bytes(file)).Value));

    private static TeeVerifier VerifierOf(JsonNode sample) =>
        new(
            Read(OfAmd.GetValueOrDefault((string)sample["file"]!) ?? ((string?)sample["collateral"] is { } file ? [file] : [])),
            DateTimeOffset.Parse($"{sample["at"]}Z", CultureInfo.InvariantCulture)
        );
}
