using VaultGrid.Client.Device;
using VaultGrid.Tunnels;

namespace VaultGrid.Cli.UserDevices;

/// <summary>
/// What the user reads before a key goes to another place. A node is named by the card that this device has pinned for its key.
/// </summary>
internal static class StoringDisplay
{
    /// <summary>Null for an instruction of another kind.</summary>
    public static IEnumerable<(string Label, string Value)>? Lines(UserDevice device, Instruction instruction) =>
        instruction.Command switch
        {
            UserCommand.CopyKey copy =>
            [
                ("COPY key", copy.Key),
                ("from node", Pinned(device, copy.From.Id)),
                ("to node", Pinned(device, copy.To.Id)),
                .. Approvers(copy.Devices),
                ("totals", "the copy gets the rules, and half of the first node's part of each total"),
                ("warning", "whoever has that node's inner part and what seals its store can read the key"),
            ],
            UserCommand.ExportKey export =>
            [
                ("EXPORT key", export.Key),
                ("to recovery key", Named(export.Recipient)),
                ("warning", "whoever has that recovery key and the file has this key for good, without your devices and rules"),
            ],
            UserCommand.ImportKey import =>
            [
                ("import key", $"{import.Key} {Hex.Encode(import.PublicKey)}"),
                ("from recovery key", Named(import.Sender)),
                ("to node", Pinned(device, instruction.Targets[0].Node)),
                .. Approvers(import.Devices),
                .. DeviceDisplay.Lines(import.Rules),
                ("totals", "it has no part of any total until you divide them"),
            ],
            UserCommand.DivideTotals divide =>
            [
                ("divide totals of", divide.Key),
                ("totals", $"each node below gets 1/{instruction.Targets.Count} of each total, once that total's time has passed from now"),
                ("warning", "a copy on any other node would keep its part on top of these: it must be destroyed or lost for good"),
            ],
            UserCommand.RepairShare { Nodes: [.., var recipient] } repair =>
            [
                ("REPAIR key", $"{repair.Key}, share {repair.ShareOf(recipient.Id)} of {repair.View.Holders.Count}"),
                ("to node", Pinned(device, recipient.Id)),
                .. ShareHolder.Of(repair.View).Select(holder => ($"has share {holder.Share}", NameOrId(device, holder.Node))),
                .. repair.FormerHolders.Select(holder => ($"had share {holder.Share}", NameOrId(device, holder.Node))),
                .. Approvers(repair.Devices),
                .. DeviceDisplay.Lines(repair.Rules),
                ("warning", "the lost share stays valid: if it was stolen, move the funds instead"),
            ],
            _ => null,
        };

    private static string Named(Card card) => $"{card.Name} {card.Fingerprint}";

    private static string Pinned(UserDevice device, Hash256 node) =>
        device.Nodes.FirstOrDefault(card => card.Identity.Id == node) is { } pinned
            ? Named(pinned)
            : throw CommandEndedException.Refused(
                new Refusal(RefusalCode.NodeUnknown, "the instruction names a node whose card this device doesn't have")
            );

    // Holders store both lists on the approvers' word, also the nodes that take no part. Lost ones are no longer pinned.
    private static string NameOrId(UserDevice device, Hash256 node) =>
        device.Nodes.FirstOrDefault(card => card.Identity.Id == node) is { } pinned ? Named(pinned) : $"{node}, not pinned here";

    private static IEnumerable<(string Label, string Value)> Approvers(DeviceSet devices) =>
        DeviceText.Members(devices).Prepend(("approvers", DeviceText.Quorum(devices)));
}
