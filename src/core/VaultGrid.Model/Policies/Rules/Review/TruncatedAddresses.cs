namespace VaultGrid.Model.Rules;

/// <summary>Finds payees that lost a character when they were copied. Without a checksum, what is left can be a valid address.</summary>
internal static class TruncatedAddresses
{
    /// <summary>Those whose whole address the rules have too, which is no chance.</summary>
    public static IEnumerable<string> Mistakes(PolicyRules rules)
    {
        var payees = PayeesOf(rules).ToList();
        return from payee in payees
            where MayBeTruncated(payee.Address)
            from whole in payees.Select(other => other.Address).Where(other => IsCutFrom(payee.Address, other)).Take(1)
            select $"in {payee.Place}, {payee.Address} is {whole} cut short; copy the whole address";
    }

    /// <summary>Those that only their length makes suspect.</summary>
    public static IEnumerable<string> Doubts(PolicyRules rules) =>
        from payee in PayeesOf(rules)
        where MayBeTruncated(payee.Address)
        select $"in {payee.Place}, {payee.Address} may be truncated: it is shorter than most such addresses, and has no checksum; compare both its ends with its source";

    /// <summary>True where an address is another without its first or last character.</summary>
    public static bool IsCutFrom(string part, string whole) =>
        whole.Length == part.Length + 1 && whole.Contains(part, StringComparison.Ordinal) && MayBeTruncated(part);

    private static bool MayBeTruncated(string address) => ChainFamilies.All.Any(family => family.MayBeTruncated(address));

    private static IEnumerable<(string Place, string Address)> PayeesOf(PolicyRules rules) =>
        rules
            .Addresses.Select(named => ($"the list '{named.List}'", named.Address))
            .Concat(rules.Rules.SelectMany(rule => rule.Beneficiaries, (_, payee) => ("a rule's 'to'", payee)))
            .Distinct();
}
