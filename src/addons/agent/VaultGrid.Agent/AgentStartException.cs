namespace VaultGrid.Agent;

/// <summary>The agent can't start as it was told to.</summary>
/// <param name="detail">What is wrong.</param>
/// <param name="hint">The way out.</param>
public sealed class AgentStartException(string detail, string hint) : Exception(detail)
{
    public string Hint { get; } = hint;
}
