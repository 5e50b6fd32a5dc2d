namespace VaultGrid.Simulation;

/// <summary>A holder that garbles, replays or denies its answers in signatures and ceremonies. It forges no signature.</summary>
internal sealed class Liar(Dice dice)
{
    private readonly Dictionary<EnclaveCallKind, ReadOnlyMemory<byte>> _earlier = [];

    public Outcome<ReadOnlyMemory<byte>> Change(EnclaveCallKind kind, Outcome<ReadOnlyMemory<byte>> honest)
    {
        if (!IsOfProtocol(kind) || !honest.Is(out var answer, out _) || answer.IsEmpty)
            return honest;
        var earlier = _earlier.GetValueOrDefault(kind, answer);
        _earlier[kind] = answer;
        return dice.Below(6) switch
        {
            0 => Garbled(answer),
            1 => earlier,
            2 => new Refusal(dice.Of(RefusalCode.StateConflict, RefusalCode.KeyUnknown, RefusalCode.EnclaveBusy), "so it says"),
            _ => honest,
        };
    }

    private static bool IsOfProtocol(EnclaveCallKind kind) =>
        kind
            is EnclaveCallKind.OpenSession
                or EnclaveCallKind.StepSession
                or EnclaveCallKind.Count
                or EnclaveCallKind.OpenCeremony
                or EnclaveCallKind.StepCeremony
                or EnclaveCallKind.CeremonyStatus
                or EnclaveCallKind.SettleCeremony;

    private ReadOnlyMemory<byte> Garbled(ReadOnlyMemory<byte> answer)
    {
        var bytes = answer.ToArray();
        bytes[dice.Below(bytes.Length)] ^= (byte)(1 << dice.Below(8));
        return bytes;
    }
}
