using VaultGrid.Model.Wire;

namespace VaultGrid.Simulation;

/// <summary>Loses a node with the answer in which it reaches a drawn stage of a ceremony. That answer may still arrive.</summary>
internal static class LastWord
{
    public static void Await(SimulatedEnclave enclave, Dice dice, Action<CeremonyStage> lose)
    {
        var stage = dice.Of(CeremonyStage.Dealing, CeremonyStage.Acknowledging, CeremonyStage.Voting, CeremonyStage.Done);
        var isHeard = !dice.OneIn(3);
        enclave.Intercept = (kind, answer) =>
        {
            if (kind is not (EnclaveCallKind.OpenCeremony or EnclaveCallKind.StepCeremony))
                return answer;
            var reader = new WireReader(answer.Span);
            var reached = CeremonyAnswer.Read(ref reader).Stage;
            if (reached < stage)
                return answer;
            enclave.Intercept = null;
            lose(reached);
            return isHeard ? answer : new Refusal(RefusalCode.EnclaveDetached, $"node {enclave.Node} is down");
        };
    }
}
