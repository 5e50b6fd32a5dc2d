namespace VaultGrid.Node;

/// <summary>Exports a whole key to its user's recovery key, and takes one back (Tunnels/SPEC.md, "Copies and exports").</summary>
internal sealed class KeyRecovery(NodeVault vault, AdmittedOrder order)
{
    public Outcome<Served> Export(RecoveryCard recipient)
    {
        if (order.NoRelease is { } unapproved)
            return unapproved;
        if (!order.WholeKey().Is(out var key, out var refusal))
            return refusal;
        var export = new KeyExport(vault.Identity.Public, recipient, vault.Now, key.View, order.Account.Devices, key.Rules, []);
        if (!KeyBox.Seal(vault.Identity, recipient.Identity, export.Context, key.Secret, vault.Random).Is(out var box, out refusal))
            return refusal;
        order.Revise();
        return new Served((export with { Box = box }).ToBytes(), Remark: $"to {recipient.Fingerprint}");
    }

    public Outcome<Served> Import(UserCommand.ImportKey command)
    {
        if (order.IsRepeated)
            return order.View() with { Remark = "repeated" };
        var arrival = new KeyArrival(vault, order, command.Id, command.Devices);
        if ((arrival.Obstacle ?? AccountChange.Misfit(command.Rules, SigningAlgorithm.EcdsaSecp256k1, command.Devices)) is { } obstacle)
            return obstacle;
        if (
            !KeyBox
                .Open(vault.Identity, command.Sender.Identity, command.ContextOf(order.Target), command.Box)
                .Is(out var opened, out var refusal)
        )
            return refusal;
        using var seed = opened;
        if (KeyArrival.WrongSeed(seed, command.PublicKey) is { } wrong)
            return wrong;

        // A file can be brought to any number of nodes, so it carries no part of a total.
        arrival.Take(UserKey.Root(command.Key, command.Id, seed.Clone()), command.Rules, new KeyStorage(Allowance.None, [], []));
        return order.View() with { Meter = new Meter(Keys: 1), Remark = $"from {command.Sender.Fingerprint}" };
    }
}
