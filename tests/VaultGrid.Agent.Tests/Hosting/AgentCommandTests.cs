namespace VaultGrid.Agent.Tests;

public sealed class AgentCommandTests(AgentGrid grid)
{
    [Fact]
    public async Task Agent_without_a_front_end_is_wrong_usage()
    {
        await using var agent = grid.NewAgent();

        Assert.Equal(2, await agent.RunAsync());
        Assert.Contains("the agent has nothing to serve", agent.Log, StringComparison.Ordinal);
    }
}
