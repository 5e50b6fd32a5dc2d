using System.Text.Json.Nodes;

namespace VaultGrid.Cli.Keys;

/// <summary>An address of a key on a <see cref="SignOnlyFamily"/>'s chain.</summary>
internal sealed record FamilyAccount(SignOnlyFamily Family, DerivationPath Path, byte[] Key)
{
    public string Address => Family.AddressOf(Path, Key)!;

    public bool IsAtOwnPath => Family.Owns(Path);

    /// <summary>
    /// Those from which the key may pay: at each family's own paths, or else wherever a policy that names the family leads.
    /// </summary>
    public static async Task<List<FamilyAccount>> OfAsync(AccountKey key, uint account, uint count)
    {
        var found = new List<FamilyAccount>();
        foreach (var family in SignOnlyFamily.All.Where(family => key.Kind.Signs(family.TransactionAlgorithm)))
        {
            bool Pays(DerivationPath path) => key.Policy.CheckUse(family.TransactionAlgorithm, path).Refusal is null;

            var paths = Enumerable
                .Range(0, (int)count)
                .Select(index => family.PathOf(account, (uint)index, key.HasHardened))
                .Where(Pays)
                .ToList();
            if (paths.Count == 0 && key.Policy.Algorithms.Contains(family.TransactionAlgorithm))
                paths = [.. key.Policy.Paths.SelectMany(pattern => OtherPaths.Fill(pattern, account, count)).Distinct()];
            foreach (var path in paths)
                found.Add(new FamilyAccount(family, path, await key.PublicKeyAsync(path).OrEnd()));
        }

        return found;
    }

    public JsonObject Json() =>
        new()
        {
            ["path"] = Path.ToString(),
            ["publicKey"] = Hex.Encode(Key),
            ["chain"] = Family.Chain,
            ["address"] = Address,
        };
}
