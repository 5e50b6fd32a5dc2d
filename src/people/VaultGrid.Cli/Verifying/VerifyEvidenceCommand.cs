using System.Globalization;
using System.Text.Json.Nodes;
using VaultGrid.Cli.Files;
using VaultGrid.Model.Json;
using VaultGrid.Model.Tee;

namespace VaultGrid.Cli.Verifying;

internal sealed class VerifyEvidenceCommand()
    : LeafCommand(
        "evidence",
        "Verify that evidence of AMD SEV-SNP, Intel TDX or SGX is genuine, current and not of a debug machine",
        "vaultgrid verify evidence report.bin --collateral vcek.pem ask.pem"
    )
{
    private static readonly string[] TimeForms = ["yyyy-MM-dd", "yyyy-MM-dd'T'HH:mm:ssK"];

    private readonly Argument<string> _evidence = Inputs.Argument("FILE", "An SNP report, Azure's HCL report, or a TDX or SGX quote");
    private readonly Option<string[]> _collateral = new("--collateral")
    {
        Description = "The maker's certificates and revocation lists as PEM or DER, and Intel's documents as JSON",
        HelpName = "FILE",
        AllowMultipleArgumentsPerToken = true,
    };
    private readonly Option<string?> _at = Inputs.Optional(
        "--at TIME",
        "Verify at this time, such as 2026-06-01T00:00:00Z, instead of now"
    );
    private readonly Option<string[]> _advisories = new("--accept-advisory")
    {
        Description = "An advisory of Intel that you have dealt with, where current firmware needs configuration or hardened software",
        HelpName = "ID",
        AllowMultipleArgumentsPerToken = true,
    };
    private readonly Option<string?> _quote = Inputs.Optional(
        "--tpm-quote FILE",
        "With Azure's report: a quote of the vTPM, as 'tpm2_quote --message' writes"
    );
    private readonly Option<string?> _quoteSignature = Inputs.Optional(
        "--tpm-signature FILE",
        "That quote's signature, in the format 'plain'"
    );

    protected override Task<Report> RunAsync(Invocation run)
    {
        var path = run.Get(_evidence);
        var evidence = TeeEvidence.Parse(InputFile.Bytes(path)).OrEnd(path);
        var collateral = TeeCollateral.Join(run.Get(_collateral).Select(ReadCollateral));
        var verdict = new TeeVerifier(collateral, TimeOf(run)) { AcceptedAdvisories = run.Get(_advisories) }.Verify(evidence);
        List<(string Name, string Value)> fields =
        [
            ("tee", evidence.Kind.ToString().ToLowerInvariant()),
            ("measurement", Hex.Encode(evidence.Measurement.Span)),
            ("data", Hex.Encode(evidence.Data.Span)),
            ("firmware", evidence.Firmware),
            .. evidence.Fields,
        ];
        if (run.IsGiven(_quote) || run.IsGiven(_quoteSignature))
        {
            if (VerifyQuote(run, evidence) is var (data, pcrs))
                fields.AddRange(("tpmData", Hex.Encode(data.Span)), ("tpmPcrDigest", Hex.Encode(pcrs.Span)));
            else if (verdict.Fault is null)
                verdict = new(TeeFault.Forged, "the vTPM that the report names didn't make this quote");
        }
        return Task.FromResult(Show(verdict, evidence.IsDebug, fields));
    }

    private static TeeCollateral ReadCollateral(string path)
    {
        var file = InputFile.Bytes(path);
        return TeeCollateral.Parse(TeeCollateral.IsDer(file) ? file : SavedText.ToUtf8(file)).OrEnd(path);
    }

    private static Report Show(TeeVerdict verdict, bool isDebug, List<(string Name, string Value)> fields)
    {
        var json = new JsonObject
        {
            ["valid"] = verdict.Fault is null,
            ["fault"] = verdict.Fault?.ToString().ToLowerInvariant(),
            ["detail"] = verdict.Detail,
            ["debug"] = isDebug,
            ["tcbStatus"] = verdict.TcbStatus,
            ["advisories"] = new JsonArray([.. verdict.Advisories.Select(id => JsonValue.Create(id))]),
        };
        var report = new Report(json) { Exit = verdict.Fault is null ? ExitCode.Done : ExitCode.Refused };
        report.Line($"the evidence {(verdict.Fault is null ? "counts" : "is refused")}: {verdict.Detail}");
        foreach (var (name, value) in fields)
        {
            json[name] = value;
            report.Field(name, value);
        }

        if (verdict.Advisories.Count > 0)
            report.Field("advisories", string.Join(", ", verdict.Advisories));
        return report.Line(
            verdict.Fault is null
                ? "It doesn't show that this code is yours, or when it ran: compare the measurement, and data that you chose."
                : "These fields are only what the file says."
        );
    }

    private DateTimeOffset TimeOf(Invocation run)
    {
        if (run.Get(_at) is not { } text)
            return run.Now;
        return DateTimeOffset.TryParseExact(text, TimeForms, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time)
            ? time
            : throw CommandEndedException.Usage($"--at is a day or a time, such as {UtcTime.Format(run.Now)}");
    }

    private (ReadOnlyMemory<byte> Data, ReadOnlyMemory<byte> PcrDigest)? VerifyQuote(Invocation run, TeeEvidence evidence) =>
        evidence is AzureReport azure
            ? azure.VerifyQuote(
                InputFile.Bytes(run.Need(_quote, "it is what --tpm-signature signs")),
                InputFile.Bytes(run.Need(_quoteSignature, "it signs --tpm-quote"))
            )
            : throw CommandEndedException.Usage("--tpm-quote needs Azure's HCL report, which names the vTPM's key");
}
