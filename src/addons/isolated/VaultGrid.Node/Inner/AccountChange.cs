using VaultGrid.Model.Json;

namespace VaultGrid.Node;

/// <summary>Whatever changes an account alone: approved by its quorum, for the revision in force, and done once.</summary>
internal sealed class AccountChange(NodeVault vault, AdmittedOrder order)
{
    private readonly Account _account = order.Account;

    public Outcome<Served> Apply()
    {
        var command = order.Instruction.Command;
        var isNew = !order.IsRepeated && order.Key?.View.Id != order.Hash;
        if (isNew)
        {
            if ((order.NoChange ?? vault.Accounts.Full(_account) ?? Change(command)) is { } refusal)
                return refusal;
            order.Revise();
        }

        return command is UserCommand.GenerateKey generate
            ? new KeyGeneration(vault, order, generate).Advance()
            : order.View() with
            {
                Meter = new Meter(Keys: (byte)(isNew && command is UserCommand.CreateKey ? 1 : 0)),
                Remark = isNew ? "" : "repeated",
            };
    }

    /// <summary>Why a key with these devices can't have these rules.</summary>
    public static Refusal? Misfit(KeyRules? rules, SigningAlgorithm algorithm, DeviceSet devices)
    {
        var why =
            rules is null ? null
            : algorithm == SigningAlgorithm.Ed25519 ? "an ed25519 key signs raw messages, which rules can't read"
            : rules.Rules.Rules.Any(rule => rule.Callers.Length > 0)
                ? "a user's key has no callers: ask for 1 of a group of devices in place of 'by'"
            : !rules.Rules.Screeners.IsEmpty ? "a user's key has no screeners"
            : rules.Rules.Groups.SelectMany(group => group.Members).Except(devices.Members.Select(member => member.Number)).Any()
                ? "a group names a number that none of your devices has"
            : null;
        return why is null ? KeyArrival.TooLong(rules) : new Refusal(RefusalCode.PolicyMalformed, why);
    }

    private Refusal? Change(UserCommand command)
    {
        switch (command)
        {
            case UserCommand.CreateKey or UserCommand.GenerateKey when order.NoRoom is { } full:
                return full;
            case UserCommand.CreateKey create:
                _account.Add(UserKey.Root(create.Key, order.Hash, SecretBytes.Random(Seed.Length, vault.Random)));
                return null;
            case UserCommand.GenerateKey generate:
                if (new KeyGeneration(vault, order, generate).Begin().Is(out var begun, out var refusal))
                    _account.Add(begun);
                return refusal;
            case UserCommand.ChangeDevices change:
                return new QuorumKeeper(vault, order).Change(change.Devices);
            case UserCommand.ChangeRules change when order.Key is { } key:
                return Misfit(change.Rules, key.View.Algorithm, _account.Devices) ?? Bind(key, change.Rules);
            case UserCommand.DivideTotals:
                return order.WholeKey().Then(Divide).Refusal;
            case UserCommand.DestroyKey when order.Key is { } key:
                _account.Destroy(key);
                return null;
            default:
                return order.NoSuchKey;
        }
    }

    private Refusal? Bind(UserKey key, KeyRules? rules)
    {
        (key.Rules, key.View, key.Since) = (rules, key.View with { HasRules = rules is not null }, _account.Revision + 1);
        key.DropSessions();
        return null;
    }

    // No node knows what the other copies have signed, the lost ones least of all: each waits until that counts no more.
    private Outcome<Done> Divide(UserKey key)
    {
        var targets = order.Instruction.Targets;
        var accounts = targets.Select(target => target with { Revision = 0 }).ToList();
        if (key.Grants.FirstOrDefault(grant => grant.OpenUntil > vault.Now && !accounts.Contains(grant.Recipient)) is { } open)
            return new Refusal(
                RefusalCode.StateConflict,
                $"a copy of '{key.View.Name}' can still arrive at another node until {UtcTime.Format(open.OpenUntil)}: finish it, or divide after that"
            );
        key.Grants = [];
        key.Storage = new KeyStorage(
            new Allowance((uint)targets.Count, _account.CountingTime(vault.Now)),
            [.. accounts.Where(account => account.Node != order.Target.Node)],
            []
        );
        return default(Done);
    }
}
