using System.Text;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;
using static VaultGrid.Model.Tests.Effects.EthereumSamples;

namespace VaultGrid.Model.Tests.Effects;

/// <summary>Names from a contract's owner (ERC-7730), which people approved.</summary>
public sealed class DescribedTextTests
{
    private const string Supply = "supply(address,uint256,uint8,(uint256,address)[])";

    private static readonly string Bank = $$"""
        {
          "context": { "contract": { "deployments": [{ "chainId": 1, "address": "{{Unknown}}" }] } },
          "metadata": { "owner": "Bank", "enums": { "rate": { "2": "variable" } }, "constants": { "max": "0xff" } },
          "display": {
            "definitions": { "amount": { "label": "Amount", "format": "tokenAmount", "params": { "threshold": "$.metadata.constants.max", "message": "All" } } },
            "formats": {
              "supply(address asset, uint256 amount, uint8 rate, (uint256 due, address payer)[] parts)": {
                "intent": "Lend",
                "fields": [
                  { "path": "#.amount", "$ref": "$.display.definitions.amount", "params": { "tokenPath": "asset" } },
                  { "path": "rate", "label": "Interest", "format": "enum", "params": { "$ref": "$.metadata.enums.rate" }, "visible": "never" },
                  { "path": "parts.[]", "fields": [{ "path": "due", "label": "Due", "format": "date" }] }
                ]
              }
            }
          }
        }
        """;

    [Fact]
    public void A_described_call_is_told_with_its_names_and_nothing_is_hidden()
    {
        var data = CallData.Of(Supply, Usdc, 5, 2, new object[] { new CallData.Struct(0, Bob) });
        var effect = Assert.Single(Read(Bank, data).Effects);
        Assert.Equal(
            $"calls {Supply} of {Unknown}, which Bank describes as \"Lend\": asset: {Usdc}; Amount: 0.000005 USDC ({Usdc}); Interest: variable (2); Due: 1970-01-01T00:00:00Z; parts.[].payer: {Bob}",
            effect.Text
        );
        Assert.Contains(
            $"Amount: All (0.000255 USDC ({Usdc}))",
            Read(Bank, CallData.Of(Supply, Usdc, 255, 2, Array.Empty<object>())).Effects[0].Text,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Names_change_no_more_than_the_words()
    {
        var data = CallData.Of(Supply, Usdc, 5, 2, Array.Empty<object>());
        var (named, bare) = (Assert.Single(Read(Bank, data).Effects), Assert.Single(EthereumSamples.Read(Unknown, data).Effects));
        Assert.Equal(EffectKind.Call, named.Kind);
        Assert.Equal(bare, named with { Text = bare.Text, Arguments = bare.Arguments });
        Assert.Equal(bare.Arguments.ToArray(), named.Arguments.ToArray());

        // A token's payment stays one, whatever the token's owner calls it.
        var token = Bank.Replace(
            "supply(address asset, uint256 amount, uint8 rate, (uint256 due, address payer)[] parts)",
            "transfer(address to, uint256 amount)",
            StringComparison.Ordinal
        );
        Assert.StartsWith("pays 5 smallest units", Read(token, Payment(5)).Effects[0].Text, StringComparison.Ordinal);
    }

    [Fact]
    public void Other_contracts_and_other_bytes_are_not_described()
    {
        var data = CallData.Of(Supply, Usdc, 5, 2, Array.Empty<object>());
        Assert.Contains(
            "nobody can say",
            Read(Bank.Replace(Unknown, Alice, StringComparison.Ordinal), data).Effects[0].Text,
            StringComparison.Ordinal
        );
        Assert.Contains(
            "nobody can say",
            Read(Bank.Replace("\"chainId\": 1,", "\"chainId\": 10,", StringComparison.Ordinal), data).Effects[0].Text,
            StringComparison.Ordinal
        );
        Assert.Contains("nobody can say", Read(Bank, [.. data, 0]).Effects[0].Text, StringComparison.Ordinal);
        Assert.Contains(
            "nobody can say",
            Read(Bank, CallData.Of(Supply, Usdc, 5, 2, Enumerable.Repeat((object)new CallData.Struct(0, Bob), 30).ToArray()))
                .Effects[0]
                .Text,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void A_message_is_described_for_its_domain()
    {
        const string Type = "Order(string memo,uint256 amount)";
        var file = $$"""
            {
              "context": { "eip712": { "domain": { "name": "Desk" }, "deployments": [{ "chainId": 1, "address": "{{Unknown}}" }] } },
              "display": { "formats": { "{{Type}}": { "intent": { "Trade": "Sell" }, "fields": [{ "path": "amount", "label": "For", "format": "unit", "params": { "base": "%", "decimals": 2 } }] } } }
            }
            """;
        SigningReading Of(string name) =>
            TypedDataReading.Of(
                TypedData
                    .Parse(
                        Encoding.UTF8.GetBytes(
                            $$$"""
                            {"types":{"Order":[{"name":"memo","type":"string"},{"name":"amount","type":"uint256"}]},"primaryType":"Order",
                             "domain":{"name":"{{{name}}}","chainId":1,"verifyingContract":"{{{Unknown}}}"},"message":{"memo":"a\"; For: 0","amount":250}}
                            """
                        )
                    )
                    .Value,
                Account,
                TokenBook.BuiltIn.With(ContractDescriptor.Parse(Encoding.UTF8.GetBytes(file)).Value)
            );
        Assert.EndsWith(
            "describes as \"Trade: Sell\": memo: \"a\\\"; For: 0\"; For: 2.5 %",
            Of("Desk").Effects[0].Text,
            StringComparison.Ordinal
        );
        Assert.Contains("nobody can say", Of("Dusk").Effects[0].Text, StringComparison.Ordinal);
    }

    private static SigningReading Read(string file, byte[] data) =>
        EthereumReading.Of(
            Transaction(Unknown, data),
            Account,
            TokenBook.BuiltIn.With(ContractDescriptor.Parse(Encoding.UTF8.GetBytes(file)).Value)
        );
}
