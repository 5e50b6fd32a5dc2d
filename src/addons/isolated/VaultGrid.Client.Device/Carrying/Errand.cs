using System.Diagnostics;

namespace VaultGrid.Client.Device;

/// <summary>An order on its way to a node, through whichever platform.</summary>
internal sealed class Errand(NodeCard node, byte[] order)
{
    private Stopwatch? _lost;

    public NodeCard Node => node;

    public byte[] Order => order;

    /// <summary>How long ago a platform first fell silent after it was handed the order, which the node may have carried out.</summary>
    public TimeSpan? AnswerLostFor => _lost?.Elapsed;

    public void NoteLostAnswer() => _lost ??= Stopwatch.StartNew();
}
