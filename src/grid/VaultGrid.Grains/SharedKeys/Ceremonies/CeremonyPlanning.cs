using System.Security.Cryptography;
using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.SharedKeys;

/// <summary>Makes the plan of a ceremony out of what is to be done and what the grid knows; enclaves check all of it.</summary>
internal sealed class CeremonyPlanning(SharedKeyDesk desk, IGrainFactory grains)
{
    /// <summary>Plans it under a fresh id.</summary>
    /// <returns>The plan, and what new holders are brought beside it.</returns>
    public async Task<Outcome<(CeremonyPlan Plan, byte[] Document)>> PlanAsync(
        CeremonyOrder order,
        ImmutableArray<NodeId> avoid,
        CancellationToken cancellationToken
    )
    {
        var request = Hash256.Sha256(order.Request.Span);
        if (order.Kind == CeremonyKinds.Generate)
            return await GenerateAsync(order, request, cancellationToken);
        if (order.Kind == CeremonyKinds.Import)
            return Import(order);
        if (order.Kind == CeremonyKinds.Restore)
            return await new RestorePlanning(desk, grains).PlanAsync(order, cancellationToken);

        var told = await grains.GetGrain<ISharedKeyGrain>(order.Key!.Value.ToString()).GetEvidenceAsync(cancellationToken);
        if (!told.ToOutcome().Is(out var known, out var refusal))
            return refusal;
        if (!EnclaveDocuments.Certified(known.Certified.Span).Is(out var certified, out refusal))
            return refusal;
        if (!EnclaveDocuments.Evidence(known.Evidence.Span).Is(out var evidence, out refusal))
            return refusal;
        var version = certified.Version;
        var holders = FreshDevices.HoldersOf(version, known.Replacements);
        var policy = evidence.PolicyHash;
        return order.Kind switch
        {
            CeremonyKinds.Refresh => (
                Plan(
                    NewId(),
                    CeremonyKind.Refresh,
                    version,
                    order.Request.IsEmpty ? default : request,
                    holders,
                    Places(holders),
                    Places(holders),
                    version.Faulty
                ),
                []
            ),
            CeremonyKinds.Reshare => await ReshareAsync(
                order,
                request,
                certified,
                policy,
                holders,
                EnclaveDocuments.ForNewHolder(certified, evidence, known.Voucher.Span),
                cancellationToken
            ),
            CeremonyKinds.Repair => await RepairAsync(order, version, policy, holders, avoid, cancellationToken),
            _ => new Refusal(RefusalCode.InputUnsupported, $"there is no ceremony '{order.Kind}'"),
        };
    }

    private static Outcome<(CeremonyPlan, byte[])> Import(CeremonyOrder order) =>
        RequestDocument
            .Parse(order.Request.Span)
            .Then<(CeremonyPlan, byte[])>(document =>
                document.Request is ImportKeyRequest import
                    ? (CeremonyPlan.OfImport(import, document.Hash), order.Document.ToArray())
                    : new Refusal(RefusalCode.RequestAction, "this request asks for no import")
            );

    private static Hash256 NewId() => new(RandomNumberGenerator.GetBytes(Hash256.Length));

    private static CeremonyPlan Plan(
        Hash256 id,
        CeremonyKind kind,
        KeyVersion version,
        Hash256 request,
        IReadOnlyList<KeyHolder> members,
        IReadOnlyList<byte> dealers,
        IReadOnlyList<byte> receivers,
        byte faulty
    ) => new(id, kind, version.Key, version.Hash(), request, members, dealers, receivers, faulty);

    private static byte[] Places(IReadOnlyCollection<KeyHolder> members) =>
        [.. Enumerable.Range(0, members.Count).Select(place => (byte)place)];

    private async Task<Outcome<(CeremonyPlan, byte[])>> GenerateAsync(
        CeremonyOrder order,
        Hash256 request,
        CancellationToken cancellationToken
    )
    {
        if (!RequestDocument.Parse(order.Request.Span).Is(out var document, out var refusal))
            return refusal;
        if (document.Request is not GenerateKeyRequest generate)
            return new Refusal(RefusalCode.RequestAction, "this request asks for no shared key");
        if (!(await HoldersAsync(generate.Holders, generate.Devices, cancellationToken)).Is(out var holders, out refusal))
            return refusal;
        var places = Places(holders);
        return (
            new CeremonyPlan(
                NewId(),
                CeremonyKind.Generate,
                default,
                default,
                request,
                holders,
                places,
                places,
                (byte)generate.Holders.Faulty
            ),
            order.Document.ToArray()
        );
    }

    private async Task<Outcome<(CeremonyPlan, byte[])>> ReshareAsync(
        CeremonyOrder order,
        Hash256 request,
        CertifiedVersion certified,
        Hash256 policy,
        IReadOnlyList<KeyHolder> old,
        byte[] forNewHolders,
        CancellationToken cancellationToken
    )
    {
        if (!RequestDocument.Parse(order.Request.Span).Is(out var document, out var refusal))
            return refusal;
        if (document.Request is not ReshareKeyRequest reshare)
            return new Refusal(RefusalCode.RequestAction, "this request asks for no resharing");
        if (reshare.Replaces != certified.Version.Hash())
            return new Refusal(
                RefusalCode.StateConflict,
                $"the request replaces another version than {certified.Version.Number}, which is in force: make a new one"
            );
        if (!(await HoldersAsync(reshare.Holders, reshare.Devices, cancellationToken)).Is(out var receivers, out refusal))
            return refusal;
        List<KeyHolder> members = [.. old, .. receivers.Where(receiver => !old.Contains(receiver))];
        var plan = Plan(
            CeremonyId.Under(policy),
            CeremonyKind.Reshare,
            certified.Version,
            request,
            members,
            Places(old),
            [.. receivers.Select(receiver => (byte)members.IndexOf(receiver))],
            (byte)reshare.Holders.Faulty
        );
        return (plan, forNewHolders);
    }

    private async Task<Outcome<(CeremonyPlan, byte[])>> RepairAsync(
        CeremonyOrder order,
        KeyVersion version,
        Hash256 policy,
        IReadOnlyList<KeyHolder> holders,
        ImmutableArray<NodeId> avoid,
        CancellationToken cancellationToken
    )
    {
        if (holders.FirstOrDefault(holder => holder.Node == order.Node) is not { } lost)
            return new Refusal(RefusalCode.StateConflict, $"node {order.Node} holds no share of version {version.Number}");

        var others = holders.Where(holder => holder != lost).ToList();
        var answering = await Task.WhenAll(
            others.Select(async holder =>
                (Holder: holder, Answers: (await desk.SessionKeyAsync(grains, holder.Node, cancellationToken)).Refusal is null)
            )
        );
        var helpers = answering
            .OrderBy(entry => avoid.IndexOf(entry.Holder.Node))
            .ThenByDescending(entry => entry.Answers)
            .Select(entry => entry.Holder)
            .Take(version.Faulty + 1)
            .OrderBy(helper => others.IndexOf(helper))
            .ToList();
        List<KeyHolder> members = [lost, .. helpers];
        return (
            Plan(
                CeremonyId.Under(policy),
                CeremonyKind.Repair,
                version,
                default,
                members,
                [.. helpers.Select(helper => (byte)members.IndexOf(helper))],
                [0],
                version.Faulty
            ),
            order.Document.ToArray()
        );
    }

    // A holder is a node and its D key, as its certificate says it; a node that does not answer is taken by the certificate that it had.
    // Another site is not asked what the request says.
    private async Task<Outcome<IReadOnlyList<KeyHolder>>> HoldersAsync(
        HolderSet holders,
        NamedDevices? devices,
        CancellationToken cancellationToken
    )
    {
        var found = await Task.WhenAll(
            holders.Nodes.Select(async node =>
            {
                if (devices is not null && !desk.Sites.IsLocal(node))
                    return new KeyHolder(node, devices.Keys[holders.Nodes.IndexOf(node)]);
                var said = await desk.FreshSessionKeyAsync(grains, node, cancellationToken);
                ReadOnlyMemory<byte> certificate =
                    said.Is(out var statement, out _) ? statement.Certificate
                    : !desk.Sites.IsLocal(node) ? default
                    : (await grains.GetGrain<INodeGrain>(node.ToString()).GetAsync(cancellationToken)).Certificate;
                return certificate.IsEmpty ? null
                    : desk.Authorities.Certificates.Parse(certificate.Span).Is(out var parsed, out _)
                        ? new KeyHolder(node, new Hash256(parsed.Key.SpkiHash.Span))
                    : null;
            })
        );
        return found.Any(holder => holder is null)
            ? new Refusal(
                RefusalCode.GridUnavailable,
                $"node {holders.Nodes[Array.IndexOf(found, null)]} has no certificate that the grid knows"
            )
            : found!;
    }
}
