namespace VaultGrid.Cli.Domains;

/// <summary>The spelling of <c>key list --custody domain</c> in earlier versions, with its own JSON.</summary>
internal sealed class DomainListCommand : LeafCommand
{
    private readonly PageOptions _page = new();
    private readonly DomainListing _listing;

    public DomainListCommand()
        : base("list", "List Domains by page", "vaultgrid domain list --chain 3f0c… --behind")
    {
        (_listing, Hidden) = (new DomainListing(_page), true);
        foreach (var option in _listing.Options.Concat(_page.All))
            Options.Add(option);
    }

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var report = await _listing.ReadAsync(run).OrEnd();
        return _page.More(report, (string?)report.Json["next"]);
    }
}
