using VaultGrid.Model.Json;

namespace VaultGrid.Node;

/// <summary>Decides on users' orders from the approvals that come with them. No administrator and no platform has a say.</summary>
internal sealed class OrderDesk(NodeVault vault)
{
    public Outcome<Served> Handle(PublicIdentity sender, byte[] content, bool isCommitted)
    {
        try
        {
            return Wired.Parse<Order>(content).Then(order => Serve(sender, order, isCommitted));
        }
        catch (Exception fault)
            when (fault is not (OutOfMemoryException or IOException or UnauthorizedAccessException or LockedMemoryException))
        {
            // An order that ended the cycle would be offered again, and end every cycle.
            Notices.Failed("an order ended in a fault", fault);
            return new Refusal(RefusalCode.EnclaveFault, "the node could not do this: a fault of its own, see its log");
        }
    }

    private Outcome<Served> Serve(PublicIdentity sender, Order order, bool isCommitted)
    {
        var instruction = order.Proposal.Instruction;
        if (instruction.Targets.FirstOrDefault(target => target.Node == vault.Identity.Public.Id) is not { } target)
            return new Refusal(RefusalCode.NodeForeign, "the instruction is for another node");
        if (instruction.Expires <= vault.Now)
            return new Refusal(
                RefusalCode.RequestExpired,
                $"the instruction has expired: the node's clock says {UtcTime.Format(vault.Now)}"
            );
        if (instruction.Expires > vault.Now + Request.LongestLife + TimeSpan.FromHours(1))
            return new Refusal(
                RefusalCode.RequestExpiryTooFar,
                $"an instruction lives for {Request.LongestLife.Days} days at most: the node's clock says {UtcTime.Format(vault.Now)}"
            );
        if (instruction.Command is UserCommand.ListAccounts list)
        {
            var page = vault.Accounts.Having(sender.Id, list.After).Take(UserCommand.ListAccounts.PageSize);
            return new Served(new Several<Target>([.. page.Select(account => new Target(target.Node, account, 0))]).ToBytes());
        }

        return vault
            .Accounts.Open(target.Account, new DeviceCard(order.Sender, sender))
            .Then(account => Logged(new AdmittedOrder(order.Proposal, target, account, sender, order.Round) { IsCommitted = isCommitted }));
    }

    private Outcome<Served> Logged(AdmittedOrder order)
    {
        new QuorumKeeper(vault, order).NoteShownKeys();
        if (order.Instruction.Command is UserCommand.ShowLog log)
            return new Served(vault.AccountLog.PageOf(order.Account.Id, log.From).ToBytes());
        var before = order.Key?.View.Id;
        var outcome = CarryOut(order);
        if (outcome.Is(out var served, out _) && served.IsDeferred)
            return outcome;
        if (
            order.Instruction.Command
            is UserCommand.ListKeys
                or UserCommand.Derive
                or UserCommand.ShowRules
                or UserCommand.ShowStanding
                or UserCommand.ShowStorage
        )
            return outcome;
        vault.Log(
            new AuditNote(order.Instruction.Command.Action)
            {
                Outcome = outcome.Refusal?.Code.Name() ?? AuditEntry.Done,
                Key = before ?? order.Key?.View.Id ?? default,
                Request = order.Hash,
                Approvals = [.. order.Approvers.Select(member => member.Card.Identity.Id)],
                Subject = served?.Remark ?? "",
            },
            order.Account.Id
        );
        return outcome;
    }

    private Outcome<Served> CarryOut(AdmittedOrder order) =>
        order.Instruction.Command switch
        {
            UserCommand.ListKeys => order.View(),
            UserCommand.ShowStanding => new Served(new QuorumKeeper(vault, order).Standing.ToBytes()),
            UserCommand.Derive derive => order
                .ReadyKey()
                .Then(key => key.ExtendedPublic(derive.Path))
                .Then<Served>(account => new Served(account.ToBytes())),
            UserCommand.ShowRules => order
                .ReadyKey()
                .Then<Served>(key => new Served(new Several<KeyRules>(key.Rules is { } rules ? [rules] : []).ToBytes())),
            UserCommand.Sign sign => order.ReadyKey().Then(key => new UserSigner(vault, order, key).Sign(sign.Subject)),
            UserCommand.ShowStorage => order.ReadyKey().Then<Served>(key => new Served(key.Storage.ToBytes())),
            UserCommand.CopyKey copy => new KeyCopy(vault, order, copy).Advance(),
            UserCommand.ExportKey export => new KeyRecovery(vault, order).Export(export.Recipient),
            UserCommand.ImportKey import => new KeyRecovery(vault, order).Import(import),
            UserCommand.RepairShare repair => new ShareRepair(vault, order, repair).Advance(),
            _ => new AccountChange(vault, order).Apply(),
        };
}
