using VaultGrid.Grains.Signing;
using VaultGrid.Model.Wire;

namespace VaultGrid.Grains.Tests.Signing;

public sealed class SessionKeyCacheTests
{
    // The other signers would refuse it with input.malformed, which is final.
    [Fact]
    public async Task Session_key_that_is_no_point_is_the_fault_of_its_node()
    {
        var (node, now) = (NodeId.Parse("1/1"), DateTimeOffset.FromUnixTimeSeconds(DateTimeOffset.UtcNow.ToUnixTimeSeconds()));
        var statement = new SessionKeyStatement(node, new byte[SessionKeyStatement.PublicKeySize], now, now.AddHours(1), default);
        var answer = new WireWriter();
        SignedStatement.Write(answer, new SignedStatement(statement.ToBytes(), new byte[1], new byte[1]));

        var told = await new SessionKeyCache(TimeProvider.System).GetAsync(node, new Answering(answer.ToArray()), VaultSite.Cancellation);
        Assert.Equal(RefusalCode.EnclaveFault, told.Refusal?.Code);
        Assert.Contains("told a session key", told.Refusal!.Detail, StringComparison.Ordinal);
    }

    private sealed class Answering(ReadOnlyMemory<byte> answer) : IEnclavePort
    {
        public Task<Outcome<ReadOnlyMemory<byte>>> CallAsync(
            EnclaveCallKind kind,
            ReadOnlyMemory<byte> body,
            CancellationToken cancellationToken
        ) => Task.FromResult<Outcome<ReadOnlyMemory<byte>>>(answer);
    }
}
