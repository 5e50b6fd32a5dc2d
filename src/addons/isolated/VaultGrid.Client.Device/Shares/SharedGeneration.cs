namespace VaultGrid.Client.Device;

/// <summary>
/// Carries the letters of a key generation between its nodes until each has its share. They are signed, and shares sealed, from node to
/// node.
/// </summary>
internal static class SharedGeneration
{
    // Commitments, votes, dealings, acknowledgements, the result; and one round to spare.
    private const int Rounds = 6;

    public static async Task<Refusal?> RunAsync(
        DevicePlatforms platforms,
        Proposal proposal,
        NodeCard[] nodes,
        CancellationToken cancellationToken
    )
    {
        var said = new SortedDictionary<int, IReadOnlyList<CeremonyLetter>>();
        for (var round = 0; round < Rounds; round++)
        {
            var letters = new Several<CeremonyLetter>([
                .. said.SelectMany(node => node.Value.Where(letter => letter.From == node.Key + 1)),
            ]).ToBytes();
            var answers = await Task.WhenAll(nodes.Select(node => platforms.SendAsync(node, proposal, letters, cancellationToken)));
            var isDone = true;
            foreach (var (place, answer) in answers.Index())
            {
                if (!answer.Then(bytes => Wired.Parse<Several<CeremonyLetter>>(bytes)).Is(out var own, out var refusal))
                    return refusal with { Detail = $"{nodes[place].Name}: {refusal.Detail}" };
                if (own.Items.Count > 0)
                    (said[place], isDone) = (own.Items, false);
            }

            if (isDone)
                return null;
        }

        return new Refusal(RefusalCode.KeyBroken, "the nodes did not finish the key: destroy it and make it anew");
    }
}
