using System.Text;
using System.Text.Json.Nodes;
using VaultGrid.Crypto;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Tests.Effects;
using VaultGrid.Model.Tests.Policies.Rules;

namespace VaultGrid.Model.Tests.Policies;

/// <summary>Which requests outlive a change of policy.</summary>
public sealed class KeptRequestTests
{
    private const string Play = "0x5FbDB2315678afecb367f032d93F642f64180aa3";
    private const string Token = $"token eip155:1/{Play} PLAY 6";
    private const string InBook = $"list book {Treasury.Supplier}";
    private const string Named = $"list acme {Treasury.Supplier}";

    private static readonly KeyPolicy First = With(Token, InBook, Named);

    [Fact]
    public void Request_outlives_128_changes_and_the_policy_grows_no_further()
    {
        var policy = Enumerable.Range(0, 128).Aggregate(First, (last, _) => Keeping(last));
        Assert.True(policy.Governs(Under(First)));

        var next = Keeping(policy);
        Assert.False(next.Governs(Under(First)));
        Assert.Equal(policy.ToUtf8().Length, next.ToUtf8().Length);
    }

    [Fact]
    public void Successor_as_released_programs_write_it_keeps_nothing_and_has_the_old_format()
    {
        var second = Keeping(First);
        var third = second with { Number = 3, Predecessor = second.Hash() };

        Assert.False(third.Governs(Under(second)));
        Assert.Equal((First with { Number = 3, Predecessor = second.Hash() }).ToUtf8(), third.ToUtf8());
    }

    [Fact]
    public void No_policy_revives_a_vetoed_request_or_hides_a_lost_name()
    {
        var veto = First.Following(First, keepsRequests: false).Value;
        var next = With(Token).Following(veto, keepsRequests: true).Value;

        Assert.False(next.Governs(Under(First)));
        Assert.NotNull(Edited(next, "keeps", $"{First.Hash()}", $"{veto.Hash()}").Value.CheckFollows(veto).Refusal);
        Assert.NotNull(Edited(next, "unnamed").Value.CheckFollows(veto).Refusal);
        Assert.Equal(RefusalCode.PolicyMalformed, Edited(next, "keeps", $"{First.Hash()}").Refusal?.Code);
        Assert.Equal(RefusalCode.PolicyMalformed, Edited(next, "unnamed", Play).Refusal?.Code);
    }

    [Theory]
    [InlineData(false, Token, InBook, Named, $"list book {Treasury.Self}")]
    [InlineData(true, Token, Named)]
    [InlineData(true, Token, InBook, $"list acme {Treasury.Self}")]
    [InlineData(true, $"token eip155:1/{Play} PLAY 2", InBook, Named)]
    [InlineData(true, InBook, Named)]
    public void Request_ends_for_good_if_its_payee_or_token_loses_its_name(bool ends, params string[] lines)
    {
        var changed = With(lines).Following(First, keepsRequests: true).Value;
        var undone = First.Following(changed, keepsRequests: true).Value;

        Assert.Equal(ends, HasEnded(Under(First), changed));
        Assert.Equal(ends, HasEnded(Under(First), Keeping(undone)));
        Assert.False(HasEnded(Under(undone), Keeping(undone)));
    }

    [Fact]
    public void Oldest_policies_give_way_to_a_full_address_book()
    {
        var policy = Enumerable.Range(0, 8).Aggregate(With(), (last, _) => Keeping(last));
        var list = new string('a', 24);
        var room = ((64 * 1024) - policy.ToUtf8().Length) / $"'{list} {Play}',".Length;
        var full = With([.. Enumerable.Range(1, room + 2).Select(number => $"list {list} 0x{number:d40}")]);

        Assert.InRange(full.Following(policy, keepsRequests: true).Value.OldestKept(), 3ul, 5ul);
    }

    private static KeyPolicy With(params string[] lines) => Treasury.Policy() with { Rules = Written.Lines([.. lines, "permit transfer"]) };

    private static KeyPolicy Keeping(KeyPolicy policy) => policy.Following(policy, keepsRequests: true).Value;

    private static bool HasEnded(SignRequest request, KeyPolicy policy) =>
        policy.CheckMeaning(request, () => RequestReadings.Of(request, [], TokenBook.BuiltIn)[0]).Refusal is not null;

    private static Outcome<KeyPolicy> Edited(KeyPolicy policy, string member, params string[] items)
    {
        var text = Encoding.UTF8.GetString(policy.ToUtf8());
        var edited = $"[{string.Join(',', items.Select(item => $"\"{item}\""))}]";
        return KeyPolicy.Parse(
            Encoding.UTF8.GetBytes(text.Replace(JsonNode.Parse(text)![member]!.ToJsonString(), edited, StringComparison.Ordinal))
        );
    }

    private static SignRequest Under(KeyPolicy policy) =>
        new()
        {
            Id = default,
            Cluster = new ClusterId(1),
            Policy = policy.Hash(),
            Revocations = 1,
            Expires = default,
            Purpose = "an invoice",
            Key = default,
            Path = DerivationPath.Master,
            Subject = new SigningSubject.EthereumTransaction(
                EthereumSamples.Transaction(Play, CallData.Of("transfer(address,uint256)", Treasury.Supplier, 1)).EncodeUnsigned()
            ),
        };
}
