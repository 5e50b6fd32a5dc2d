using System.Collections.Immutable;
using VaultGrid.Model.Rules;

namespace VaultGrid.Node;

/// <summary>Either end of copying a whole key to another node (Tunnels/SPEC.md, "Copies and exports").</summary>
internal sealed class KeyCopy(NodeVault vault, AdmittedOrder order, UserCommand.CopyKey command)
{
    private readonly Account _account = order.Account;

    private DateTimeOffset Now => _account.CountingTime(vault.Now);

    public Outcome<Served> Advance() =>
        !order.Instruction.IsFor([command.From, command.To])
            ? new Refusal(RefusalCode.RequestMalformed, "the two nodes of a copy are not the nodes that are asked")
        : command.From == vault.Identity.Public ? order.NoRelease ?? order.WholeKey().Then(Give)
        : Take();

    private static IEnumerable<KeyValuePair<Hash256, ImmutableArray<Spent>>> CountsOf(Hash256 key, KeyRules? rules, LimitBook book) =>
        (rules is null ? [] : RuleLimits.Of(rules.Rules))
            .Select(limit => LimitBook.NameOf(key, limit))
            .Select(name => KeyValuePair.Create(name, book.Of(name)))
            .Where(count => !count.Value.IsEmpty);

    private Outcome<Served> Give(UserKey key)
    {
        if (key.View.Id != command.Id || !command.Devices.IsSameAs(_account.Devices))
            return new Refusal(RefusalCode.StateConflict, $"'{command.Key}' or its approvers are others on this node than the copy names");
        var recipient = order.Instruction.Targets[1] with { Revision = 0 };
        var earlier = key.Grants.FirstOrDefault(grant => grant.Recipient == recipient);
        if (earlier is null && key.Grants.Count == Grant.Limit)
            return new Refusal(
                RefusalCode.KeyLimit,
                $"a node gives at most {Grant.Limit} copies of a key: divide its totals anew to forget lost ones"
            );

        var terms = new Consignment(key.View, key.Rules, earlier ?? Halve(key, recipient), []);
        if (
            !KeyBox.Seal(vault.Identity, command.To, terms.ContextOf(order.Hash), key.Secret, vault.Random).Is(out var box, out var refusal)
        )
            return refusal;
        var openUntil = terms.Grant.OpenUntil > order.Instruction.Expires ? terms.Grant.OpenUntil : order.Instruction.Expires;
        key.Grants = [.. key.Grants.Where(grant => grant.Recipient != recipient), terms.Grant with { OpenUntil = openUntil }];
        if (earlier is null)
            key.Storage = key.Storage with
            {
                Allowance = key.Storage.Allowance.Halved(),
                Copies = [.. key.Storage.Copies.Union([recipient])],
            };
        order.Revise();
        return new Served((terms with { Box = box }).ToBytes(), Remark: $"to {command.To}");
    }

    // Counts are weighed by the divisor, so both halves go on with the same ones. Where they don't fit, the copy waits them out.
    private Grant Halve(UserKey key, Target recipient)
    {
        var half = key.Storage.Allowance.Halved();
        if (_account.IsOlderThanRestore(key))
            half = AfterRestore(half);
        var counts = LimitBook.None.With(CountsOf(key.View.Id, key.Rules, _account.Limits), Now).Value.ToBytes();
        return counts.Length <= Grant.CountsLimit
            ? new Grant(order.Hash, recipient, half, counts)
            : new Grant(order.Hash, recipient, half with { Since = Now }, []);
    }

    private Outcome<Served> Take()
    {
        if (order.IsRepeated)
            return order.View() with { Remark = "repeated" };
        var arrival = new KeyArrival(vault, order, command.Id, command.Devices);
        if (arrival.Obstacle is { } obstacle)
            return obstacle;
        if (order.Round.Length == 0)
            return order.View() with { Remark = "round" };
        if (
            !Wired.Parse<Consignment>(order.Round).Is(out var sent, out var refusal)
            || !KeyBox.Open(vault.Identity, command.From, sent.ContextOf(order.Hash), sent.Box).Is(out var opened, out refusal)
        )
            return refusal;
        using var seed = opened;
        if ((KeyArrival.WrongSeed(seed, sent.View.Public) ?? KeyArrival.TooLong(sent.Rules)) is { } wrong)
            return wrong;
        if (!Accept(sent.Grant, sent.Rules).Is(out var allowance, out refusal))
            return refusal;

        var origin = order.Instruction.Targets[0] with { Revision = 0 };
        arrival.Take(UserKey.Root(command.Key, command.Id, seed.Clone()), sent.Rules, new KeyStorage(allowance, [origin], []));
        return order.View() with { Meter = new Meter(Keys: 1), Remark = $"from {command.From}" };
    }

    private Outcome<Allowance> Accept(Grant grant, KeyRules? rules)
    {
        if (_account.TakenGrants.Contains(grant.Id) || _account.TakenGrants.Count == Account.GrantLimit)
            return Allowance.None;
        if (
            !LimitBook
                .Parse(grant.Counts)
                .Then(counts => _account.Limits.With(CountsOf(command.Id, rules, counts), Now))
                .Is(out var book, out var refusal)
        )
            return refusal;
        _account.Limits = book;
        _account.TakenGrants.Add(grant.Id);

        // A restored node may have taken this grant before and spent it, also in an account that the backup doesn't have.
        return AfterRestore(grant.Allowance);
    }

    private Allowance AfterRestore(Allowance allowance) =>
        vault.State.RestoredAt is { } restored && !(allowance.Since > restored) ? allowance with { Since = restored } : allowance;
}
