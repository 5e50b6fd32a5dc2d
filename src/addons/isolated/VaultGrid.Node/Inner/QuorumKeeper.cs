namespace VaultGrid.Node;

/// <summary>
/// Keeps an account's quorum within reach: it is never set above the number of devices that have lately shown their keys, and rises to the
/// wanted one as more of them do.
/// </summary>
internal sealed class QuorumKeeper(NodeVault vault, AdmittedOrder order)
{
    private readonly Account _account = order.Account;

    public AccountStanding Standing =>
        new(
            _account.WantedQuorum,
            [.. _account.Devices.Members.Except(Shown(_account.Devices)).Select(member => member.Number)],
            [.. _account.Keys.SelectMany(key => key.Storage.Copies).Distinct().Take(AccountStanding.CopyLimit)]
        );

    /// <summary>Comes before the order is judged, so a new device can't use the lower quorum that its own absence has left.</summary>
    public void NoteShownKeys()
    {
        if (_account.Devices.Members.Count == 1)
            return;
        _account.IsChanged |= Note(_account.Devices);
        var reachable = Math.Min(_account.WantedQuorum, Shown(_account.Devices).Count);
        if (reachable <= _account.Devices.Quorum)
            return;
        (_account.Devices, _account.IsChanged) = (_account.Devices with { Quorum = reachable }, true);
        vault.Log(
            new AuditNote("raise-quorum")
            {
                Request = order.Hash,
                Approvals = [.. Shown(_account.Devices).Select(member => member.Card.Identity.Id)],
                Subject = $"to {reachable}",
            },
            _account.Id
        );
    }

    public Refusal? Change(DeviceSet next)
    {
        var shown = Shown(next);
        var least = Math.Min(next.Quorum, _account.Devices.Quorum);
        if (shown.Count < least)
            return new Refusal(
                RefusalCode.ApprovalQuorum,
                $"this could lock you out: {least} of the devices that stay or come must have shown this node their keys in the last 7 days; "
                    + $"have {string.Join(" or ", next.Members.Except(shown).Select(member => $"'{member.Card.Name}'"))} approve it too"
            );
        if (Inheritance(next) is { } inherited)
            return inherited;

        _account.Shown.KeepOnly(next);
        Note(next);
        (_account.Devices, _account.WantedQuorum) = (next with { Quorum = Math.Min(next.Quorum, shown.Count) }, next.Quorum);
        return null;
    }

    private List<DeviceMember> Shown(DeviceSet devices) =>
        [.. devices.Members.Where(member => _account.Shown.Has(member, vault.Now)).Union(order.Present(devices))];

    private bool Note(DeviceSet devices) =>
        order.Present(devices).Aggregate(false, (isNews, member) => _account.Shown.Note(member, vault.Now) || isNews);

    // Rules name devices by number, and whoever approves a new device is not shown what its number may do.
    private Refusal? Inheritance(DeviceSet next) =>
        next
            .Members.Where(member => _account.Devices.Find(member.Card.Identity.Id)?.Number != member.Number)
            .SelectMany(member =>
                _account
                    .Keys.Where(key => key.Rules?.Rules.Groups.Any(group => group.Members.Contains(member.Number)) == true)
                    .Select(key => new Refusal(
                        RefusalCode.PolicyMalformed,
                        $"'{member.Card.Name}' would get what the rules of '{key.View.Name}' permit the former device {member.Number}: take that number out of them first"
                    ))
            )
            .FirstOrDefault();
}
