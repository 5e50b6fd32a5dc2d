using System.Text;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Crypto.Tests;

/// <summary>ERC-7730 files. What they do to the words of a call is tested with the effects (Model).</summary>
public sealed class ContractDescriptorTests
{
    private const string Bank = "0x70997970C51812dc3A010C7d01b50e0d17dc79C8";

    private const string Good = $$"""
        {
          "context": { "contract": { "deployments": [{ "chainId": 1, "address": "{{Bank}}" }] } },
          "metadata": { "owner": "Bank", "constants": { "coin": "0xEeeeeEeeeEeEeeEeEeEeeEEEeeeeEeeeeeeeEEeE" } },
          "display": { "formats": { "lend(address token, uint256 amount)": { "intent": "Lend", "fields": [
            { "path": "amount", "label": "Amount", "format": "tokenAmount", "params": { "tokenPath": "token", "nativeCurrencyAddress": ["$.metadata.constants.coin"] } }
          ] } } }
        }
        """;

    [Fact]
    public void A_function_is_found_by_its_selector_whatever_its_arguments_are_called()
    {
        var format = Parse(Good).Value.Find(new AbiFunction("lend(address,uint256)").Selector)!;
        Assert.Equal(("Lend", "lend(address,uint256)"), (format.Intent, format.Function!.Signature));
        Assert.Equal(("Amount", "token"), (format.Fields["amount"].Label, format.Fields["amount"].TokenPath));
        Assert.Single(format.Fields["amount"].Coins);
        Assert.Null(Parse(Good).Value.Find(0));
    }

    [Fact]
    public void A_file_and_the_one_that_it_includes_become_one()
    {
        const string Outer = $$"""
            { "includes": "bank.json", "context": { "contract": { "deployments": [{ "chainId": 10, "address": "{{Bank}}" }] } },
              "display": { "formats": { "lend(address token, uint256 amount)": { "fields": [{ "path": "amount", "label": "Sum" }, { "path": "token", "label": "Of" }] } } } }
            """;
        Assert.Contains("'includes' names another file", Parse(Outer).Refusal!.Detail, StringComparison.Ordinal);
        var merged = ContractDescriptor
            .Parse(ContractDescriptor.Merge(Encoding.UTF8.GetBytes(Outer), Encoding.UTF8.GetBytes(Good)).Value)
            .Value;
        Assert.Equal("Bank", merged.Owner);
        Assert.Equal(10ul, Assert.Single(merged.Deployments).Chain);
        var fields = merged.Find(new AbiFunction("lend(address,uint256)").Selector)!.Fields;
        Assert.Equal(("Sum", "tokenAmount", "Of"), (fields["amount"].Label, fields["amount"].Format, fields["token"].Label));
        Assert.Equal(RefusalCode.InputMalformed, ContractDescriptor.Merge("[]"u8, "{}"u8).Refusal!.Code);
        Assert.Equal(RefusalCode.InputMalformed, ContractDescriptor.Merge("{\"a\":1,\"a\":2}"u8, "{}"u8).Refusal!.Code);
    }

    [Theory]
    [InlineData("\"chainId\": 1,", "", "'chainId' is missing")]
    [InlineData("\"owner\": \"Bank\"", "\"owner\": \"Bank\", \"owner\": \"Other\"", "a member stands twice")]
    [InlineData("(address token", "(adress token", "'adress' is no type")]
    [InlineData("uint256 amount)", "uint256 amount", "is missing in a function's signature")]
    [InlineData("uint256 amount)", "uint256[1024][1024][1024] amount)", "an array can't have 1024 items")]
    [InlineData("uint256 amount)", "()[] amount)", "a tuple has members")]
    [InlineData("$.metadata.constants.coin", "$.metadata.constants.none", "names nothing in the file")]
    [InlineData("\"display\"", "\"shown\"", "'display' is missing")]
    public void What_is_wrong_in_a_file_is_named(string good, string bad, string fault)
    {
        var refusal = Parse(Good.Replace(good, bad, StringComparison.Ordinal)).Refusal;
        Assert.Equal(RefusalCode.InputMalformed, refusal!.Code);
        Assert.Contains(fault, refusal.Detail, StringComparison.Ordinal);
    }

    private static Outcome<ContractDescriptor> Parse(string json) => ContractDescriptor.Parse(Encoding.UTF8.GetBytes(json));
}
