namespace VaultGrid.Client.Device;

public sealed partial class UserDevice
{
    /// <summary>The accounts at a node that have this device among their approvers. It joins none of them.</summary>
    /// <remarks>Whoever has this device's card can add it to an account of their own: let the user choose by devices and keys.</remarks>
    public async Task<Outcome<AccountView[]>> AccountsAsync(NodeCard node, CancellationToken cancellationToken = default)
    {
        const int MostAccounts = 10_000;
        var views = new List<AccountView>();
        for (var (after, seen) = (default(Hash256), 0); seen < MostAccounts; seen += UserCommand.ListAccounts.PageSize)
        {
            var asked = await AskAsync<Several<Target>>(node, TargetAt(node), new UserCommand.ListAccounts(after), cancellationToken);
            if (!asked.Is(out var page, out var refusal))
                return refusal;
            foreach (var answer in await Task.WhenAll(page.Items.Select(ViewAsync)))
            {
                if (answer.Is(out var view, out refusal))
                    views.Add(view with { Target = view.Target with { Node = node.Identity.Id } });
                else if (refusal.Code != RefusalCode.ApprovalStranger)
                    return refusal;
            }

            if (page.Items.Count < UserCommand.ListAccounts.PageSize)
                break;
            after = page.Items[^1].Account;
        }

        return views.ToArray();

        Task<Outcome<AccountView>> ViewAsync(Target account) =>
            AskAsync<AccountView>(node, account, new UserCommand.ListKeys(), cancellationToken);
    }

    /// <summary>
    /// Whether a higher quorum still waits at a node, and for which devices. A node of version 0.2.0 says <c>input.malformed</c>.
    /// </summary>
    public Task<Outcome<AccountStanding>> StandingAsync(NodeCard node, CancellationToken cancellationToken = default) =>
        AskAsync<AccountStanding>(node, TargetAt(node), new UserCommand.ShowStanding(), cancellationToken);

    private async Task<Outcome<T>> AskAsync<T>(NodeCard node, Target account, UserCommand question, CancellationToken cancellationToken)
        where T : IWired<T> =>
        (await Platforms.SendAsync(node, Draft([account], question), [], cancellationToken)).Then(bytes => Wired.Parse<T>(bytes));
}
