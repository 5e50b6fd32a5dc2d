using VaultGrid.Protocols;

namespace VaultGrid.Client.Device;

/// <summary>What a node would refuse whatever its state: said before anybody is asked to approve it.</summary>
internal static class CommandCheck
{
    public static Refusal? Fault(UserCommand command, IReadOnlyList<NodeCard> nodes) =>
        command switch
        {
            _ when nodes.Count is 0 or > Instruction.NodeLimit || nodes.Distinct().Count() != nodes.Count => Wrong(
                $"an instruction goes to 1 to {Instruction.NodeLimit} nodes, each once"
            ),
            UserCommand.OfKey named when Wired.CheckName(named.Key).Refusal is { } misnamed => misnamed,
            UserCommand.CreateKey when nodes.Count > 1 => Wrong("a whole key lives on one node; several hold a key in shares"),
            UserCommand.GenerateKey generate when ThresholdParameters.Of(nodes.Count, generate.Signers - 1).Refusal is not null => Wrong(
                "a key in shares has 2 signers of at least 3 nodes, 3 of at least 5, or 4 of 7"
            ),
            UserCommand.GenerateKey generate => ShareSchemes.Misfit(generate.Algorithm, generate.Signers),
            UserCommand.ChangeDevices change => change.Devices.Checked().Refusal,
            UserCommand.Sign { Subject.Content.Length: > Envelope.ContentLimit } => new Refusal(
                RefusalCode.InputTooLarge,
                $"an instruction has at most {Envelope.ContentLimit} bytes"
            ),
            UserCommand.Sign sign => sign.Subject.Explain().Refusal,
            _ => null,
        };

    private static Refusal Wrong(string what) => new(RefusalCode.RequestMalformed, what);
}
