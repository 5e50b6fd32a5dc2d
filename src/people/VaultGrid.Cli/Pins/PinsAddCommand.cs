using VaultGrid.Cli.Nodes;
using VaultGrid.Cli.Trusts;

namespace VaultGrid.Cli.Pins;

/// <summary>Chains, Domains and a demand of one's own descend from no administrator's approval, so the user brings them.</summary>
internal sealed class PinsAddCommand()
    : LeafCommand(
        "add",
        "Pin a lineage of Trusts or a Domain, by a file from somebody you trust; or demand a TEE",
        "vaultgrid pins add --domain salaries.json"
    )
{
    private readonly Option<string?> _trust = Inputs.Optional("--trust FILE", "The first Trust of a lineage");
    private readonly Option<string?> _domain = Inputs.Optional("--domain FILE", "A Domain, with its lineage");
    private readonly TeeOption _tee = new("Believe only members whose evidence meets these clauses; replaces earlier clauses");

    protected override Task<Report> RunAsync(Invocation run)
    {
        if (new Option[] { _trust, _domain, _tee.Option }.Count(run.IsGiven) != 1)
            throw CommandEndedException.Usage("give one of --trust, --domain and --tee");
        var pins = PinsCommands.Need(run);
        if (_tee.Read(run) is { } demand)
        {
            pins.Update(current => current with { Tee = demand.Clauses });
        }
        else if (run.Get(_trust) is { } file)
        {
            var first = TrustFile.Read(file).Body;
            if (first.Number != 1)
                throw CommandEndedException.Usage($"{file} is Trust {first.Number} of its lineage: expected the first");
            pins.Update(current => current.WithChain(first.Id, first.Hash));
        }
        else
        {
            var domain = TrustFile.ReadDomain(run.Get(_domain)!);
            pins.Update(current => current.WithChain(domain.Trust.Body.Id, domain.Keys.First).WithDomain(domain.Keys));
        }

        PinsCommands.CheckSaved(pins);
        return Task.FromResult(PinsText.Report(pins.Current));
    }
}
