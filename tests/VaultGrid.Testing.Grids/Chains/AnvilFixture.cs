using VaultGrid.LocalGrid;

namespace VaultGrid.Testing;

/// <summary>An EVM chain for one class of tests. It starts in a tenth of a second.</summary>
public sealed class AnvilFixture : IAsyncLifetime
{
    private LocalChain? _chain;

    /// <summary>A directory that goes with the chain.</summary>
    public string Folder { get; } = Directory.CreateTempSubdirectory("vg-anvil-").FullName;

    public LocalChain Chain => _chain ?? throw new InvalidOperationException("The chain isn't started.");

    public async ValueTask InitializeAsync() => _chain = await LocalChain.StartAsync(Folder);

    public async ValueTask DisposeAsync()
    {
        if (_chain is not null)
            await _chain.DisposeAsync();
        Directory.Delete(Folder, recursive: true);
    }
}
