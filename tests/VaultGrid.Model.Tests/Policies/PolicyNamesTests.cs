using System.Text;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Tests.Policies.Rules;

namespace VaultGrid.Model.Tests.Policies;

public sealed class PolicyNamesTests
{
    private const string Zeros = "0000000000000000000000000000000000000000000000000000000000000000",
        Play = "0x5FbDB2315678afecb367f032d93F642f64180aa3";

    private const string Frozen =
        $$"""{"admins":["vaultgrid://admin/1 0x{{Zeros}}"],"algorithms":[],"keyId":"hot","names":["vaultgrid://admin/1 Zoë O'Neill"],"""
        + """
            "number":"1","paths":[],"permissions":[],"predecessor":"none","quorum":"1","refresh":"none",
            """
        + $$"""
            "tokenNames":["eip155:1/{{Play}} PLAY 6"],"v":5}
            """;

    [Fact]
    public void Policy_with_names_keeps_its_bytes() => Assert.Equal(Frozen, Encoding.UTF8.GetString(Read(Frozen).Value.ToUtf8()));

    [Theory]
    [InlineData("\"v\":5", "\"v\":2")]
    [InlineData("admin/1 Zoë", "admin/2 Zoë")]
    [InlineData("[\"vaultgrid://admin/1 Zoë O'Neill\"]", "[]")]
    [InlineData("O'Neill\"", "O'Neill\",\"vaultgrid://admin/1 Bob\"")]
    [InlineData("O'Neill", "(admin/2)")]
    [InlineData("PLAY 6\"", $"PLAY 6\",\"eip155:1/{Treasury.Supplier} play 6\"")]
    [InlineData(Play, Treasury.Usdc)]
    public void Policy_with_misplaced_names_is_refused(string written, string instead) =>
        Assert.Equal(RefusalCode.PolicyMalformed, Read(Frozen.Replace(written, instead, StringComparison.Ordinal)).Refusal?.Code);

    [Theory]
    [InlineData("")]
    [InlineData(" Ann")]
    [InlineData("Ann  Lee")]
    [InlineData("<b>Ann</b>")]
    [InlineData("Ann\u001B[2K")]
    [InlineData("Ann\u202E")]
    [InlineData("A\u200Bnn")]
    [InlineData("Zoe\u0308")]
    [InlineData("\u05D3\u05DF")]
    [InlineData("\u0410nn")]
    [InlineData("\uFF21nn")]
    [InlineData("A name that is longer than forty characters")]
    public void Name_that_could_mislead_is_refused(string name) => Assert.NotNull(PersonNames.Fault(name));

    [Theory]
    [InlineData("Ann Lee", "ann-lee", true)]
    [InlineData("Bill", "BiI1", true)]
    [InlineData("Marnie", "Mamie", true)]
    [InlineData("Renée", "Renee", true)]
    [InlineData("Cox", "\u0421\u043E\u0445", true)]
    [InlineData("Signer 1", "Signer 2", false)]
    [InlineData("Анна", "山田 太郎", false)]
    public void Names_of_one_policy_must_look_different(string one, string other, bool areAlike)
    {
        var policy = Treasury.Policy() with { Names = [new("vaultgrid://admin/1", one), new("vaultgrid://admin/2", other)] };
        var refusal = KeyPolicy.Parse(policy.ToUtf8()).Refusal;
        Assert.Equal(areAlike, refusal is not null);
        Assert.EndsWith("look alike", refusal?.Detail ?? "look alike", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("PLAY", true)]
    [InlineData("usdc", false)]
    public void Token_cannot_take_a_well_known_symbol(string symbol, bool isNamed)
    {
        var policy = Treasury.Policy() with { TokenNames = [Token.Parse($"eip155:1/{Play} {symbol} 6").Value] };
        Assert.Equal(isNamed, policy.Book.Find(1, EthereumAddress.Parse(Play).Value) is not null);
    }

    private static Outcome<KeyPolicy> Read(string text) => KeyPolicy.Parse(Encoding.UTF8.GetBytes(text));
}
