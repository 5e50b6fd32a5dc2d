namespace VaultGrid.Cli.Tests.Lives;

/// <summary>What happens to a grid and its keys, drawn from a seed. Each mishap is a line for the functions of <c>life.sh</c>.</summary>
/// <param name="Nodes">How many hold the keys, of which one may be faulty.</param>
/// <param name="IsOnPostgres">Whether the silo has a PostgreSQL, or SQLite.</param>
/// <param name="Mishaps">The first day, and all that follows.</param>
internal sealed record Life(int Nodes, bool IsOnPostgres, IReadOnlyList<string> Mishaps)
{
    private static readonly string[] Authorities = ["admin-ca", "relay-ca", "cluster-1", "device-ca", "root"];

    /// <summary>Any four seeds in a row have both sizes on both databases. A longer life of one seed begins as the shorter does.</summary>
    public static Life Of(int seed, int length)
    {
        var (chance, nodes) = (new Random(seed), 3 + (seed & 1));
        Func<string>[] kinds =
        [
            () => $"{Killing(turns: 8)}lose_disks {Some()}",
            () => $"{Killing(turns: 8)}steal {Some()}",
            () => $"{Killing(turns: 14)}lose_site{(chance.Next(2) == 0 ? " and-workstation" : "")}",
            () => "lose_database",
            () => "put_back_database",
            () => "refresh",
            () => "change_policies",
            () => $"replace_admin {chance.Next(3)}",
            () => $"rotate {Authorities[chance.Next(Authorities.Length)]}",
            () => $"switch_off {chance.Next(30, 450)}",
        ];
        return new Life(nodes, (seed & 2) != 0, [$"{Killing(turns: 18)}first_day", .. Rounds(kinds, chance).Take(length)]);

        // From one node to all but one.
        string Some() => string.Join(' ', Enumerable.Range(1, nodes).OrderBy(_ => chance.Next()).Take(chance.Next(1, nodes)).Order());

        string Killing(int turns) =>
            chance.Next(4) switch
            {
                0 => "",
                1 => $"kill_in_turn {chance.Next(turns)} command {chance.Next(1, 9)}; ",
                2 => $"kill_in_turn {chance.Next(turns)} silo {chance.Next(1000)}; ",
                _ => $"kill_in_turn {chance.Next(turns)} node-1-{chance.Next(1, nodes + 1)} {chance.Next(1000)}; ",
            };
    }

    /// <summary>The first day of four sites that hold a share each, and then lines for the functions of <c>sites.sh</c>.</summary>
    public static IReadOnlyList<string> AcrossSites(int seed, int length)
    {
        var chance = new Random(seed);
        Func<string>[] kinds =
        [
            () => $"lose_holders {Sites(1)}",
            () => $"lose_holders {Sites(chance.Next(2, 5))}",
            () => $"lose_database {Sites(1)}",
            () => $"refresh {Sites(3)}",
            () => "change_policies",
        ];
        return ["first_day", .. Rounds(kinds, chance).Take(length)];

        string Sites(int count) => string.Join(' ', Enumerable.Range(1, 4).OrderBy(_ => chance.Next()).Take(count));
    }

    // Each kind comes once before any comes again, so that few lives meet them all.
    private static IEnumerable<string> Rounds(Func<string>[] kinds, Random chance)
    {
        while (true)
        {
            chance.Shuffle(kinds);
            foreach (var kind in kinds)
                yield return kind();
        }
    }
}
