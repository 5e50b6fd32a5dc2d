using VaultGrid.Cli.Files;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Trusts;

internal sealed class TrustNewCommand()
    : LeafCommand(
        "new",
        "Write an unsigned Trust; needs no grid",
        "vaultgrid trust new --hsm hsm-1.json --hsm hsm-2.json --operator operator-1.pem --operator operator-2.pem --operator operator-3.pem --quorum 2 --out trust.json"
    )
{
    private readonly Option<string[]> _hsms = Inputs.Required<string[]>(
        "--hsm FILE",
        "File of a node's public keys ('trust hsm-key'); may be given again"
    );
    private readonly Option<string[]> _operators = Inputs.Repeated(
        "--operator FILE",
        "Certificate of a Trust operator; may be given again"
    );
    private readonly Option<int> _quorum = Inputs.Optional<int>("--quorum N", "How many Trust operators must sign: more than half of them");
    private readonly Option<bool> _bootstrap = Inputs.Flag(
        "--bootstrap",
        "A Bootstrap Trust: no Trust operators, approved by the administrators, for the Trust operators' own keys"
    );
    private readonly Option<string?> _after = Inputs.Optional(
        "--after FILE",
        "File of the Trust that the new Trust follows; without this option, the Trust begins a lineage"
    );
    private readonly Option<string> _out = Inputs.Required("--out FILE", "Where the unsigned Trust goes");

    protected override Task<Report> RunAsync(Invocation run)
    {
        var path = OutputFiles.Check(run.Get(_out));
        var hsms = run.Get(_hsms).Select(TrustFile.ReadHsmKey).ToList();
        var operators = run.Get(_operators).Select(CertificateFile.Read).ToList();
        if (run.Get(_bootstrap) != (operators.Count == 0))
            throw CommandEndedException.Usage("give --operator for each Trust operator, or --bootstrap for a Trust without any");
        if (operators.FirstOrDefault(certificate => certificate.Role != CertificateRole.Operator) is { } other)
            throw CommandEndedException.Refused(new Refusal(RefusalCode.CertificateRole, $"{other} is no Trust operator"));

        var before = run.Get(_after) is { } after ? TrustFile.Read(after).Body : null;
        var chain = before?.Id ?? hsms[0].Chain;
        if (hsms.FirstOrDefault(hsm => hsm.Chain != chain) is { } foreign)
            throw CommandEndedException.Refused(
                new Refusal(
                    RefusalCode.TrustChain,
                    $"the wrap key of {foreign.Hsm.Signatory} was made for lineage {foreign.Chain}, not for {chain}"
                )
            );

        return Task.FromResult(
            Write(path, TrustBody.Create(before, chain, hsms.Select(hsm => hsm.Hsm), operators, run.Get(_quorum)).OrEnd(), before)
        );
    }

    public static Report Write(string path, TrustBody body, TrustBody? before)
    {
        var trust = Trust.Of(body);
        new OutputFiles().Add(path, TrustFile.ToFile(TrustFile.TrustKind, trust.ToBytes())).Write();
        var json = TrustText.Json(trust);
        json["file"] = path;
        return TrustText.Fill(new Report(json).Line($"wrote {path}"), trust, before);
    }
}
