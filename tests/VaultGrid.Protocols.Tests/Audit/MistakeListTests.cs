namespace VaultGrid.Protocols.Tests;

/// <summary>The mutation run isn't part of CI, so its list is kept from going stale here.</summary>
public sealed class MistakeListTests
{
    [Fact]
    public async Task Every_mistake_has_its_place_in_the_library() =>
        Assert.Equal("", (await Command.RunAsync("node", ["eng/mistakes.mjs", "--check"], Repository.PathOf())).Error);
}
