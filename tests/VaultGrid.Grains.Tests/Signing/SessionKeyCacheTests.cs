using VaultGrid.Grains.Signing;
using VaultGrid.Model.Wire;

namespace VaultGrid.Grains.Tests.Signing;

public sealed class SessionKeyCacheTests
{
    // The generator of P-256 (SP 800-186, 3.2.1.3).
    private const string Point =
        "046b17d1f2e12c4247f8bce6e563a440f277037d812deb33a0f4a13945d898c296"
        + "4fe342e2fe1a7f9b8ee7eb4a7c0f9e162bce33576b315ececbb6406837bf51f5";

    // The other signers would refuse it with input.malformed, which is final.
    [Fact]
    public Task Session_key_that_is_no_point_is_the_fault_of_its_node() =>
        AssertFaultAsync("1/1", new byte[SessionKeyStatement.PublicKeySize], "told a session key");

    // The other signers would refuse it with request.cluster, which is final too.
    [Fact]
    public Task Session_key_of_another_node_is_the_fault_of_the_one_that_told_it() =>
        AssertFaultAsync("9/1", Convert.FromHexString(Point), "told the session key of 9/1");

    private static async Task AssertFaultAsync(string owner, byte[] key, string saying)
    {
        var (node, now) = (NodeId.Parse("1/1"), DateTimeOffset.FromUnixTimeSeconds(DateTimeOffset.UtcNow.ToUnixTimeSeconds()));
        var statement = new SessionKeyStatement(NodeId.Parse(owner), key, now, now.AddHours(1), default);
        var answer = new WireWriter();
        SignedStatement.Write(answer, new SignedStatement(statement.ToBytes(), new byte[1], new byte[1]));

        var told = await new SessionKeyCache(TimeProvider.System).GetAsync(node, new Answering(answer.ToArray()), VaultSite.Cancellation);
        Assert.Equal(RefusalCode.EnclaveFault, told.Refusal?.Code);
        Assert.Contains(saying, told.Refusal!.Detail, StringComparison.Ordinal);
    }

    [Theory, OnLoop, InlineData(true), InlineData(false)]
    public async Task Ceremony_ends_at_a_silo_that_still_knows_the_session_key_of_a_replaced_device(bool isRefresh)
    {
        await using var site = await VaultSite.StartClustersAsync(1, 3, null, ("VaultGrid:Grains:SharedKeys:TendEvery", "01:00:00"));
        var (key, _) = await site.MakeSharedAsync("funds");
        var (lost, first) = (site.Enclaves[2].Node, await site.VersionAsync(key));
        var former = new WireWriter();
        SignedStatement.Write(former, (await site.AskAsync(lost, new SessionKeyCall())).Value);
        _ = await site.DoAsync(site.ReplaceShared(key, lost, await site.ReplaceDeviceAsync(lost)));

        // As at a silo that took no part in the repair.
        var cache = site.Service<SessionKeyCache>();
        cache.Forget(lost);
        Assert.Null((await cache.GetAsync(lost, new Answering(former.ToArray()), VaultSite.Cancellation)).Refusal);

        var before = await site.VersionAsync(key);
        if (isRefresh)
            _ = await site.DoAsync(site.RefreshShared(before));
        else
            (key, _) = await site.MakeSharedAsync("more");
        var after = await site.VersionAsync(key);
        Assert.NotEqual(before.Hash(), after.Hash());
        Assert.DoesNotContain(first.Holders[2], after.Holders);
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
