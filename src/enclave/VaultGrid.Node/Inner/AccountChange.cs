namespace VaultGrid.Node;

/// <summary>Whatever changes an account: approved by its quorum, for the revision in force, and done once.</summary>
internal sealed class AccountChange(NodeVault vault, AdmittedOrder order)
{
    private readonly Account _account = order.Account;

    public Outcome<Served> Apply()
    {
        var command = order.Instruction.Command;
        var isNew = _account.LastChange != order.Hash && order.Key?.View.Id != order.Hash;
        if (isNew)
        {
            if ((order.MissingQuorum ?? Outdated() ?? vault.Accounts.Full(_account) ?? Change(command)) is { } refusal)
                return refusal;
            _account.Revise(order.Hash);
        }

        return command is UserCommand.GenerateKey generate
            ? new KeyGeneration(vault, order, generate).Advance()
            : order.View() with
            {
                Meter = new Meter(Keys: (byte)(isNew && command is UserCommand.CreateKey ? 1 : 0)),
                Remark = isNew ? "" : "repeated",
            };
    }

    private Refusal? Outdated() =>
        order.Target.Revision == _account.Revision
            ? null
            : new Refusal(RefusalCode.StateConflict, "your keys or devices on this node have changed since this was approved");

    private Refusal? Change(UserCommand command)
    {
        switch (command)
        {
            case UserCommand.CreateKey or UserCommand.GenerateKey when order.Key is { } taken:
                return new Refusal(RefusalCode.KeyExists, $"you have a key '{taken.View.Name}' on this node already");
            case UserCommand.CreateKey or UserCommand.GenerateKey when _account.Keys.Count >= AccountView.KeyLimit:
                return new Refusal(
                    RefusalCode.KeyLimit,
                    $"a user has at most {AccountView.KeyLimit} keys on one node; each has any number of addresses"
                );
            case UserCommand.CreateKey create:
                return Add(UserKey.Root(create.Key, order.Hash, SecretBytes.Random(Seed.Length, vault.Random)));
            case UserCommand.GenerateKey generate:
                return new KeyGeneration(vault, order, generate).Begin().Is(out var begun, out var refusal) ? Add(begun) : refusal;
            case UserCommand.ChangeDevices change:
                if (Inheritance(change.Devices) is { } inherited)
                    return inherited;
                _account.Devices = change.Devices;
                return null;
            case UserCommand.ChangeRules change when order.Key is { } key:
                return Bind(key, change.Rules);
            case UserCommand.DestroyKey when order.Key is { } key:
                _account.Destroy(key);
                return null;
            default:
                return order.NoSuchKey;
        }
    }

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

    private Refusal? Add(UserKey key)
    {
        key.Since = _account.Revision + 1;
        _account.Keys.Add(key);
        return null;
    }

    private Refusal? Bind(UserKey key, KeyRules? rules)
    {
        if (rules is not null && Misfit(key, rules) is { } why)
            return new Refusal(RefusalCode.PolicyMalformed, why);
        (key.Rules, key.View, key.Since) = (rules, key.View with { HasRules = rules is not null }, _account.Revision + 1);
        return null;
    }

    private string? Misfit(UserKey key, KeyRules rules) =>
        key.View.IsShared ? "a key in shares signs raw messages, which rules can't read"
        : rules.ToBytes().Length > KeyRules.Limit ? $"the rules of a user's key have at most {KeyRules.Limit} bytes"
        : rules.Rules.Rules.Any(rule => rule.Callers.Length > 0)
            ? "a user's key has no callers: ask for 1 of a group of devices in place of 'by'"
        : rules.Rules.Groups.SelectMany(group => group.Members).Except(_account.Devices.Members.Select(member => member.Number)).Any()
            ? "a group names a number that none of your devices has"
        : null;
}
