using VaultGrid.Cli.Files;

namespace VaultGrid.Cli.Trusts;

internal sealed class TrustAddHsmCommand : LeafCommand
{
    private readonly TrustInput _trust = new();
    private readonly Option<string[]> _hsms = Inputs.Required<string[]>(
        "--hsm FILE",
        "File of the node's public keys ('trust hsm-key'); may be given again"
    );
    private readonly Option<string> _out = Inputs.Required("--out FILE", "Where the unsigned successor goes");

    public TrustAddHsmCommand()
        : base(
            "add-hsm",
            "Write the unsigned successor of a Trust with one more node, all else the same",
            "vaultgrid trust add-hsm trust.json --hsm hsm-4.json --out trust-2.json"
        ) => Omit(_trust.All);

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var path = OutputFiles.Check(run.Get(_out));
        var before = (await _trust.ReadAsync(run)).Body;
        var added = run.Get(_hsms).Select(TrustFile.ReadHsmKey).ToList();
        if (added.FirstOrDefault(hsm => hsm.Chain != before.Id) is { } foreign)
            throw CommandEndedException.Refused(
                new Refusal(
                    RefusalCode.TrustChain,
                    $"the wrap key of {foreign.Hsm.Signatory} was made for lineage {foreign.Chain}, not for {before.Id}"
                )
            );
        var next = TrustBody
            .Create(before, before.Id, before.Hsms.Concat(added.Select(hsm => hsm.Hsm)), before.Operators, before.Quorum)
            .OrEnd();
        return TrustNewCommand.Write(path, next, before);
    }
}
