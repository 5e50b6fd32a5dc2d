using VaultGrid.Model.Wire;

namespace VaultGrid.Simulation;

/// <summary>A holder stops a restore by saying that the key was deleted. The operator does what the refusal says.</summary>
internal static class FalseVeto
{
    public static async Task PlayAsync(Scene scene, SharedKey key, Dice dice)
    {
        var node = dice.Of((await ToldKey.AskAsync(scene.Estate.Home, key.Key)).Nodes);

        // A refusal names one liar.
        Setbacks.Unless(scene.Estate.Enclaves.All(enclave => enclave.Intercept is null), "another node's answers are changed already");
        var liar = scene.Estate.Enclaves.Single(enclave => enclave.Node == node);
        SayDeleted(liar);
        var why = await key.RestoreAsync(dice).WhyNot();
        liar.Intercept = null;
        if (why?.Contains("deleted", StringComparison.Ordinal) is not true)
            return;
        scene.World.Reach(Mark.RestoreVetoed);
        if (!why.Contains($"node {node} lies: stop it", StringComparison.Ordinal))
            scene.World.Break(Promise.GridIsMended, $"the restore names no way round node {node}: {why}");
        scene.Mishaps.Lose(liar);
    }

    public static void SayDeleted(SimulatedEnclave liar) =>
        liar.Intercept = (kind, answer) => kind == EnclaveCallKind.DescribeShare ? AsDeleted(answer) : answer;

    private static ReadOnlyMemory<byte> AsDeleted(ReadOnlyMemory<byte> answer)
    {
        var reader = new WireReader(answer.Span);
        var signed = SignedStatement.Read(ref reader);
        var lie = ShareStatement.Parse(signed.Statement.Span).Value with { State = ShareState.Deleted };
        var writer = new WireWriter();
        SignedStatement.Write(writer, signed with { Statement = lie.ToBytes() });
        return writer.ToArray();
    }
}
