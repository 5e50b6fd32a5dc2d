using VaultGrid.Testing.Tee;

namespace VaultGrid.Enclave.Tests;

/// <summary>A Domain's key is wrapped for every HSM of its Trust, so each must meet the demand of the enclave that wraps it.</summary>
public sealed class DemandedDomainTests : IDisposable
{
    private readonly DomainGrid _grid = new();
    private readonly TeeNodes _tee;

    public DemandedDomainTests() => _tee = new TeeNodes(id => _grid[(int)NodeId.Parse(id).Index], _grid.Time);

    public void Dispose()
    {
        _tee.Dispose();
        _grid.Dispose();
    }

    [Fact]
    public async Task Domain_is_made_for_HSMs_that_meet_the_demand()
    {
        await _grid.StartAsync();
        var trust = await _grid.FirstAsync(1, 2, 3);
        await DemandAsync();
        await _grid.LearnAsync(1, trust);

        Assert.Null((await _tee.AskAsync("1/1", Create(trust))).Refusal);
    }

    [Fact]
    public async Task HSM_that_does_not_meet_the_demand_gets_no_token()
    {
        await _grid.StartAsync();
        var first = await _grid.FirstAsync(1, 2);
        var domain = await _grid.CreateAsync(1, first);
        var (header, fileKey) = await _grid.EncryptAsync(1, domain);
        var next = await _grid.NextAsync(first, sealer: 1, 1, 2, 3);
        await DemandAsync();
        await _grid.LearnAsync(1, first, next);
        _tee["1/3"].Machine.IsDebug = true;
        var rewrap = new RewrapDomainsCall(_grid.Chain, next.Hash, [SealedKeys.Of(domain).ToBytes()]);
        var rotate = _grid.Call(new DomainParameters.Rotate(domain.Keys.Hash, next.Hash, false, 0)).Rotate(domain);

        Refused.With(RefusalCode.NodeUnattested, await _tee.AskAsync("1/1", rewrap), "node 1/3 doesn't meet");
        await _grid[1].RefusesAsync(RefusalCode.NodeUnattested, rotate, "debug");
        await _grid[1].RefusesAsync(RefusalCode.NodeUnattested, Create(next, first), "debug");
        Assert.Equal(fileKey, await _grid.DecryptAsync(1, domain, header));
    }

    // It would wrap the key for a later Trust without any demand.
    [Fact]
    public async Task HSM_that_is_kept_from_the_demand_gets_no_token()
    {
        await _grid.StartAsync();
        var trust = await _grid.FirstAsync(1, 2, 3);
        await DemandAsync(keptFrom: "1/3");
        await _grid.LearnAsync(1, trust);

        Refused.With(RefusalCode.NodeUnattested, await _tee.AskAsync("1/1", Create(trust)), "it is still under record");
    }

    private CreateDomainCall Create(Trust newest, Trust? first = null) =>
        _grid.Call(new DomainParameters.Create(MasterKeyKind.Aes256, "", (first ?? newest).Hash, newest.Hash), _grid.Other).Create();

    private async Task DemandAsync(string? keptFrom = null)
    {
        for (var node = 1; node <= 3; node++)
        {
            _tee.Put($"1/{node}", _grid.Store(node));
            _grid.Restart(node);
        }

        await _tee.DemandAsync(StandInDemand.For(_tee["1/1"].Machine), keptFrom);
    }
}
