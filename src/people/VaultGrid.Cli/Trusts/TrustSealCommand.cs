using VaultGrid.Cli.Files;
using VaultGrid.Client;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Trusts;

internal sealed class TrustSealCommand : LeafCommand
{
    private readonly TrustInput _trust = new();
    private readonly Option<NodeId?> _node = Inputs.OptionalNode("Which node (else any that this Trust and the Trust before name)");

    private readonly Option<string?> _out = Inputs.Optional("--out FILE", "Where the signed Trust goes");

    public TrustSealCommand()
        : base("seal", "Have a node sign a Trust that enough Trust operators have signed", "vaultgrid trust seal 0x… --node 1/1") =>
        Omit(_trust.All);

    protected override async Task<Report> RunAsync(Invocation run)
    {
        if (run.Get(_out) is { } path)
            _ = OutputFiles.Check(path);
        var text = run.Get(_trust.Argument);
        if (!Hash256.TryParse(text, out var hash))
        {
            var trust = TrustFile.Read(text);
            _ = await run.Trusts.FileTrustAsync(new TrustSubmission(trust.ToBytes()), run.Cancellation).OrEnd();
            hash = trust.Hash;
        }

        var status = await run.Trusts.SealTrustAsync(hash, new TrustSealing(run.Get(_node)), run.Cancellation).OrEnd();
        var sealedTrust = Trust.Parse((status.Document ?? default).Span, new CertificateCache()).OrEnd("the grid's answer");
        if (sealedTrust.Hash != hash)
            throw CommandEndedException.Unverified($"the grid answered with another Trust than {hash}");

        // The user named this Trust by its file or hash, so it can be a chain's pin.
        if (sealedTrust.Body.Number == 1)
            run.Pins?.Update(pins =>
                pins.Chains.Any(pin => pin.Chain == sealedTrust.Body.Id) ? pins : pins.WithChain(sealedTrust.Body.Id, hash)
            );
        var report = TrustStatusText.Report(status);
        if (run.Get(_out) is not { } target)
            return report;
        new OutputFiles().Add(target, TrustFile.ToFile(TrustFile.TrustKind, sealedTrust.ToBytes())).Write();
        return report.Field("written to", target);
    }
}
