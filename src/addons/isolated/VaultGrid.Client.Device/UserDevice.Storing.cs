using System.Security.Cryptography;

namespace VaultGrid.Client.Device;

public sealed partial class UserDevice
{
    /// <summary>What one node knows of how a key is stored. A node of version 0.2.0 says <c>input.malformed</c>.</summary>
    public Task<Outcome<KeyStorage>> StorageAsync(string key, NodeCard node, CancellationToken cancellationToken = default) =>
        AskAsync<KeyStorage>(node, TargetAt(node), new UserCommand.ShowStorage(key), cancellationToken);

    /// <summary>
    /// Writes the instruction that copies a whole key to another node, for <see cref="ChangeAsync"/>. Where that fails halfway, send it
    /// again or propose it anew: the totals are halved once.
    /// </summary>
    public async Task<Outcome<Proposal>> ProposeCopyAsync(
        string key,
        NodeCard from,
        NodeCard to,
        CancellationToken cancellationToken = default
    )
    {
        if (
            !(await ListAsync(from, cancellationToken)).Is(out var view, out var refusal)
            || !(await WantedDevicesAsync(from, view, cancellationToken)).Is(out var devices, out refusal)
        )
            return refusal;
        return view.Find(key) switch
        {
            null => new Refusal(RefusalCode.KeyUnknown, $"you have no key '{key}' on '{from.Name}'"),
            { IsShared: true } => new Refusal(
                RefusalCode.InputUnsupported,
                $"'{key}' is a key in shares, which are never copied: a lost one is repaired"
            ),
            var held => await ProposeAsync(
                new UserCommand.CopyKey(key, held.Id, from.Identity, to.Identity, devices),
                [from, to],
                cancellationToken
            ),
        };
    }

    /// <summary>
    /// Has an approved <see cref="UserCommand.ExportKey"/> carried out. Only the recovery key can tell whether the export opens.
    /// </summary>
    public async Task<Outcome<KeyExport>> ExportAsync(Proposal proposal, CancellationToken cancellationToken = default)
    {
        if (proposal.Instruction.Command is not UserCommand.ExportKey asked)
            throw new ArgumentException("The proposal asks for no export.", nameof(proposal));
        if (!NodesOf(proposal.Instruction).Is(out var nodes, out var refusal))
            return refusal;
        var export = (await Platforms.SendAsync(nodes[0], proposal, [], cancellationToken))
            .Then(bytes => Wired.Parse<KeyExport>(bytes))
            .Then<KeyExport>(given =>
                (given.Node, given.Recipient, given.Key.Name) == (nodes[0].Identity, asked.Recipient, asked.Key)
                    ? given
                    : new Refusal(RefusalCode.EnclaveFault, "what the node answered is not the export that was asked for")
            );
        return Noted(export, proposal, [nodes[0]]);
    }

    /// <summary>
    /// Writes the instruction that brings an exported key to a node, for <see cref="ChangeAsync"/>. Its approvers are those that the
    /// account has there now. The seed passes through this device's locked memory, and is in the proposal sealed for that account alone.
    /// </summary>
    public async Task<Outcome<Proposal>> ProposeImportAsync(
        KeyExport export,
        SecretIdentity recovery,
        NodeCard node,
        ImportTerms terms,
        CancellationToken cancellationToken = default
    )
    {
        if (
            !Wired.CheckName(terms.Name ?? export.Key.Name).Is(out var name, out var refusal)
            || !(await ListAsync(node, cancellationToken)).Is(out var view, out refusal)
            || !(await WantedDevicesAsync(node, view, cancellationToken)).Is(out var devices, out refusal)
        )
            return refusal;
        if (!terms.ReplacesRules && Renumbered(export, devices) is { } number)
            return new Refusal(
                RefusalCode.PolicyMalformed,
                $"the exported rules name device {number}, which on '{node.Name}' is another device or none: give the key new rules, or none"
            );
        if (!export.Open(recovery).Is(out var opened, out refusal))
            return refusal;

        using var seed = opened;
        using var random = RandomNumberGenerator.Create();
        var rules = terms.ReplacesRules ? terms.Rules : export.Rules;
        var command = new UserCommand.ImportKey(name, export.Key.Id, export.Key.Public, devices, rules, export.Recipient, []);
        return KeyBox
            .Seal(recovery, node.Identity, command.ContextOf(view.Target), seed, random)
            .Then<Proposal>(box => Draft([view.Target], command with { Box = box }));
    }

    /// <summary>Writes the instruction that rebuilds a lost share, for <see cref="ChangeAsync"/>.</summary>
    /// <param name="key">The key, with the holders that take part: more than half of all.</param>
    /// <param name="to">Who gets the share: the node that lost it, or one that never had one.</param>
    /// <param name="share">Its number; by default that node's, else the first whose holder takes no part.</param>
    /// <param name="cancellationToken">Ends the waiting.</param>
    public async Task<Outcome<Proposal>> ProposeRepairAsync(
        RemoteKey key,
        NodeCard to,
        int? share = null,
        CancellationToken cancellationToken = default
    )
    {
        if (!key.View.IsShared)
            return new Refusal(RefusalCode.InputUnsupported, $"'{key.View.Name}' is a whole key: it has no shares, and is copied");
        NodeCard[] survivors = [.. key.Nodes.Where(node => node != to && key.View.Holders.Contains(node.Identity.Id))];
        if (2 * survivors.Length <= key.View.Holders.Count)
            return new Refusal(
                RefusalCode.SessionAborted,
                $"a repair takes more than half of the {key.View.Holders.Count} holders of '{key.View.Name}', and {survivors.Length} are at hand"
            );

        var known = ShareHolder.Of(key.View).ToList();
        foreach (var answer in await Task.WhenAll(survivors.Select(node => StorageAsync(key.View.Name, node, cancellationToken))))
        {
            if (!answer.Is(out var storage, out var unknown))
                return unknown;
            known.AddRange(storage.FormerHolders);
        }

        if (
            !RepairedView(key.View, known, survivors, to, share).Is(out var view, out var refusal)
            || !(await RulesAsync(key with { Nodes = survivors }, cancellationToken)).Is(out var rules, out refusal)
            || !(await ListAsync(survivors[0], cancellationToken)).Is(out var account, out refusal)
            || !(await WantedDevicesAsync(survivors[0], account, cancellationToken)).Is(out var devices, out refusal)
        )
            return refusal;
        NodeCard[] nodes = [.. survivors, to];
        var command = new UserCommand.RepairShare(
            view.Name,
            view,
            [.. known.Except(ShareHolder.Of(view))],
            [.. nodes.Select(node => node.Identity)],
            devices,
            rules.Items is [var inForce] ? inForce : null
        );
        return await ProposeAsync(command, nodes, cancellationToken);
    }

    private static Outcome<KeyView> RepairedView(KeyView key, List<ShareHolder> known, NodeCard[] survivors, NodeCard to, int? share)
    {
        var absent = ShareHolder.Of(key).Where(holder => survivors.All(node => node.Identity.Id != holder.Node)).ToList();
        var own = known.Find(holder => holder.Node == to.Identity.Id)?.Share;
        var lost = share ?? own ?? absent.FirstOrDefault()?.Share;
        if (own is not null && (lost != own || absent.All(holder => holder.Share != own)))
            return new Refusal(RefusalCode.RequestMalformed, $"'{to.Name}' has had share {own}, and never gets another: choose a new node");
        if (absent.All(holder => holder.Share != lost))
            return new Refusal(RefusalCode.RequestMalformed, "no such share is missing: leave out the node that is to be replaced");
        return key with { Holders = [.. ShareHolder.Of(key).Select(holder => holder.Share == lost ? to.Identity.Id : holder.Node)] };
    }

    // What the rules permitted one device must not pass to another that has its number now.
    private static uint? Renumbered(KeyExport export, DeviceSet devices) =>
        (export.Rules?.Rules.Groups ?? [])
            .SelectMany(group => group.Members)
            .Except(devices.Members.Intersect(export.Devices.Members).Select(member => member.Number))
            .Cast<uint?>()
            .FirstOrDefault();

    private async Task<Outcome<DeviceSet>> WantedDevicesAsync(NodeCard node, AccountView view, CancellationToken cancellationToken) =>
        (await StandingAsync(node, cancellationToken)).Then<DeviceSet>(standing => view.Devices with { Quorum = standing.WantedQuorum });
}
