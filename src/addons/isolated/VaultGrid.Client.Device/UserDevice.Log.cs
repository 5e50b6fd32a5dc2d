namespace VaultGrid.Client.Device;

/// <content>The user's own entries of a node's audit log.</content>
public sealed partial class UserDevice
{
    /// <summary>
    /// Asks a node for the account's newest entries, checks that none is left out between them, and compares them with this device's
    /// history; <c>audit.tampered</c>.
    /// </summary>
    /// <param name="node">The node.</param>
    /// <param name="count">How many entries at most.</param>
    /// <param name="cancellationToken">Ends the waiting.</param>
    public async Task<Outcome<OwnLog>> LogAsync(NodeCard node, int count, CancellationToken cancellationToken = default)
    {
        // Read first: what another thread has done meanwhile is not missing.
        var history = Home.History.Entries().Where(done => done.Where.Split(' ').Contains(node.Name)).ToList();
        var (target, entries, page) = (TargetAt(node), new List<AuditEntry>(), new LogPage([], 0, IsCut: false));
        do
        {
            var from = page.Next;
            var answer = await Platforms.SendAsync(node, Draft([target], new UserCommand.ShowLog(from)), [], cancellationToken);
            if (!answer.Then(bytes => Wired.Parse<LogPage>(bytes)).Is(out var next, out var refusal))
                return refusal;
            if (!(page = next).Continues(target.Account, from))
                return new Refusal(RefusalCode.AuditTampered, $"the entries that '{node.Name}' gave are not this account's, in order");
            entries.AddRange(page.Entries);
        } while (page is { Next: > 0, IsCut: false } && entries.Count < count);

        return OwnLog.Compare([.. entries.Take(count).Reverse()], page.IsCut && entries.Count <= count ? page.Next : null, history);
    }
}
