using VaultGrid.Client;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Keys;

/// <summary>Decides whether a restore carries a later policy that the grid shows. The grid's word is not enough for that.</summary>
internal sealed class WitnessOption
{
    public Option<Hash256?> Option { get; } =
        Inputs.Hash("--witness", "The device key that witnessed a later policy, if neither the backup nor your pins name that key");

    public Option<Hash256?> Unproven { get; } =
        Inputs.Hash("--unproven", "The hash of a later policy that nothing proves, if your own records show that it was in force");

    /// <summary>The witness that the request has to name; null where the backup is enough.</summary>
    public Hash256? Read(Invocation run, KeyEvidence evidence, ShareBackup backup)
    {
        if (CarriedChange.Of(evidence, backup) is not { } carried)
            return null;
        if (carried.IsWitnessedBy(run.Get(Option)))
            return run.Get(Option);
        if (carried.IsWitnessInBackup)
            return null;

        var policy = KeyPolicy.Parse(evidence.Policy.Span).OrEnd("the key's policy");
        var shown = $"the grid shows policy {policy.Number} of '{policy.KeyId}'";
        if (carried.Witness is not { } witness)
            throw Stop($"{shown}, and none of the key's nodes has witnessed it", "a relay or silo has made that up: use another");
        return run.Pins is { } pins && IsPinned(pins.Current.For(witness.Node.Cluster), witness, evidence)
            ? witness.Device
            : throw Stop(
                $"{shown}, witnessed by a device of node {witness.Node} that neither the backup nor your pins name",
                "take a newer backup, or a client's pins of that time; or give --witness the device key from that node's log"
            );
    }

    /// <summary>The policy that the request has to name as unproven; null where steps or a voucher lead there.</summary>
    public Hash256? ReadUnproven(Invocation run, VouchedEvidence later, ShareBackup backup)
    {
        var (evidence, certificates) = (later.Evidence, new CertificateCache());

        // Evidence without even the approvals is refused with the whole document.
        if (later.IsProvenFrom(backup, certificates) || !PolicyLine.MayLeadOn(evidence, backup.PolicyIn(evidence), certificates))
            return null;
        if (run.Get(Unproven) == evidence.PolicyHash)
            return evidence.PolicyHash;

        var policy = KeyPolicy.Parse(evidence.Policy.Span).OrEnd("the key's policy");
        throw Stop(
            $"nothing proves policy {policy.Number} of '{policy.KeyId}': "
                + "changes are missing since the backup's, and too few holders have vouched for it",
            "take a newer backup or '.policies' file, or stop the node that shows this policy; only if your own records show that it "
                + "was in force, give --unproven its hash from those records"
        );
    }

    // A policy is pinned on the statement of a named device, which is as good as its record.
    private static bool IsPinned(ClusterPins pins, Enclave.Contracts.KeyHolder witness, KeyEvidence evidence) =>
        pins.Devices.Any(device => device.Node == witness.Node && device.Key == witness.Device)
        || pins.Keys.Any(key => key.Key == evidence.Key && key.Policy?.Hash == evidence.PolicyHash);

    private static CommandEndedException Stop(string what, string hint) =>
        new(ExitCode.Refused, RefusalCode.GridUnverified.Name(), what, hint);
}
