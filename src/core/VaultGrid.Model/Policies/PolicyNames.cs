using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Json;
using VaultGrid.Model.Rules;

namespace VaultGrid.Model;

/// <summary>
/// The members of a policy that only name things for people: <c>names</c> and <c>tokenNames</c>. No check depends on them.
/// </summary>
internal static class PolicyNames
{
    public const string People = "names",
        Tokens = "tokenNames";

    public static void AddTo(CanonicalWriter writer, KeyPolicy policy)
    {
        if (!policy.Names.IsEmpty)
            writer.AddAll(People, policy.Names);
        if (!policy.TokenNames.IsEmpty)
            writer.AddAll(Tokens, policy.TokenNames);
    }

    public static ImmutableArray<AdminName> TakePeople(DocumentReader reader) =>
        Take<AdminName>(reader, People, AdminName.TryParse, KeyPolicy.AdminLimit);

    public static ImmutableArray<Token> TakeTokens(DocumentReader reader) =>
        Take<Token>(reader, Tokens, TryParseToken, PolicyRules.NameLimit);

    /// <summary>Why the names can't stand in their policy; null where they can.</summary>
    public static string? Misfit(KeyPolicy policy)
    {
        var (people, tokens) = (policy.Names, policy.TokenNames);
        if (!IsAscending(people.Select(named => named.Identity)) || !IsAscending(tokens.Select(token => token.ToString())))
            return "names stand in ordinal order, one for each administrator or token";
        if (people.Select(named => named.Identity).Except(policy.Admins.Select(admin => admin.Identity)).FirstOrDefault() is { } stranger)
            return $"{stranger} has a name and is not among the administrators";
        if (people.GroupBy(named => PersonNames.Skeleton(named.Name)).FirstOrDefault(same => same.Count() > 1) is { } alike)
            return $"the names of {string.Join(" and ", alike.Select(named => named.Identity))} look alike";
        if (policy.KeyId == KeyId.Provisioning && !tokens.IsEmpty)
            return "the provisioning policy signs nothing: no tokens";
        return tokens.Any(token => Clashes(token, tokens)) ? "on one chain a token has one symbol, and a symbol means one token" : null;
    }

    /// <summary>The tokens of the rules and the well-known ones, and then those named ones that can't be taken for any of them.</summary>
    public static TokenBook BookOf(KeyPolicy policy)
    {
        var book = policy.Rules?.Book ?? TokenBook.BuiltIn;
        return policy.TokenNames.IsEmpty ? book : book.With(policy.TokenNames.Where(token => !Clashes(token, book.All)));
    }

    private static bool Clashes(Token token, IEnumerable<Token> others) =>
        others.Any(other =>
            !ReferenceEquals(other, token)
            && other.ChainName == token.ChainName
            && (other.Contract == token.Contract || Token.AreAlike(other.Symbol, token.Symbol))
        );

    private static bool IsAscending(IEnumerable<string> texts)
    {
        var all = texts.ToList();
        return all.Zip(all.Skip(1)).All(pair => string.CompareOrdinal(pair.First, pair.Second) < 0);
    }

    private static ImmutableArray<T> Take<T>(DocumentReader reader, string member, DocumentReader.Parser<T> parser, int limit)
    {
        if (reader.Version < KeyPolicy.VersionWithSweeps || !reader.Has(member))
            return [];
        var items = reader.All(member, parser, limit);
        if (items.IsEmpty)
            reader.Fail($"member '{member}' is left out where it is empty");
        return items;
    }

    private static bool TryParseToken(string text, [NotNullWhen(true)] out Token? token)
    {
        token = PolicyToken.TryParse(text, out var named) && named.ToString() == text ? named.Token : null;
        return token is not null;
    }
}
