using VaultGrid.Model.Certificates;

namespace VaultGrid.Simulation;

/// <summary>Makes every node of a site a member, in the order of the guides <c>grid init</c> and <c>node replace</c>.</summary>
internal sealed class NodeReplacing(Estate estate, Site site)
{
    // As in the guide's folder, a change that was written is executed until it is done.
    private (ChangeMembershipRequest Request, MembershipRecord Next)? _written;

    private Administrators Admins => estate.Admins;

    private AuthorityFile Authorities => new(Admins.Authorities.ToPem());

    private List<NodeId> Nodes => [.. site.Enclaves.Select(enclave => enclave.Node)];

    public async Task RunAsync()
    {
        foreach (var enclave in site.Enclaves.Where(estate.Lost.Contains))
        {
            estate.Lost.Remove(enclave);
            var hadDevice = estate.Devices.ContainsKey(enclave.Node);
            if (hadDevice)
                estate.Replacements.Add(estate.World.Now);
            estate.World.Reach(Mark.NodeReplaced, hadDevice);
            enclave.Wipe();
            enclave.Start();
        }

        if ((await site.Grid.GetAuthoritiesAsync(default)).Refusal is not null)
            await site.Grid.PublishAuthoritiesAsync(Authorities, default).OrSetback();
        foreach (var node in Nodes)
            await CertifyAsync(node);
        var nodes = await SurveyAsync();
        if (nodes.All(node => node.Phase == "member"))
            return;
        var isFounding = !nodes.Any(node => node.Phase is "member" or "held");
        if (isFounding)
            DemandEmpty(nodes);
        await NameDevicesAsync(isFounding);
        if ((await SurveyAsync()).FirstOrDefault(node => node.Phase != "member") is { } late)
            throw new SetbackException($"node {late.Node} is {late.Phase}");
    }

    // 'node replace' needs a member, and 'grid rebuild' takes no node that an earlier ceremony has certified.
    private void DemandEmpty(IReadOnlyList<NodeStatus> nodes)
    {
        if (nodes.Any(node => node.Phase != "certified"))
            throw new SetbackException("no member answers");
        if (_written?.Next is not { } earlier || (earlier.Number == 1 && estate.DevicesOf(Nodes).Equals(earlier.Devices)))
            return;
        if (nodes.All(node => node.Membership is null && earlier.DeviceOf(node.Node) != estate.Devices[node.Node]))
            return;
        foreach (var enclave in site.Enclaves)
            enclave.Kill();
        estate.Lost.UnionWith(site.Enclaves);
        throw new SetbackException("no member is left, so all nodes are emptied");
    }

    private async Task CertifyAsync(NodeId node)
    {
        var status = await site.Grid.GetNodeAsync(node, default).OrSetback();
        if (status.Phase == "detached")
            throw new SetbackException($"node {node} doesn't answer");
        if (status.Certificate is not { IsEmpty: false })
        {
            var pins = new NodeProvisioning("p256", Admins.Papers.Root.Der, [Admins.PolicyOf(site.Cluster).ToUtf8()]);
            var asked = await site.Grid.ProvisionNodeAsync(node, pins, default).OrSetback();

            // Dated as the real CA does: an enclave tells by this whether another device may have used a key's totals before it.
            var certificate = Admins.Papers.Device(asked.Request.Span, Admins.Papers.Now - RoleCertificate.ClockDifference);
            estate.Devices[node] = certificate.Parsed.Key.Hash;
            await site.Grid.CertifyNodeAsync(node, new NodeCertification(certificate.Der, Authorities), default).OrSetback();
            estate.World.Trace.Tell($"the operator has certified a new machine as node {node}");
        }
    }

    // A synchronisation is refused while a node is behind. What came of it is asked afterwards.
    private async Task<IReadOnlyList<NodeStatus>> SurveyAsync()
    {
        _ = await site.Grid.SynchroniseAsync(site.Cluster, default);
        return (await site.Grid.GetClusterAsync(site.Cluster, default).OrSetback()).Nodes;
    }

    private async Task NameDevicesAsync(bool isFounding)
    {
        var inForce = isFounding ? null : await InForceAsync();
        var devices = estate.DevicesOf(Nodes);
        if (devices.Equals(inForce?.Devices))
            return;
        var next = TestGrid.Membership([.. Nodes.Select(node => node.Index)], inForce, site.Cluster.Number) with { Devices = devices };
        if (_written?.Next.Hash() != next.Hash())
        {
            _written = (Admins.Across(Admins.Papers.ChangeMembership(next, inForce?.Hash()), Nodes), next);
            estate.PinResets += isFounding ? 1 : 0;
        }

        await Admins.EnactAsync(site, _written!.Value.Request, next.ToUtf8());
    }

    private async Task<MembershipRecord?> InForceAsync() =>
        (await site.Grid.GetClusterRecordsAsync(site.Cluster, default).OrSetback())
            .Records.Select(record => MembershipRecord.Parse(record.Document.Span).Value)
            .MaxBy(record => record.Number);
}
