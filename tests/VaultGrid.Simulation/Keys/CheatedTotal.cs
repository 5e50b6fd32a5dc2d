using VaultGrid.Model.Wire;

namespace VaultGrid.Simulation;

/// <summary>
/// A holder forgets what it has counted, and signs honest holders' statements as its own. The silo replays old statements, keeps honest
/// holders apart, and puts their disks back.
/// </summary>
internal sealed class CheatedTotal(Scene scene, Dice dice)
{
    private readonly Dictionary<NodeId, List<SignedStatement>> _said = [];

    public Task PlayAsync() => LimitedKey.PlayAsync(scene, CheatAsync);

    private static CountStatement Read(SignedStatement signed) => CountStatement.Parse(signed.Statement.Span).Value;

    private async Task CheatAsync(LimitedKey key)
    {
        var nodes = (await ToldKey.AskAsync(scene.Estate.Home, scene.Key.Key)).Nodes;
        var holders = scene.Estate.Enclaves.Where(enclave => nodes.Contains(enclave.Node)).ToList();
        var (liar, honest) = (holders[0], holders[1..]);
        var disk = honest[0].CopyDisk();
        foreach (var holder in holders)
            holder.Intercept = (kind, answer) => kind == EnclaveCallKind.Count ? Twist(holder, holder == liar, answer) : answer;

        for (var round = 0; round < 10; round++)
        {
            if (round % 2 == 1)
                liar.ForgetCounts();
            if (round == 7)
                await RollBackAsync(honest[0], disk);
            await scene.World.SleepAsync(10);
            var away = dice.OneIn(3) ? dice.Of(honest) : null;
            away?.Kill();
            _ = await key.PayAsync(dice.Between(120, 330), scene.Estate.Home).WhyNot();
            away?.Start();
        }

        holders.ForEach(holder => holder.Intercept = null);
        await scene.World.SleepAsync(30);
        _ = await scene.AttendAsync().WhyNot();
        if (key.Paid == 0)
            throw new SetbackException("nothing was paid, so nothing was tried");
    }

    // Its witnesses notice, and the administrators let it go on all the same.
    private async Task RollBackAsync(SimulatedEnclave enclave, DirectorySnapshot disk)
    {
        enclave.PutBack(disk);
        enclave.Start();
        await scene.World.SleepAsync(10);
        var reader = new WireReader(enclave.Answer(EnclaveCallKind.Status, []).Value.Span);
        var status = new StatusCall().ReadAnswer(ref reader);
        if (status.Phase == EnclavePhase.Held)
            await scene.Estate.Admins.EnactAsync(
                scene.Estate.Home,
                scene.Estate.Admins.Papers.Restore(enclave.Node.Index, status.VersionedPart)
            );
    }

    private ReadOnlyMemory<byte> Twist(SimulatedEnclave holder, bool lies, ReadOnlyMemory<byte> answer)
    {
        var reader = new WireReader(answer.Span);
        var signed = SignedStatement.Read(ref reader);
        if (Read(signed).Totals.Count == 0)
            return answer;
        if (lies && _said.Count > 0 && dice.OneIn(2))
            signed = holder.Sign((Read(dice.Of(_said.Values.ToList())[^1]) with { Node = holder.Node }).ToBytes());
        _said.TryAdd(holder.Node, []);
        _said[holder.Node].Add(signed);

        var writer = new WireWriter();
        SignedStatement.Write(writer, dice.OneIn(4) ? dice.Of(_said[holder.Node]) : signed);
        return writer.ToArray();
    }
}
