using System.Globalization;
using System.Text.Json.Nodes;
using VaultGrid.Client;

namespace VaultGrid.Cli.Hsm;

/// <summary>A page of shared keys, or all that the caller may use by its own calls.</summary>
internal sealed class SharedKeyListing : OptionGroup
{
    public Option<bool> Mine { get; } =
        Inputs.Flag("--mine", "Only keys whose policy lets your certificate use them without approvals, with what you may do");

    public static Report Table(Page<SharedKeyStatus> page) =>
        new Report(new JsonObject { ["keys"] = new JsonArray([.. page.Items.Select(HsmText.Json)]), ["next"] = page.Next }).Table(
            ["key", "scheme", "state", "shared by", "version", "hash"],
            page.Items.Select(key =>
                new[]
                {
                    key.KeyId.ToString(),
                    SchemeOption.NameOf(key.Kind),
                    StateOf(key),
                    $"({key.Holders.Count}, {key.Faulty})",
                    key.Version.ToString(CultureInfo.InvariantCulture),
                    key.Key.ToString(),
                }
            )
        );

    /// <summary>The listing; with a cluster, only the keys that have a holder there.</summary>
    public async Task<Outcome<Report>> ReadAsync(Invocation run, PageOptions paging, ClusterId? cluster)
    {
        if (run.Get(Mine))
            return await MineAsync(run, paging, cluster);
        var listed = await run.Grid.SharedKeys.ListAsync(paging.Read(run, new SharedKeyQuery()), run.Cancellation);
        return listed.Then<Report>(page => Table(page with { Items = [.. page.Items.Where(key => IsIn(key, cluster))] }));
    }

    // A holder whose site has not approved a deletion keeps its share.
    private static string StateOf(SharedKeyStatus key)
    {
        var state = key.Imported is true ? $"{key.State}, imported" : key.State;
        var keepers = key.Holders.Where(holder => holder.State == "held").Select(holder => holder.Node).ToList();
        return key.State == "deleted" && keepers.Count > 0 ? $"{state}, still held by {string.Join(" and ", keepers)}" : state;
    }

    private static bool IsIn(SharedKeyStatus key, ClusterId? cluster) =>
        cluster is null || key.Holders.Any(holder => holder.Node.Cluster == cluster);

    private static async Task<Report> MineAsync(Invocation run, PageOptions paging, ClusterId? cluster)
    {
        if (paging.All.Any(run.IsGiven))
            throw CommandEndedException.Usage("--mine lists all of your keys: it takes no --limit or --after");
        var own = KeyGrant.For(run.Identity.Certificate, KeyOperations.None);
        var keys = await Listing.AllAsync(page => run.Grid.SharedKeys.ListAsync(page, run.Cancellation), new SharedKeyQuery()).OrEnd();
        List<(SharedKeyStatus Key, string May)> mine =
        [
            .. from key in keys
            where key.State == "in-use" && IsIn(key, cluster)
            from grant in KeyPolicy.Parse(key.PolicyDocument.Span).OrEnd("the grid's copy of the policy").Permissions
            where grant.Identity == own.Identity && grant.Key == own.Key
            select (key, grant.Operations.Name()),
        ];

        return new Report(
            new JsonObject { ["keys"] = new JsonArray([.. mine.Select(each => HsmText.Json(each.Key))]), ["next"] = null }
        ).Table(
            ["key", "scheme", "you may", "hash"],
            mine.Select(each => new[] { each.Key.KeyId.ToString(), SchemeOption.NameOf(each.Key.Kind), each.May, each.Key.Key.ToString() })
        );
    }
}
