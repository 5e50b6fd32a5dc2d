using System.Buffers.Binary;

namespace VaultGrid.Enclave.Tests;

/// <summary>Trusts that are learned or sealed with one thing wrong.</summary>
public sealed class TrustGuardTests : IAsyncLifetime
{
    private static readonly TrustId OtherChain = new(Guid.Empty);

    private readonly DomainGrid _grid = new();

    public async ValueTask InitializeAsync() => await _grid.StartAsync(2);

    public ValueTask DisposeAsync()
    {
        _grid.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task Trusts_come_whole_of_one_chain_and_with_the_one_before()
    {
        var first = await _grid.FirstAsync(1, 2);
        var next = _grid.SignedBy(await _grid.BodyAsync(first.Body, [1, 2]), 1, 2, 3);
        ReadOnlyMemory<byte> cut = first.ToBytes().AsMemory()[..^1];

        await _grid[2].RefusesAsync(RefusalCode.TrustChain, DomainGrid.Learning(), "no Trust");
        await _grid[2].RefusesAsync(RefusalCode.TrustChain, DomainGrid.Learning(first, await BareAsync(1, OtherChain)), "two lineages");
        await _grid[1].RefusesAsync(RefusalCode.TrustMalformed, DomainGrid.Sealing(next) with { Before = [cut] });
        await _grid[1].RefusesAsync(RefusalCode.TrustMalformed, _grid.Bootstrapping(first) with { Document = cut });
        _grid.Restart(1);
        await _grid[1].RefusesAsync(RefusalCode.TrustUnknown, DomainGrid.Sealing(next), "isn't at hand");
        await _grid.SealAsync(1, next, first);
    }

    [Fact]
    public async Task A_Bootstrap_Trust_is_sealed_by_the_administrators_who_are_in_charge_now()
    {
        var (bare, grid) = (await BareAsync(1, _grid.Chain), _grid.Grid);
        var (approved, next) = (_grid.Bootstrapping(bare), TestGrid.Policy(KeyId.Provisioning, 3, grid.Admins, grid.AdminPolicy));
        await _grid[1].AskAsync(grid.Approved(grid.ChangeAdmins(grid.AdminPolicy, next), next.ToUtf8()));

        await _grid[1].RefusesAsync(RefusalCode.PolicySuperseded, approved);
        await _grid[1]
            .RefusesAsync(
                RefusalCode.TrustBootstrap,
                DomainGrid.Sealing(bare.With(new BootstrapApproval(RequestDocument.Parse(approved.Request.Span).Value, approved.Approvals)))
            );
    }

    [Fact]
    public async Task A_second_Bootstrap_Trust_is_not_learned()
    {
        await _grid.BootstrapAsync(1, await BareAsync(1, _grid.Chain));
        var second = await _grid.BootstrapAsync(2, await BareAsync(2, OtherChain));
        await _grid.EntryAsync(1, OtherChain);

        await _grid[1].RefusesAsync(RefusalCode.TrustBootstrap, DomainGrid.Learning(second));
    }

    [Fact]
    public async Task Nobody_seals_a_Trust_for_a_wrap_key_that_has_given_way()
    {
        var trust = _grid.SignedBy(await _grid.BodyAsync(null, [1, 2]), 1, 2, 3);
        var chains = _grid[1].Inside.State.Chains;
        _grid[1].Inside.Change(state => state.With(HeldChains.Empty));
        chains.Close();
        await _grid.EntryAsync(1);

        await _grid[1].RefusesAsync(RefusalCode.StateConflict, DomainGrid.Sealing(trust), "another wrap key");
    }

    [Fact]
    public async Task A_chain_is_no_longer_than_a_store_can_say()
    {
        // The number stands behind the version and the chain's id.
        var bytes = (await _grid.BodyAsync((await _grid.FirstAsync(1, 2)).Body, [1, 2])).Bytes.ToArray();
        BinaryPrimitives.WriteUInt64BigEndian(bytes.AsSpan(1 + 16), EnclaveLimits.Records + 1);
        var beyond = _grid.SignedBy(TrustBody.Parse(bytes, _grid.Certificates).Value, 1, 2, 3);

        await _grid[1].RefusesAsync(RefusalCode.InputTooLarge, DomainGrid.Sealing(beyond));
        await _grid[1].RefusesAsync(RefusalCode.InputTooLarge, DomainGrid.Learning(beyond));
    }

    [Fact]
    public async Task A_revoked_node_signs_no_retirement()
    {
        var first = await _grid.FirstAsync(1, 2);
        await _grid.LearnAsync(2, first, await _grid.NextAsync(first, sealer: 1, 1));
        var (serial, now) = (Convert.FromHexString(_grid[2].Inside.State.Certificate!.Serial.ToString()), _grid.Grid.Now);
        await _grid[2].AskAsync(new AddAuthoritiesCall(_grid.Grid.Bundle(_grid.Grid.Clusters[0].List(2, now, (serial, now)))));

        await _grid[2].RefusesAsync(RefusalCode.CertificateRevoked, new RetireChainCall(_grid.Chain));
    }

    private async Task<Trust> BareAsync(int node, TrustId chain) =>
        Trust.Of(TrustBody.Create(null, chain, [await _grid.EntryAsync(node, chain)], [], 0).Value);
}
