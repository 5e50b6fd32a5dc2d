using VaultGrid.Cli.Grids;
using VaultGrid.Cli.Pins;
using VaultGrid.Client;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Routine;

internal sealed class GridRoutineCommand()
    : LeafCommand(
        "routine",
        "Bring the parcel of 'ca routine' to the grid: publish the lists, install renewed certificates, and show what expires next",
        "vaultgrid grid routine parcel.pem"
    )
{
    private readonly Argument<string> _parcel = Inputs.Argument("FILE", "The parcel from 'ca routine'");
    private readonly Option<string> _renewed = Inputs.Optional(
        "--renewed DIR",
        "Where the renewed certificates of people, clients and relays go",
        "renewed"
    );
    private readonly Option<bool> _yes = Inputs.Flag("--yes", "Don't ask on a terminal before a revocation ends a key's quorum");

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var (parcel, trusted) = RoutineParcel.Read(run.Get(_parcel), run.Authorities.Current, run.Now);

        // These come first: with an expired certificate, its own or the relay's, the workstation reaches no grid.
        var holders = new RenewedHolders(run, parcel, trusted);
        holders.WriteFiles(run.Get(_renewed));

        var clashes = new List<Refusal>();
        var bundle = await NewestBundleAsync(run, parcel, trusted, clashes);
        await Ca.QuorumWarnings.BeforePublishingAsync(run, parcel.RevokedAdmins, run.Get(_yes));
        var published = await run.Grid.PublishAuthoritiesAsync(new AuthorityFile(bundle.ToPem()), run.Cancellation).OrEnd();
        KeepOwnBundle(run);
        var report = await new RenewedNodes(run, parcel, bundle).InstallAsync(published);
        await holders.TellGridAsync(report);
        await ExpiryText.AddNextAsync(run, report);
        report = await PublishedLists.ConfirmAsync(run, bundle, published, report);
        if (clashes.Count == 0)
            return report;

        clashes.ForEach(clash => run.Screen.Progress($"error: {clash.Detail}"));
        run.Screen.Progress("hint: all else was published; keep each CA's key in one directory, and run 'vaultgrid ca catch-up' there");
        return report.EndingWith(ExitCode.Refused);
    }

    // Another parcel may have come before this one, and a grid refuses a bundle that is behind its own.
    private async Task<AuthorityBundle> NewestBundleAsync(
        Invocation run,
        RoutineParcel parcel,
        TrustedAuthorities trusted,
        List<Refusal> clashes
    )
    {
        var known = run.GridAuthorities;
        _ = known.Take(trusted.ToBundle(), run.Now);
        var grids = await run.Grid.GetAuthoritiesAsync(run.Cancellation);
        if (grids.Refusal?.Code != RefusalCode.ResourceUnknown)
            _ = known.Take(AuthorityBundle.ParsePem(grids.OrEnd().Pem).OrEnd("the grid's CA bundle"), run.Now);
        return parcel.BundleUnder(RoutineParcel.Merge(parcel.Bundle, known.Current, run.Now, clashes).OrEnd(run.Get(_parcel)));
    }

    private static void KeepOwnBundle(Invocation run)
    {
        var path = GridSettings.Of(run).Authorities!;
        try
        {
            if (!Files.OutputFiles.IsStream(path))
                PublicFile.Write(path, run.GridAuthorities.Current.ToBundle().ToPem());
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            run.Screen.Progress($"warning: {path} keeps its old lists: {failure.Message}");
        }
    }
}
