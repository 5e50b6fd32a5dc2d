using Microsoft.Extensions.DependencyInjection;
using Orleans.Storage;

namespace VaultGrid.Grains.Tests.Storage;

/// <summary>The silo's real storage, with a disk that is full, or can't be read, when a test says so.</summary>
internal sealed class RefusingStorage
{
    private volatile string? _unwritable;
    private volatile string? _unreadable;
    private int _refused;

    /// <summary>Stands before the storage that the silo was composed with.</summary>
    public void Attach(IServiceCollection services)
    {
        var real = services.Single(service => service.ServiceType == typeof(IGrainStorage) && service.IsKeyedService);
        services.Remove(real);
        services.AddKeyedSingleton<IGrainStorage>(real.ServiceKey, (provider, key) =>
            new Door(this, (IGrainStorage)real.KeyedImplementationFactory!(provider, key))
        );
    }

    /// <summary>From now on writes of records of this name are refused.</summary>
    public void RefuseWrites(string name) => _unwritable = name;

    /// <summary>From now on readings of records of this name fail.</summary>
    public void RefuseReads(string name) => _unreadable = name;

    /// <summary>The disk is well again.</summary>
    /// <returns>How often it was not.</returns>
    public int Heal()
    {
        _unwritable = _unreadable = null;
        return Interlocked.Exchange(ref _refused, 0);
    }

    private void Check(string name, string? broken)
    {
        if (name != broken)
            return;
        Interlocked.Increment(ref _refused);
        throw new IOException("the disk is broken, or full");
    }

    private sealed class Door(RefusingStorage owner, IGrainStorage real) : IGrainStorage
    {
        public Task ReadStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState)
        {
            owner.Check(stateName, owner._unreadable);
            return real.ReadStateAsync(stateName, grainId, grainState);
        }

        public Task WriteStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState)
        {
            owner.Check(stateName, owner._unwritable);
            return real.WriteStateAsync(stateName, grainId, grainState);
        }

        public Task ClearStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState) =>
            real.ClearStateAsync(stateName, grainId, grainState);
    }
}
