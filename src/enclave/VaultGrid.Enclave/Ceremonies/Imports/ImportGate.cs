namespace VaultGrid.Enclave;

/// <summary>
/// Decides whether this enclave takes part in an import (Enclave/SPEC.md, "Imports"). An exporter repeats the check before it touches the
/// old key and before any part of that key leaves, because the ceremony may have been opened days ago.
/// </summary>
internal sealed class ImportGate(RequestCheck requests, ListedApprovals listed)
{
    /// <summary>Checks the administrators' approval, the account, the devices and, at an exporter, the old key.</summary>
    public Outcome<Done> Check(RequestDocument document, CeremonyPlan plan, IReadOnlyList<Approval> approvals, VaultState state)
    {
        var request = (ImportKeyRequest)document.Request;
        if (!requests.Approved(document, listed.In(state.Admins!.Current, approvals), state.Admins, state).Is(out _, out var refusal))
            return refusal;
        if (!listed.CheckOthers(document, approvals, state.Admins.Current, state).Is(out _, out refusal))
            return refusal;
        if (!MovableAccounts.CheckSpendable(request.Path).Is(out _, out refusal))
            return refusal;
        if (
            !NamedHolders
                .OfPlan(plan.Members, NamedDevices.Of(plan.Members.Select(member => member.Device)), [], state)
                .Is(out _, out refusal)
        )
            return refusal;
        if (!request.Exporters.Any(exporter => exporter.Node == state.Node))
            return default(Done);
        if (request.Source is ImportSource.InGrid source)
            return CheckOldKey(document, request, source, approvals, state);
        if (!WholeKey.FromBox(request, state).Is(out var key, out refusal))
            return refusal;
        key.Dispose();
        return default(Done);
    }

    private Outcome<Done> CheckOldKey(
        RequestDocument document,
        ImportKeyRequest request,
        ImportSource.InGrid source,
        IReadOnlyList<Approval> approvals,
        VaultState state
    )
    {
        if (!state.Keys.Find(source.Key).Is(out var key, out var refusal))
            return refusal;
        if (!key.Policies.InForce(source.Policy).Is(out var policy, out refusal))
            return refusal;
        if (!listed.CheckQuorum(document, approvals, policy, state).Is(out _, out refusal))
            return refusal;
        if (!MovableAccounts.Check(key.Birth.Kind, policy, request.Path).Is(out _, out refusal))
            return refusal;

        // The new key would sign for the same addresses.
        if (state.FreezesOf(key.Hash).Forbids([]) is { } frozen)
            return frozen;

        var name = key.Birth.KeyId;
        var clusters = key.Material.Clusters?.All ?? [state.Node.Cluster];
        if (!clusters.All(request.IsFor))
            return new Refusal(RefusalCode.RequestCluster, $"the request must be for all clusters of '{name}': {key.Material.Clusters}");
        var needed = key.Material is DealtShare dealt ? dealt.Statement.Table.Threshold : 1;
        if (source.Nodes.Length != needed || !source.Nodes.All(node => clusters.Contains(node.Cluster)))
            return new Refusal(RefusalCode.RequestMalformed, $"the exporters must be nodes of {needed} of the clusters that hold '{name}'");

        if (!key.Material.PublicKeyAt(request.Path).Is(out var own, out refusal))
            return refusal;
        return own.Equals(request.Account)
            ? default(Done)
            : new Refusal(RefusalCode.RequestMalformed, $"the request's extended public key is not that of '{name}' at {request.Path}");
    }
}
