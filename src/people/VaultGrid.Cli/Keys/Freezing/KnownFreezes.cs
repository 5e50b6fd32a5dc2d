using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Client;
using VaultGrid.Client.Json;
using VaultGrid.Model.Json;

namespace VaultGrid.Cli.Keys;

/// <summary>The freezes that the grid and the user's pins know. A grid that doesn't tell, such as an older one, stops no command.</summary>
internal static class KnownFreezes
{
    /// <summary>Asks for a key's freezes, and has the pins follow.</summary>
    public static async Task<KeyFreezes?> FollowAsync(Invocation run, ClusterId cluster, Hash256 key, ReadOnlyMemory<byte> policy)
    {
        if (!(await run.Grid.GetFreezesAsync(cluster, key, run.Cancellation)).Is(out var told, out _))
            return null;
        if (KeyPolicy.Parse(policy.Span).Is(out var inForce, out _))
            run.Pins?.Update(pins => pins.FollowFreezes(key, inForce, told));
        return told;
    }

    /// <summary>Adds the lines of <c>key show</c>.</summary>
    public static async Task<Report> AddAsync(Invocation run, Report report, ClusterId cluster, Hash256 key, ReadOnlyMemory<byte> policy)
    {
        var told = await FollowAsync(run, cluster, key, policy) ?? new KeyFreezes([]);
        if (told.Items is not [])
            report.Json["freezes"] = JsonSerializer.SerializeToNode(told, VaultGridJson.Answers.KeyFreezes)!["items"]!.DeepClone();
        foreach (var freeze in told.Items)
            report.Field("frozen", Describe(freeze));
        if (told.Removals is { } removals)
            report.Json["removedPayees"] = new JsonArray([.. removals.Select(removal => (JsonNode)removal.Payee)]);
        foreach (var removal in told.Removals ?? [])
            report.Field("removed", Describe(removal));
        var pinned = Pinned(run).OfKey(key).Where(freeze => freeze.Mark.Payee is null);
        foreach (var lost in pinned.All.ExceptBy(told.Items.Select(freeze => freeze.Client), freeze => freeze.Mark.Client))
            run.Screen.Progress($"warning: the grid doesn't show the freeze of {lost.Mark.Subject} that your pins have: freeze it again");
        return report;
    }

    public static string Describe(FreezeStatus freeze)
    {
        var lacking = freeze.Lacking is [] ? "" : $" (not confirmed by {string.Join(", ", freeze.Lacking)})";
        var subject = new FreezeMark(freeze.Client, freeze.Round).Subject;
        return $"{subject}, by {freeze.By} since {UtcTime.Format(freeze.Since)}{lacking}: {freeze.Reason}";
    }

    public static string Describe(RemovalStatus removal)
    {
        var lacking = removal.Lacking is [] ? "" : $" (not confirmed by {string.Join(", ", removal.Lacking)})";
        return $"{removal.Payee} is not paid since {UtcTime.Format(removal.Since)}{lacking}, and listed until a change takes it out";
    }

    /// <summary>The freezes that the restore of a key or share must keep.</summary>
    public static async Task<FreezeSet> OfKeyAsync(Invocation run, ClusterId cluster, Hash256 key)
    {
        var told = run.HasAskedGrid ? await FollowAsync(run, cluster, key, policy: default) : null;
        return ForRequest(run, Pinned(run).OfKey(key), told?.ToFreezes(key) ?? []);
    }

    /// <summary>The freezes that a node of this cluster may have lost with its store.</summary>
    public static async Task<FreezeSet> OfClusterAsync(Invocation run, ClusterId cluster)
    {
        var keys = run.HasAskedGrid && (await KeySafetyText.AskAsync(run.Grid, run.Cancellation)).Is(out var all, out _) ? all : [];
        var told = keys.Where(key => key.Clusters.Contains(cluster))
            .SelectMany(key => key.Freezes ?? [], (key, freeze) => freeze.ToFreeze(key.Key));
        return ForRequest(run, Pinned(run), told);
    }

    public static FreezeSet Pinned(Invocation run) => run.Pins?.Current.KnownFreezes() ?? FreezeSet.None;

    private static FreezeSet ForRequest(Invocation run, FreezeSet pinned, IEnumerable<KeyFreeze> told)
    {
        var all = FreezeSet.Of(pinned.All.Concat(told).Where(FreezeSet.MayBeRequested));
        var fitting = all.Fitting();
        if (fitting != all)
            run.Screen.Progress($"warning: the request holds {fitting.All.Length} of {all.All.Length} freezes: repeat the others after it");
        return fitting;
    }
}
