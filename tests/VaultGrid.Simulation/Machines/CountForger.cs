using VaultGrid.Model.Wire;

namespace VaultGrid.Simulation;

/// <summary>A holder forgets its counts of totals, and signs honest holders' statements as its own. The silo replays old ones.</summary>
internal sealed class CountForger(World world, Dice dice)
{
    private readonly Dictionary<NodeId, List<SignedStatement>> _said = [];

    public static Task LieAsync(Scene scene, Dice dice)
    {
        var (estate, forger) = (scene.Estate, new CountForger(scene.World, dice));
        if (estate.Liar.IsRunning)
            estate.Liar.ForgetCounts();
        return estate.Troubles.CountsLost.DuringAsync(() => scene.Mishaps.LastAsync($"node {estate.Liar.Node} forges counts", dice, Set));

        void Set(bool isOn)
        {
            foreach (var node in estate.Enclaves)
                node.ForgeCount = isOn ? answer => forger.Twist(node, node == estate.Liar, answer) : null;
        }
    }

    /// <summary>A holder's answer, changed to say that all totals are used up, and perhaps that more holders sign together.</summary>
    public static ReadOnlyMemory<byte> Fill(SimulatedEnclave liar, ReadOnlyMemory<byte> answer, byte? signers)
    {
        var reader = new WireReader(answer.Span);
        var said = Read(SignedStatement.Read(ref reader));
        var full = said.Totals.Select(count =>
            count with
            {
                Tally = Enclave.Contracts.Tally.Empty.Add(default, Fading.Of(count.Most, said.Time + count.Period)),
            }
        );
        return ToAnswer(liar.Sign((said with { Totals = [.. full], Signers = signers ?? said.Signers }).ToBytes()));
    }

    private static ReadOnlyMemory<byte> ToAnswer(SignedStatement signed)
    {
        var writer = new WireWriter();
        SignedStatement.Write(writer, signed);
        return writer.ToArray();
    }

    private static CountStatement Read(SignedStatement signed) => CountStatement.Parse(signed.Statement.Span).Value;

    private ReadOnlyMemory<byte> Twist(SimulatedEnclave holder, bool lies, ReadOnlyMemory<byte> answer)
    {
        var reader = new WireReader(answer.Span);
        var signed = SignedStatement.Read(ref reader);
        if (Read(signed).Totals.Count == 0)
            return answer;
        world.Reach(Mark.CountForged);
        if (lies && _said.Count > 0 && dice.OneIn(2))
            signed = holder.Sign((Read(dice.Of(_said.Values.ToList())[^1]) with { Node = holder.Node }).ToBytes());
        _said.TryAdd(holder.Node, []);
        _said[holder.Node].Add(signed);
        return ToAnswer(dice.OneIn(4) ? dice.Of(_said[holder.Node]) : signed);
    }
}
