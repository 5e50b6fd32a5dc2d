namespace VaultGrid.Client.Device;

/// <summary>
/// Carries a copy, or the letters of a repair, between nodes. All is sealed from node to node. The recipient is asked first, so that the
/// others change nothing for one that would refuse.
/// </summary>
internal static class KeyTransfers
{
    // Acknowledgements, parts, sums.
    private const int RepairRounds = 3;

    public static async Task<Refusal?> CopyAsync(
        DevicePlatforms platforms,
        Proposal proposal,
        NodeCard[] nodes,
        CancellationToken cancellationToken
    )
    {
        var (from, to) = (nodes[0], nodes[^1]);
        if ((await platforms.SendAsync(to, proposal, [], cancellationToken)).Refusal is { } unready)
            return Named(to, unready);
        if (!(await platforms.SendAsync(from, proposal, [], cancellationToken)).Is(out var copy, out var refusal))
            return Named(from, refusal);
        return (await platforms.SendAsync(to, proposal, copy, cancellationToken)).Refusal is { } untaken ? Named(to, untaken) : null;
    }

    public static async Task<Refusal?> RepairAsync(
        DevicePlatforms platforms,
        Proposal proposal,
        NodeCard[] nodes,
        CancellationToken cancellationToken
    )
    {
        NodeCard[] recipient = [nodes[^1]];
        var letters = new Several<CeremonyLetter>([]);
        foreach (var asked in Enumerable.Repeat(nodes[..^1], RepairRounds).Prepend(recipient).Append(recipient))
        {
            var (round, said) = (letters.ToBytes(), new List<CeremonyLetter>());
            var answers = await Task.WhenAll(asked.Select(node => platforms.SendAsync(node, proposal, round, cancellationToken)));
            foreach (var (node, answer) in asked.Zip(answers))
            {
                if (!answer.Then(bytes => Wired.Parse<Several<CeremonyLetter>>(bytes)).Is(out var own, out var refusal))
                    return Named(node, refusal);
                var share = ((UserCommand.RepairShare)proposal.Instruction.Command).ShareOf(node.Identity.Id);
                said.AddRange(own.Items.Where(letter => letter.From == share));
            }

            letters = new(said);
        }

        return null;
    }

    private static Refusal Named(NodeCard node, Refusal refusal) => refusal with { Detail = $"{node.Name}: {refusal.Detail}" };
}
