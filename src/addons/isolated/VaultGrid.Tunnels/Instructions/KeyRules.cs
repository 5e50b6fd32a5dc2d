using VaultGrid.Model.Rules;

namespace VaultGrid.Tunnels;

/// <summary>The rules of a user's key: those of every policy, with devices in the place of administrators.</summary>
public sealed record KeyRules(PolicyRules Rules) : IWired<KeyRules>
{
    /// <summary>The most bytes of an encoding.</summary>
    public const int Limit = 30 * 1024;

    public static KeyRules Read(ref WireReader reader)
    {
        var rules = reader.List(PolicyRules.RuleLimit, (ref from) => from.Valid(PolicyRule.Parse(from.Text(Limit))));
        var tokens = reader.List(PolicyRules.NameLimit, (ref from) =>
            PolicyToken.TryParse(from.Text(Limit), out var token) ? token : from.Unknown<PolicyToken>("a token")
        );
        var addresses = reader.List(PolicyRules.AddressLimit, (ref from) =>
            NamedAddress.TryParse(from.Text(Limit), out var named) ? named : from.Unknown<NamedAddress>("an address")
        );
        var groups = reader.List(PolicyRules.NameLimit, (ref from) =>
            ApproverGroup.TryParse(from.Text(Limit), out var group) ? group : from.Unknown<ApproverGroup>("a group")
        );
        return reader.Failed ? null! : new(reader.Valid(PolicyRules.Create(rules, tokens, addresses, groups)));
    }

    public void Write(WireWriter writer) =>
        writer.List(Rules.Rules, Line).List(Rules.Tokens, Line).List(Rules.Addresses, Line).List(Rules.Groups, Line);

    private static void Line<T>(WireWriter writer, T item) => writer.Text($"{item}");
}
