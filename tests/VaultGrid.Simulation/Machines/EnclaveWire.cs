namespace VaultGrid.Simulation;

/// <summary>A silo's line to an enclave. A call that was sent acts even if the silo has given up or died.</summary>
internal sealed class EnclaveWire(World world, TimeProvider silo, SimulatedEnclave enclave) : IEnclavePort
{
    private static readonly Refusal Lost = new(RefusalCode.EnclaveDetached, "the connection broke");

    public Task<Outcome<ReadOnlyMemory<byte>>> CallAsync(
        EnclaveCallKind kind,
        ReadOnlyMemory<byte> body,
        CancellationToken cancellationToken
    ) => CarryAsync(kind, body.ToArray()).WaitAsync(cancellationToken);

    private async Task<Outcome<ReadOnlyMemory<byte>>> CarryAsync(EnclaveCallKind kind, byte[] body)
    {
        var way = $"{enclave.Node} {kind}";
        await world.Network.TravelAsync(way, world.Clock).ConfigureAwait(false);
        await enclave.Awake;
        var answer = world.Network.Loses(way) ? Lost : enclave.Answer(kind, body);
        var isLost = world.Network.Loses(way);
        world.Trace.Call($"{way}: {answer.Refusal?.ToString() ?? "ok"}{(isLost ? ", and the answer is lost" : "")}");
        if (
            kind
            is not (
                EnclaveCallKind.Status
                or EnclaveCallKind.Ping
                or EnclaveCallKind.AuditEntries
                or EnclaveCallKind.DescribeShare
                or EnclaveCallKind.Ledgers
                or EnclaveCallKind.Freezes
            )
        )
            world.OnActed();
        await world.Network.TravelAsync(way, silo);
        return isLost ? Lost : answer;
    }
}
