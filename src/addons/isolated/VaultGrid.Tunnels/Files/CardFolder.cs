namespace VaultGrid.Tunnels;

/// <summary>The parties that one party knows: a file <c>NAME.card</c> for each. Deleting the file forgets the party.</summary>
public sealed class CardFolder<T>(string path, int limit)
    where T : Card
{
    /// <summary>All cards, by name.</summary>
    /// <exception cref="IOException">A file there is no such card.</exception>
    public IReadOnlyList<T> All() => Readable((_, why) => throw new IOException(why));

    /// <summary>The cards that can be read, by name: one damaged file doesn't cut a server off from the other parties.</summary>
    /// <param name="damaged">Told the path of each other file, and what is wrong with it.</param>
    public IReadOnlyList<T> Readable(Action<string, string> damaged)
    {
        var cards = new List<T>();
        foreach (var file in (Directory.Exists(path) ? Directory.GetFiles(path, "*.card") : []).Order(StringComparer.Ordinal))
        {
            if (OwnFiles.ReadCard<T>(file).Is(out var card, out var refusal))
                cards.Add(card);
            else
                damaged(file, refusal.Detail);
        }

        return [.. cards.DistinctBy(card => card.Identity).Take(limit)];
    }

    /// <summary>Adds a card. A platform may move to another address; keys that were pinned are never replaced.</summary>
    public Outcome<T> Add(T card)
    {
        var (known, file) = (All(), Path.Combine(path, $"{card.Name}.card"));
        var before = known.FirstOrDefault(other => other.Name == card.Name || other.Identity == card.Identity);
        if (before is not null && before != card && !(card is PlatformCard && (before.Name, before.Identity) == (card.Name, card.Identity)))
            return new Refusal(
                RefusalCode.StateConflict,
                $"another card of the {card.Kind} '{before.Name}' is in {path}; delete that file if this one is to replace it"
            );
        if (before is null && known.Count >= limit)
            return new Refusal(RefusalCode.InputTooLarge, $"{path} holds at most {limit} cards");
        OwnFiles.Write(file, card.ToText());
        return card;
    }
}
