namespace VaultGrid.Client.Device;

/// <summary>
/// A user's device. What uses or changes a key takes three steps: <see cref="ProposeAsync"/>, <see cref="Approve"/> on enough devices, then
/// <see cref="SignAsync"/> or <see cref="ChangeAsync"/>.
/// </summary>
/// <remarks>
/// Safe for use from any thread. Where no answer came, the node may have acted or may still act until the instruction expires: send the
/// same proposal again.
/// </remarks>
public sealed partial class UserDevice : IDisposable
{
    private readonly SecretIdentity _identity;
    private readonly DeviceOptions _options;

    /// <summary>A device with the cards that its home has now. The identity stays the caller's, and has to outlive the device.</summary>
    public UserDevice(DeviceHome home, SecretIdentity identity, DeviceOptions? options = null)
    {
        (Home, _identity, _options) = (home, identity, options ?? new DeviceOptions());
        (Nodes, Platforms) = (home.Nodes.All(), new DevicePlatforms(home, identity, _options));
    }

    /// <summary>Its directory.</summary>
    public DeviceHome Home { get; }

    /// <summary>The nodes that it has pinned.</summary>
    public IReadOnlyList<NodeCard> Nodes { get; }

    /// <summary>Enrolment, statements and recording.</summary>
    public DevicePlatforms Platforms { get; }

    private DateTimeOffset Now => DevicePlatforms.WholeSeconds(_options.Time.GetUtcNow());

    /// <summary>Asks a node for the user's keys and devices.</summary>
    public Task<Outcome<AccountView>> ListAsync(NodeCard node, CancellationToken cancellationToken = default) =>
        JoinAsync(node, TargetAt(node).Account, cancellationToken);

    /// <summary>
    /// From now on uses an account at this node to which the user's other devices have added this one; <c>approval.stranger</c> where they
    /// haven't.
    /// </summary>
    public Task<Outcome<AccountView>> JoinAsync(NodeCard node, Hash256 account, CancellationToken cancellationToken = default) =>
        ViewAfterAsync(node, Draft([new Target(node.Identity.Id, account, 0)], new UserCommand.ListKeys()), cancellationToken);

    /// <summary>Finds a key by its name, in what the nodes last said or else by asking them; <c>key.unknown</c>.</summary>
    public async Task<Outcome<RemoteKey>> FindAsync(
        string name,
        IReadOnlyList<NodeCard>? among = null,
        CancellationToken cancellationToken = default
    )
    {
        var nodes = among ?? Nodes;
        var isKnown =
            Known() is [var cached]
            && cached.View.IsReady
            && nodes.All(node => cached.Nodes.Contains(node) || !cached.View.Holders.Contains(node.Identity.Id));
        var asked = isKnown ? [] : await Task.WhenAll(nodes.Select(node => ListAsync(node, cancellationToken)));
        return Known() switch
        {
            [var key] => key,
            [] => FirstRefusal(asked) ?? new Refusal(RefusalCode.KeyUnknown, $"you have no key '{name}'"),
            _ => new Refusal(RefusalCode.KeyExists, $"several nodes have a key '{name}', each another: name the node"),
        };

        List<RemoteKey> Known() => RemoteKey.WithoutOutdated([.. RemoteKey.All(Home, nodes).Where(key => key.View.Name == name)]);
    }

    /// <summary>
    /// The key, once enough nodes to sign have said that they still hold it: another device may have destroyed it. Ask before handing out
    /// an address.
    /// </summary>
    public async Task<Outcome<RemoteKey>> ConfirmAsync(RemoteKey key, CancellationToken cancellationToken = default)
    {
        using var enough = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var (missing, failure) = (key.Signers, new Refusal(RefusalCode.KeyUnknown, $"too few nodes still hold '{key.View.Name}'"));
        await foreach (var asked in Task.WhenEach([.. key.Nodes.Select(node => ListAsync(node, enough.Token))]))
        {
            if (!(await asked).Is(out var view, out var refusal))
                failure = refusal;
            else if (view.Find(key.View.Name)?.Id == key.View.Id && --missing <= 0)
                break;
        }

        await enough.CancelAsync();
        return missing <= 0 ? key : failure;
    }

    /// <summary>The extended public key at a path, from which addresses follow.</summary>
    public async Task<Outcome<ExtendedPublicKey>> DeriveAsync(
        RemoteKey key,
        DerivationPath path,
        CancellationToken cancellationToken = default
    ) =>
        key.View.IsShared
            ? (await ConfirmAsync(key, cancellationToken))
                .Then(held => held.Shares)
                .Then(shared =>
                    shared.ExtendedPublicKey?.Derive(path.Steps)
                    ?? new Refusal(RefusalCode.InputUnsupported, "an ed25519 key has no extended public keys")
                )
            : (await AskAsync(key, new UserCommand.Derive(key.View.Name, path), cancellationToken)).Then(bytes =>
                ExtendedPublicKey.FromBytes(bytes)
            );

    /// <summary>A key's rules: one item, or none.</summary>
    public async Task<Outcome<Several<KeyRules>>> RulesAsync(RemoteKey key, CancellationToken cancellationToken = default) =>
        (await AskAsync(key, new UserCommand.ShowRules(key.View.Name), cancellationToken)).Then(bytes =>
            Wired.Parse<Several<KeyRules>>(bytes)
        );

    /// <summary>Writes an instruction for these nodes, without approvals. For a change it first asks them what is in force.</summary>
    public async Task<Outcome<Proposal>> ProposeAsync(
        UserCommand command,
        IReadOnlyList<NodeCard> nodes,
        CancellationToken cancellationToken = default
    )
    {
        if (CommandCheck.Fault(command, nodes) is { } fault)
            return fault;
        if (
            command is not UserCommand.Sign
            && FirstRefusal(await Task.WhenAll(nodes.Select(node => ListAsync(node, cancellationToken)))) is { } silent
        )
            return silent;
        if (
            command is UserCommand.GenerateKey
            && nodes.DistinctBy(node => Hash256.Sha256(Home.ViewOf(node.Identity.Id)!.Devices.ToBytes())).Count() > 1
        )
            return new Refusal(
                RefusalCode.PolicyMalformed,
                "your devices or their quorum differ between these nodes: set them on all first"
            );
        return Draft([.. nodes.Select(TargetAt)], command);
    }

    /// <summary>
    /// Adds this device's approval. Show the user what is asked first; <see cref="Signable.Explain"/> reads what a signature does.
    /// </summary>
    public Proposal Approve(Proposal proposal) =>
        proposal with
        {
            Approvals =
            [
                .. proposal.Approvals.Where(other => other.Device != _identity.Public.Id).TakeLast(DeviceSet.Limit - 1),
                new(_identity.Public.Id, _identity.Sign(proposal.Instruction.ApprovalStatement)),
            ],
        };

    /// <summary>The nodes that an instruction is for; <c>node.unknown</c> where one isn't pinned here.</summary>
    public Outcome<NodeCard[]> NodesOf(Instruction instruction)
    {
        NodeCard[] nodes = [.. instruction.Targets.SelectMany(target => Nodes.Where(node => node.Identity.Id == target.Node))];
        return nodes.Length == instruction.Targets.Count
            ? nodes
            : new Refusal(RefusalCode.NodeUnknown, "the instruction names a node whose card this device doesn't have");
    }

    /// <summary>Has an approved <see cref="UserCommand.Sign"/> carried out, and verifies what comes back.</summary>
    public async Task<Outcome<RemoteSignature>> SignAsync(Proposal proposal, CancellationToken cancellationToken = default)
    {
        if (proposal.Instruction.Command is not UserCommand.Sign sign)
            throw new ArgumentException("The proposal asks for no signature.", nameof(proposal));
        if (
            !NodesOf(proposal.Instruction).Is(out var nodes, out var refusal)
            || !(await FindAsync(sign.Key, nodes, cancellationToken)).Is(out var key, out refusal)
        )
            return refusal;

        // Of several copies one signs, the last that was asked. The history names it, for its log to be checked.
        var signers = nodes;
        var parts =
            key.View.IsSharedEcdsa() ? await new SharedEcdsaSigning(Platforms, proposal, key).RunAsync(sign.Subject, cancellationToken)
            : key.View.IsShared ? await new SharedSigning(Platforms, proposal, key).RunAsync(sign.Subject, cancellationToken)
            : (await AnyCopyAsync(key, Asking, cancellationToken)).Then(bytes => Wired.Parse<Several<PartSignature>>(bytes));

        // Another device has changed something: the next proposal goes by what is in force.
        if (parts.Refusal?.Code is RefusalCode.StateStale or RefusalCode.KeyUnknown)
            await Task.WhenAll(nodes.Select(node => ListAsync(node, cancellationToken)));
        return Noted(parts.Then(signed => RemoteSignature.Of(sign.Subject, signed.Items)), proposal, signers);

        Proposal Asking(NodeCard node)
        {
            signers = [node];
            return proposal;
        }
    }

    /// <summary>
    /// Has an approved change carried out at all its nodes: a key made, stored elsewhere or destroyed, rules or devices set.
    /// </summary>
    /// <returns>The accounts afterwards. Where one node refuses or is silent, others may have changed.</returns>
    public async Task<Outcome<AccountView[]>> ChangeAsync(Proposal proposal, CancellationToken cancellationToken = default)
    {
        var command = proposal.Instruction.Command;
        if (command is UserCommand.Sign or UserCommand.ExportKey)
            throw new ArgumentException("The proposal asks for a signature or an export.", nameof(proposal));
        if (!NodesOf(proposal.Instruction).Is(out var nodes, out var refusal))
            return refusal;
        var rounds = command switch
        {
            UserCommand.GenerateKey => SharedGeneration.RunAsync(Platforms, proposal, nodes, cancellationToken),
            UserCommand.CopyKey => KeyTransfers.CopyAsync(Platforms, proposal, nodes, cancellationToken),
            UserCommand.RepairShare => KeyTransfers.RepairAsync(Platforms, proposal, nodes, cancellationToken),
            _ => null,
        };
        if (rounds is not null && await rounds is { } unfinished)
            return unfinished;

        var before = KnownDevices();
        var answers = await Task.WhenAll(
            nodes.Select(node =>
                rounds is not null ? ListAsync(node, cancellationToken) : ViewAfterAsync(node, proposal, cancellationToken)
            )
        );
        if (FirstRefusal(answers) is { } refused)
            return refused;
        if (
            command is UserCommand.GenerateKey made
            && RemoteKey.All(Home, nodes).FirstOrDefault(key => key.View.Name == made.Key)?.Nodes.Count != nodes.Length
        )
            return new Refusal(RefusalCode.KeyBroken, $"the nodes disagree about '{made.Key}': destroy it, and pay nothing to it");
        if (command is UserCommand.ChangeDevices)
        {
            var after = KnownDevices();
            foreach (var device in after.Union(before).OrderBy(device => device == Home.Card))
                await Platforms.AdmitAsync(device, after.Contains(device), cancellationToken);
        }

        return Noted<AccountView[]>(answers.Select(answer => answer.Value).ToArray(), proposal, nodes);
    }

    /// <summary>Closes its connections.</summary>
    public void Dispose() => Platforms.Close();

    private static Refusal? FirstRefusal(IEnumerable<Outcome<AccountView>> answers) =>
        answers.Select(answer => answer.Refusal).FirstOrDefault(refusal => refusal is not null);

    private List<DeviceCard> KnownDevices() =>
        [.. Nodes.SelectMany(node => Home.ViewOf(node.Identity.Id)?.Devices.Members ?? []).Select(member => member.Card)];

    private Target TargetAt(NodeCard node) => Home.ViewOf(node.Identity.Id)?.Target ?? new Target(node.Identity.Id, _identity.Public.Id, 0);

    private Proposal Draft(IReadOnlyList<Target> targets, UserCommand command) =>
        new(new Instruction(targets, DevicePlatforms.WholeSeconds(Now + _options.Life), command), []);

    private Task<Outcome<byte[]>> AskAsync(RemoteKey key, UserCommand question, CancellationToken cancellationToken) =>
        AnyCopyAsync(key, node => Draft([TargetAt(node)], question), cancellationToken);

    // Where one copy is silent or has used up its part of a total, the next may do. A node's own word tells more than silence.
    private async Task<Outcome<byte[]>> AnyCopyAsync(
        RemoteKey key,
        Func<NodeCard, Proposal> proposalFor,
        CancellationToken cancellationToken
    )
    {
        var refusals = new List<Refusal>();
        foreach (var node in key.Nodes)
        {
            if (refusals is [.., { Code: RefusalCode.GridUnavailable } last])
                _options.Progress?.Invoke($"{last.Detail}; trying '{node.Name}'");
            if ((await Platforms.SendAsync(node, proposalFor(node), [], cancellationToken)).Is(out var answer, out var refusal))
                return answer;
            refusals.Add(refusal);
        }

        return refusals.Find(refusal => refusal.Code != RefusalCode.GridUnavailable) ?? refusals[0];
    }

    // A node speaks for itself alone, whichever node its answer names.
    private async Task<Outcome<AccountView>> ViewAfterAsync(NodeCard node, Proposal proposal, CancellationToken cancellationToken)
    {
        var before = Home.ViewOf(node.Identity.Id);
        if (
            !(await Platforms.SendAsync(node, proposal, [], cancellationToken))
                .Then(bytes => Wired.Parse<AccountView>(bytes))
                .Is(out var said, out var refusal)
        )
            return refusal;
        var view = said with { Target = said.Target with { Node = node.Identity.Id } };
        Home.Keep(view, before);
        return view;
    }

    private Outcome<T> Noted<T>(Outcome<T> outcome, Proposal proposal, NodeCard[] nodes)
        where T : notnull
    {
        var (command, where) = (proposal.Instruction.Command, string.Join(' ', nodes.Select(node => node.Name)));
        if (outcome.Refusal is null)
            Home.History.Add(
                new HistoryEntry(
                    Now,
                    command.Action,
                    (command as UserCommand.OfKey)?.Key ?? "",
                    where,
                    proposal.Instruction.Hash.ToString()
                )
            );
        return outcome;
    }
}
