namespace VaultGrid.Architecture.Tests;

/// <summary><c>make mistakes</c> isn't part of CI, so its lists are kept from going stale here.</summary>
public sealed class MistakeListTests
{
    [Fact]
    public async Task Every_mistake_has_its_code_and_its_test()
    {
        var check = await Command.RunAsync("node", ["eng/mistakes/main.mjs", "--check"], Repository.PathOf());

        Assert.True(check.ExitCode == 0, check.Error);
    }
}
