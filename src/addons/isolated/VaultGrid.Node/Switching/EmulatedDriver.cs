namespace VaultGrid.Node;

/// <summary>
/// Both parts in turn in the switch's own process: the same cycle without isolation, for tests and for trying things out.
/// </summary>
internal sealed class EmulatedDriver(NodeSettings settings) : ISwitchDriver
{
    public bool Feed(Side side, CancellationToken cancellationToken) =>
        NodeCommand.Conclude(() => Parts.Run(side, settings, cancellationToken)) == ExitCodes.Done;
}
