using VaultGrid.Client.Device;
using VaultGrid.Tunnels;

namespace VaultGrid.Cli.UserDevices;

/// <summary>What a user must hear about their accounts besides a command's result. A node that can't say is passed over.</summary>
internal static class AccountNotices
{
    private const int MostNamed = 5;

    /// <summary>Where the device has no keys, it may be a spare that has not joined its account. Returns the names of such nodes.</summary>
    public static async Task<string[]> UnjoinedAsync(Invocation run, UserDevice device, IEnumerable<NodeCard> nodes)
    {
        var names = await Task.WhenAll(nodes.Select(async node => await IsUnjoinedAsync(run, device, node) ? node.Name : null));
        return [.. names.OfType<string>()];
    }

    /// <summary>
    /// Names quorums that still wait, and copies that a change at the nodes <paramref name="reached"/> would miss. Returns the views with
    /// the quorums that were approved.
    /// </summary>
    public static Task<AccountView[]> StandingAsync(
        Invocation run,
        UserDevice device,
        IEnumerable<AccountView> views,
        IReadOnlyList<NodeCard>? reached = null
    ) =>
        Task.WhenAll(
            views.Select(async view =>
            {
                var node = device.Nodes.First(card => card.Identity.Id == view.Target.Node);
                if (view.Target.Revision == 0 || !(await device.StandingAsync(node, run.Cancellation)).Is(out var standing, out _))
                    return view;
                if (standing.WantedQuorum > view.Devices.Quorum)
                    run.Screen.Progress(
                        $"on '{node.Name}' the quorum is {view.Devices.Quorum} until {standing.WantedQuorum} devices have shown their keys: "
                            + $"run 'vaultgrid device join {view.Target.Account} --node {node.Name}' on "
                            + DeviceText.Names(view.Devices.Members.Where(member => standing.Unseen.Contains(member.Number)))
                    );
                foreach (var copy in reached is null ? [] : standing.Copies.Where(copy => !KeyCopies.IsReached(device, copy, reached)))
                    run.Screen.Progress(
                        $"warning: a key of '{node.Name}' {KeyCopies.Elsewhere(device, copy)}; its approvers there stay as they are"
                    );
                return view with { Devices = view.Devices with { Quorum = standing.WantedQuorum } };
            })
        );

    private static async Task<bool> IsUnjoinedAsync(Invocation run, UserDevice device, NodeCard node)
    {
        var own = device.Home.ViewOf(node.Identity.Id);
        if (own is not { Keys.Count: 0 } || !(await device.AccountsAsync(node, run.Cancellation)).Is(out var views, out _))
            return false;
        var others = views.Where(view => view.Target.Account != own.Target.Account).Take(MostNamed).ToList();
        foreach (var view in others)
            run.Screen.Progress(
                $"'{node.Name}' has this device in another account (devices: {DeviceText.Names(view.Devices.Members)}; "
                    + $"keys: {string.Join(' ', view.Keys.Select(key => key.Name).DefaultIfEmpty("none"))}); "
                    + $"if that is yours: 'vaultgrid device join {view.Target.Account} --node {node.Name}'"
            );
        return others.Count > 0;
    }
}
