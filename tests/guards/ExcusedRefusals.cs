namespace VaultGrid.Testing.Guards;

/// <summary>Holds the refusals that no test reached against the lines of <c>unreached.txt</c>.</summary>
internal static class ExcusedRefusals
{
    /// <summary>What is wrong: a refusal without a line of its own, a line without a reason, a line about no refusal.</summary>
    public static IEnumerable<string> Faults(
        IEnumerable<(string File, string Line, string Source, bool IsReached)> sites,
        IEnumerable<string> lines
    )
    {
        var left = sites.OrderBy(site => site.IsReached).ToList();
        foreach (
            var parts in lines
                .Where(line => line is not ([] or ['#', ..]))
                .Select(line => line.Split("##", 2, StringSplitOptions.TrimEntries))
        )
        {
            if (parts is not [_, [_, ..]])
                yield return $"no reason is given for {parts[0]}";
            if (left.FindIndex(site => $"{site.File}: {site.Source}" == parts[0]) is >= 0 and var place)
                left.RemoveAt(place);
            else
                yield return $"there is no such refusal: {parts[0]}";
        }

        foreach (var site in left.Where(site => !site.IsReached))
            yield return $"no test reaches line {site.Line} of {site.File}: {site.Source}";
    }
}
