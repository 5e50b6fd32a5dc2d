using VaultGrid.Cli.Files;
using VaultGrid.Cli.Guides.Places;
using VaultGrid.Client;
using VaultGrid.Client.Secrets;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Guides.Steps;

/// <summary>Empty enclaves become certified nodes: the operator carries, and the officer compares their device keys.</summary>
internal sealed class NewNodes(Turn turn, IReadOnlyList<NodeId> nodes) : INewcomers
{
    // Each is read once: the key that is compared is the one that requests are checked against.
    private readonly Dictionary<NodeId, DeviceRequest?> _requests = [];

    public bool AreProvisioned => !Missing.Any();

    public Hash256? FirstKey => AreProvisioned ? First.Key.Hash : null;

    public DeviceRequest First => RequestOf(nodes[0]);

    private IEnumerable<NodeId> Missing => nodes.Where(node => Read(node) is null);

    /// <summary>
    /// Some CAs with the newer of their own lists and a bundle's. A fork is only warned of: a site may have to be rebuilt with a CA
    /// directory from a backup.
    /// </summary>
    public static TrustedAuthorities Newest(
        TrustedAuthorities known,
        AuthorityBundle bundle,
        DateTimeOffset now,
        string path,
        Action<string> say
    )
    {
        return BundleMerge.Of(bundle, known, now, mayFork: _ => true, Warn).OrEnd(path);

        void Warn(Refusal fork) =>
            say($"warning: {path}: {fork.Detail}; revocations may be lost until the officer runs 'vaultgrid ca catch-up'");
    }

    /// <summary>The operator's part, once the grid is connected and the folder has the bundle and the policies.</summary>
    public async Task ProvisionAsync()
    {
        var policies = FolderPolicy.In(turn.Folder).SelectMany(found => new[] { "--admins", found.Path }).ToList();
        foreach (var node in Missing.ToList())
        {
            var request = turn.Folder.NodePath(node, "csr");
            DurableFile.Delete(request);
            _ = await turn.Run.CallAsync(["node", "provision", $"{node}", "--root", turn.Folder.Bundle, .. policies, "--out", request]);
            turn.Did($"provisioned node {node}");
        }

        turn.Ask("have each host read its nodes' device keys from their logs to the officer and the administrators");
    }

    /// <summary>Waits until the nodes answer, and ends the command if one has been certified before.</summary>
    public Task AwaitEmptyAsync() =>
        turn.PatientlyAsync(async () =>
        {
            foreach (var node in Missing)
            {
                var answer = await turn.Run.Grid.GetNodeAsync(node, turn.Run.Cancellation);
                var phase = answer.Refusal?.Code is RefusalCode.NodeUnknown or RefusalCode.ClusterUnknown
                    ? "detached"
                    : answer.OrEnd().Phase;
                if (phase == "detached")
                    throw new CommandEndedException(
                        ExitCode.Unreachable,
                        RefusalCode.GridUnavailable.Name(),
                        $"node {node} doesn't answer",
                        "start its enclave and its silo, and read their logs"
                    );
                if (phase is not ("unprovisioned" or "provisioned"))
                    throw new CommandEndedException(
                        ExitCode.Refused,
                        RefusalCode.StateConflict.Name(),
                        $"node {node} is not empty: it is in the phase '{phase}'",
                        $"if this ceremony certified it, put {turn.Folder.NodePath(node, "csr")} back; "
                            + "only if its store is to be given up, stop the enclave, move the store away, and start it again"
                    );
            }
        });

    public Step Sign() =>
        Step.Of(
            Participant.Officer,
            "compare the device keys with their hosts', and certify the nodes",
            () => nodes.All(IsSigned),
            Step.AtOnce(SignAll)
        );

    /// <summary>Hands the nodes their certificates, with the lists that are published.</summary>
    public async Task InstallAsync()
    {
        foreach (var node in nodes)
        {
            await LearnPublishedAsync();
            var certification = new NodeCertification(CertificateOf(node).Der, Known());
            try
            {
                await turn.PatientlyAsync(() => turn.Run.Grid.CertifyNodeAsync(node, certification, turn.Run.Cancellation).OrEnd());
            }
            catch (CommandEndedException refused) when (refused.Code == RefusalCode.PhaseRefused.Name())
            {
                var wayOut = $"if its enclave has lost its store since it was provisioned, delete {turn.Folder.NodePath(node, "csr")}";
                throw new CommandEndedException(refused.Exit, refused.Code, $"node {node}: {refused.Message}", wayOut);
            }

            turn.Did($"node {node} has its certificate");
        }
    }

    /// <summary>Publishes the folder's lists, as far as they are under the operator's own Root and newer.</summary>
    public Task PublishAsync()
    {
        var (known, path) = (turn.Run.GridAuthorities, turn.Folder.Bundle);
        var newest = Newest(known.Current, CertificateFile.ReadBundle(path), turn.Run.Now, path, turn.Run.Screen.Progress);
        _ = known.Take(newest.ToBundle(), turn.Run.Now);
        foreach (var node in nodes.Where(IsSigned))
            CheckHasListOf(node);
        return turn.PatientlyAsync(async () =>
        {
            var published = await turn.Run.Grid.PublishAuthoritiesAsync(Known(), turn.Run.Cancellation);
            if (published.Refusal?.Code != RefusalCode.RevocationsStale)
                _ = published.OrEnd();
        });
    }

    /// <summary>True for the device of one of them.</summary>
    public bool Has(Enclave.Contracts.KeyHolder holder) => nodes.Contains(holder.Node) && Read(holder.Node)?.Key.Hash == holder.Device;

    public bool Outdate(Backups.SharedBackup old, VerifiedKey key) =>
        key.Certified.Version.Holders.Any(Has) && Enclave.Contracts.BackupLife.IsOutdated(old.Version, key.Certified.Version);

    // A version that names a new device was made in this ceremony, so its holders are the present ones.
    public IEnumerable<Enclave.Contracts.KeyHolder> Dating(Backups.SharedBackup backup) => backup.Version.Holders.Where(Has);

    public DeviceRequest RequestOf(NodeId node) =>
        Read(node) ?? throw CommandEndedException.Usage($"{turn.Folder.NodePath(node, "csr")} is missing or damaged");

    /// <summary>
    /// An administrator's check of some nodes: their own hosts have shown their device keys, and their enclaves have signed that they obey
    /// this policy.
    /// </summary>
    public void VerifyAsAdmin(KeyPolicy admins, IEnumerable<NodeId> compared)
    {
        var pins = DeviceRequest.PinsHashOf(admins.Hash(), CertificateFile.ReadRoots(turn.Folder.Bundle));
        foreach (var node in compared)
        {
            var request = RequestOf(node);
            turn.Heard.DeviceKey(node, request.Key.Hash);
            if (request.Node != node || new Hash256(request.PinsHash.Span) != pins)
                throw CommandEndedException.Unverified($"the enclave of node {node} obeys other administrators, or is another node");
        }
    }

    private DeviceRequest? Read(NodeId node) =>
        _requests.TryGetValue(node, out var request)
            ? request
            : _requests[node] = SharedFolder.Sound(turn.Folder.NodePath(node, "csr"), CertificateFile.ReadDeviceRequest);

    private AuthorityFile Known() => new(turn.Run.GridAuthorities.Current.ToBundle().ToPem());

    // The grid refuses older lists than its own, and other sites bring it theirs. A new grid has none yet.
    private async Task LearnPublishedAsync()
    {
        var published = await turn.Run.Grid.GetAuthoritiesAsync(turn.Run.Cancellation);
        _ = published.Then(file => AuthorityBundle.ParsePem(file.Pem)).Then(bundle => turn.Run.GridAuthorities.Take(bundle, turn.Run.Now));
    }

    private RoleCertificate CertificateOf(NodeId node) => CertificateFile.Read(turn.Folder.NodePath(node, "pem"));

    // The officer signs a list with each certificate, and that list revokes the node's earlier ones.
    private void CheckHasListOf(NodeId node)
    {
        var (known, certificate) = (turn.Run.GridAuthorities.Current, CertificateOf(node));
        if (known.IssuerOf(certificate) is { } issuer && known.ListOf(issuer)?.ThisUpdate < certificate.NotBefore)
            throw new CommandEndedException(
                ExitCode.Refused,
                RefusalCode.RevocationsStale.Name(),
                $"the folder has no list that is as new as the certificate of node {node}, and follows those that you know",
                $"if the CA directory comes from a backup, the officer runs 'vaultgrid ca catch-up'; then delete {turn.Folder.NodePath(node, "pem")}"
            );
    }

    private bool IsSigned(NodeId node) =>
        SharedFolder.Sound(turn.Folder.NodePath(node, "pem"), CertificateFile.Read)?.Key.Equals(Read(node)?.Key) is true;

    private void SignAll()
    {
        var admins = FolderPolicy.In(turn.Folder) is [.., var newest]
            ? newest.Policy
            : throw CommandEndedException.Usage("the folder has no administrators' policy");
        var unsigned = nodes.Where(node => !IsSigned(node)).ToList();
        foreach (var node in unsigned)
        {
            OwnAdmins.Check(turn, admins, node.Cluster);
            turn.Heard.DeviceKey(node, RequestOf(node).Key.Hash);
        }

        using var desk = OfficersDesk.Open(turn);
        var successors = unsigned.Select(node => (Identity: CertificateIdentity.Device(node), RequestOf(node).Key)).ToList();
        successors.ForEach(each => desk.CheckIsNotRevoked(each.Identity, each.Key));
        desk.ConfirmRevocations(successors);

        // Nothing is revoked for a request that can't be certified, and no certificate is in the folder before the lists are.
        var issued = unsigned.ConvertAll(node =>
            desk.Authorities.CertifyDevice(RequestOf(node), node, admins.Hash().ToArray(), desk.Passphrase).OrEnd()
        );
        successors.ForEach(each => desk.RevokeOthers(each.Identity, each.Key));
        _ = desk.WriteBundle(unsigned.Select(node => CertificateIdentity.ClusterAuthority(node.Cluster)).Distinct());
        BackupRenewal.HandOutCertificates(turn, desk);
        foreach (var (node, certified) in unsigned.Zip(issued))
        {
            DurableFile.Write(turn.Folder.NodePath(node, "pem"), certified.FullChainPem);
            turn.Did($"certified {certified.Certificate.Identity}");
        }

        turn.Ask($"back up the CA directory {turn.Home.Authorities}");
    }
}
