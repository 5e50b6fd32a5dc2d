namespace VaultGrid.Cli.Domains;

/// <summary>The spelling of <c>key list --custody domain</c> in earlier versions, with its own JSON.</summary>
internal sealed class DomainListCommand : LeafCommand
{
    private readonly DomainListing _listing = new();
    private readonly PageOptions _page = new();

    public DomainListCommand()
        : base("list", "List Domains by page", "vaultgrid domain list --chain 3f0c… --behind") => Hidden = true;

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var report = await _listing.ReadAsync(run, _page).OrEnd();
        return _page.More(report, (string?)report.Json["next"]);
    }
}
