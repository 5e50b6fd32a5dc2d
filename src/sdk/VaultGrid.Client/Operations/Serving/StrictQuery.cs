namespace VaultGrid.Client;

/// <summary>Checks the query of a request: a misspelt filter must not list everything.</summary>
internal static class StrictQuery
{
    /// <summary>Refuses members that a resource doesn't have, and those that stand twice.</summary>
    public static Refusal? Check(IEnumerable<(string Name, int Count)> given, IReadOnlyList<string> known)
    {
        foreach (var (name, count) in given)
        {
            if (!known.Contains(name, StringComparer.Ordinal))
                return Invalid(known.Count == 0 ? "this resource takes no query" : $"a query has the members {string.Join(", ", known)}");
            if (count != 1)
                return Invalid($"{name} stands twice in the query");
        }

        return null;
    }

    private static Refusal Invalid(string why) => new(RefusalCode.PageInvalid, why);
}
