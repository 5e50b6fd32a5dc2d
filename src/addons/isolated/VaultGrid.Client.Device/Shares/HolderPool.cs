using System.Runtime.CompilerServices;
using VaultGrid.Protocols;

namespace VaultGrid.Client.Device;

/// <summary>The holders that may still take part in one signature with a key in shares.</summary>
internal sealed class HolderPool(DevicePlatforms platforms, Proposal proposal, RemoteKey key)
{
    private readonly List<NodeCard> _holders = [.. key.Nodes.Where(node => key.View.Holders.Contains(node.Identity.Id))];
    private readonly HashSet<NodeCard> _excused = [];

    public IReadOnlyList<NodeCard> Holders => _holders;

    /// <summary>What the user is told if no signature comes about.</summary>
    public Refusal Failure { get; set; } =
        new(RefusalCode.SessionAborted, $"'{key.View.Name}' signs with {key.Signers} of its nodes, and fewer are at hand");

    public static Refusal Of(NodeCard node, Refusal why) => why with { Detail = $"{node.Name}: {why.Detail}" };

    /// <summary>Brings nodes the instruction alone, and yields their answers as they come. The rest are given up.</summary>
    public async IAsyncEnumerable<(NodeCard Node, Outcome<byte[]> Answer)> OpenAsync(
        IEnumerable<NodeCard> nodes,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        using var enough = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        try
        {
            await foreach (var asked in Task.WhenEach([.. nodes.Select(node => AskAsync(node, [], enough.Token))]))
                yield return await asked;
        }
        finally
        {
            await enough.CancelAsync();
        }
    }

    public async Task<(NodeCard Node, Outcome<byte[]> Answer)> AskAsync(NodeCard node, byte[] round, CancellationToken cancellationToken) =>
        (node, await platforms.SendAsync(node, proposal, round, cancellationToken));

    public PartyIndex PartyOf(NodeCard node) => new(key.View.ShareOf(node.Identity.Id));

    public void LeaveOut(NodeCard node, Refusal? why, bool isExcusable = true)
    {
        why ??= new Refusal(RefusalCode.SessionMismatch, "its part of the signature is wrong");

        // Nonces that were spent on an answer that got lost are nobody's fault, once.
        if (!isExcusable || why.Code != RefusalCode.SessionUnknown || !_excused.Add(node))
            _holders.Remove(node);
        Failure = Of(node, why);
    }
}
