using System.Text.Json.Nodes;
using VaultGrid.Client.Device;
using VaultGrid.Model.Json;
using VaultGrid.Tunnels;

namespace VaultGrid.Cli.UserDevices;

/// <summary>Where a key is stored, and what its copies or shares disagree about.</summary>
internal static class KeyCopies
{
    public static bool IsReached(UserDevice device, Target copy, IEnumerable<NodeCard> nodes) =>
        nodes.Any(node => node.Identity.Id == copy.Node) && device.Home.ViewOf(copy.Node)?.Target.Account == copy.Account;

    public static string Elsewhere(UserDevice device, Target copy) =>
        device.Nodes.FirstOrDefault(node => node.Identity.Id == copy.Node) switch
        {
            null => $"has had a copy on the node {copy.Node}, which this device has not pinned",
            var node when IsReached(device, copy, [node]) => $"has had a copy on '{node.Name}', which is left out",
            var node =>
                $"has had a copy on '{node.Name}', which this device reaches after 'vaultgrid device join {copy.Account} --node {node.Name}'",
        };

    /// <summary>
    /// Asks the nodes that a whole key was copied to or from, so that the device knows them, and names those that it can't ask.
    /// </summary>
    public static async Task FollowAsync(Invocation run, UserDevice device, RemoteKey key, IReadOnlyList<NodeCard> among)
    {
        var asked = new Queue<NodeCard>(key.View.IsShared ? [] : key.Nodes);
        var seen = key.Nodes.Select(node => device.Home.ViewOf(node.Identity.Id)!.Target with { Revision = 0 }).ToHashSet();
        while (asked.TryDequeue(out var holder))
        {
            var storage = await device.StorageAsync(key.View.Name, holder, run.Cancellation);
            foreach (var copy in storage.Is(out var known, out _) ? known.Copies.Where(seen.Add) : [])
            {
                var node = among.FirstOrDefault(card => card.Identity.Id == copy.Node);
                if (node is not null && (await device.ListAsync(node, run.Cancellation)).Refusal is null && IsReached(device, copy, among))
                    asked.Enqueue(node);
                else
                    run.Screen.Progress($"warning: '{key.View.Name}' {Elsewhere(device, copy)}");
            }
        }
    }

    /// <summary>A row for each of these nodes that last said it has the key.</summary>
    public static async Task<Report> ShowAsync(Invocation run, UserDevice device, string name, IEnumerable<NodeCard> nodes)
    {
        var keys = RemoteKey.All(device.Home, nodes).Where(key => key.View.Name == name);
        var held = await Task.WhenAll(keys.SelectMany(key => key.Nodes.Select(node => AskAsync(run, device, key with { Nodes = [node] }))));
        foreach (var warning in Warnings(held))
            run.Screen.Progress($"warning: {warning}");
        return DeviceText.Table("copies", held.Select(Row));
    }

    private static async Task<Held> AskAsync(Invocation run, UserDevice device, RemoteKey key)
    {
        var node = key.Nodes[0];
        var storage = (await device.StorageAsync(key.View.Name, node, run.Cancellation)).OrEnd(node.Name);
        var rules = (await device.RulesAsync(key, run.Cancellation)).OrEnd(node.Name);
        return new Held(key, device.Home.ViewOf(node.Identity.Id)!.Devices, rules.Items is [var set] ? set : null, storage.Allowance);
    }

    private static IEnumerable<string> Warnings(Held[] held)
    {
        const double Rounding = 1e-9;
        if (held.DistinctBy(one => one.Key.View.Id).Count() > 1)
            yield return "these are different keys of one name";
        if (held.Any(one => !one.Devices.IsSameAs(held[0].Devices)))
            yield return "the approvers differ between the nodes: set them with 'vaultgrid device approvers'";
        if (held.DistinctBy(one => one.RulesMark).Count() > 1)
            yield return "the rules differ between the nodes: set them with 'vaultgrid device rules'";
        if (held.Where(one => !one.Key.View.IsShared && one.Allowance.Divisor > 0).Sum(one => 1.0 / one.Allowance.Divisor) > 1 + Rounding)
            yield return "the parts add up to more than each total, as after a node's restore: mend that with 'vaultgrid device divide'";
        if (held.Any(one => one is { Allowance.Divisor: 0, Rules.Rules.HasTotals: true }))
            yield return "a node without a part signs nothing under a total: give it one with 'vaultgrid device divide'";
    }

    private static JsonObject Row(Held held)
    {
        var (key, node) = (held.Key, held.Key.Nodes[0]);
        var divisor = held.Allowance.Divisor * (key.View.IsShared ? key.View.Holders.Count - key.Signers + 1 : 1);
        return new()
        {
            ["node"] = node.Name,
            ["holds"] = ShareHolder.Of(key.View).FirstOrDefault(one => one.Node == node.Identity.Id) is { } own
                ? $"share {own.Share}"
                : "key",
            ["part"] = divisor == 0 ? "none" : $"1/{divisor}",
            ["approvers"] = DeviceText.Quorum(held.Devices),
            ["rules"] = held.RulesMark,
            ["countsSince"] = held.Allowance.Since > DateTimeOffset.UnixEpoch ? UtcTime.Format(held.Allowance.Since) : null,
        };
    }

    private sealed record Held(RemoteKey Key, DeviceSet Devices, KeyRules? Rules, Allowance Allowance)
    {
        public string? RulesMark => Rules is null ? null : Hash256.Sha256(Rules.ToBytes()).ToString()[..18];
    }
}
