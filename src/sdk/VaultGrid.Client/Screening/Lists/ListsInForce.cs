using System.Security.Cryptography;
using System.Text;

namespace VaultGrid.Client;

/// <summary>Lists that were found fit, and what they say of a sheet.</summary>
public sealed class ListsInForce
{
    // A reason is short, and a refusal needs the room for addresses.
    private const int NameLength = 16;

    internal ListsInForce(IReadOnlyList<SanctionsList> lists)
    {
        Lists = lists;
        var hashes = Encoding.ASCII.GetBytes(string.Concat(lists.Select(list => $"{list.Hash}\n")));
        var hash = lists is [var only] ? only.Hash : Convert.ToHexStringLower(SHA256.HashData(hashes));
        Name = hash[..NameLength];
    }

    /// <summary>The lists, in the order of their paths.</summary>
    public IReadOnlyList<SanctionsList> Lists { get; }

    /// <summary>What verdicts call them: the start of the list's hash, or of SHA-256 over the lists' hashes, one to a line.</summary>
    public string Name { get; }

    /// <summary>Their addresses, added up.</summary>
    public int Count => Lists.Sum(list => list.Addresses.Count);

    /// <summary>Refuses a sheet with a listed party, leaves one with an unknown party to a reviewer, and clears the others.</summary>
    public ScreeningAnswer Judge(ScreeningSheet sheet)
    {
        ArgumentNullException.ThrowIfNull(sheet);
        var listed = sheet.Parties.Where(party => Lists.Any(list => list.Has(party))).ToList();
        if (listed.Count > 0)
            return ScreeningAnswer.Refuse(ReasonFor(listed));
        return sheet.HasUnknownParty ? ScreeningAnswer.Later : ScreeningAnswer.Clear($"list {Name}");
    }

    // As many whole addresses as leave room for the name.
    private string ReasonFor(List<string> listed) =>
        Enumerable
            .Range(1, listed.Count)
            .Select(count => $"on the list: {string.Join(", ", listed.Take(count))} (list {Name})")
            .TakeWhile((reason, index) => index == 0 || reason.Length <= Rejection.ReasonLimit)
            .Last();
}
