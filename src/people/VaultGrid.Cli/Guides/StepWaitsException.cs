namespace VaultGrid.Cli.Guides;

/// <summary>Ends a turn without an error: its step waits for somebody, or for the chain, and stays due.</summary>
internal sealed class StepWaitsException(string why) : Exception(why);
