using System.Text;
using VaultGrid.Model.Rules;

namespace VaultGrid.Dpk;

/// <summary>
/// The rules of the owner's key. Alone, the key manager may sign tokens and list new devices in this one contract, within a budget.
/// Revoking, handing over and paying out take the policy's quorum, so whoever steals the manager's machine changes no entry that stands.
/// </summary>
public static class OwnerRules
{
    /// <summary>Makes them.</summary>
    /// <param name="network">The registry.</param>
    /// <param name="manager">The name in the manager's client certificate.</param>
    /// <param name="grant">The most wei that a device is given, and that one transaction may cost.</param>
    /// <param name="daily">The most wei that grants and transaction fees take in a day.</param>
    public static Outcome<PolicyRules> For(DpkNetwork network, string manager, UInt256 grant, UInt256 daily)
    {
        var (chain, each) = ($"eip155:{network.ChainId}", $"{EtherAmount.Scale(grant, 18)} ETH");
        var functions = string.Join(
            ", ",
            RegistryContract.Fund,
            RegistryContract.Approve,
            RegistryContract.Delegate,
            RegistryContract.StoreKey,
            RegistrationToken.TypeHash
        );
        var budget = $"each {each} total {EtherAmount.Scale(daily, 18)} ETH in 1d fee {each}";
        if (!PolicyToken.TryParse($"{chain}/coin ETH 18", out var coin))
            return new Refusal(RefusalCode.PolicyMalformed, $"rules can't name the coin of {chain}");
        return PolicyRule
            .Understand($"permit call, transfer on {chain} at {network.Contract} calling {functions} {budget} by {manager}")
            .Then(alone =>
                PolicyRules.Create(
                    [alone, PolicyRule.Understand($"permit any on {chain}").Value],
                    [coin],
                    [],
                    [],
                    [Hash256.Sha256(Descriptor(network))]
                )
            );
    }

    /// <summary>
    /// Words for the calls that administrators approve (ERC-7730), so that they see which device they revoke. The rules pin its hash.
    /// </summary>
    public static byte[] Descriptor(DpkNetwork network) =>
        Encoding.UTF8.GetBytes(
            $$"""
            {
              "context": { "contract": { "deployments": [{ "chainId": {{network.ChainId}}, "address": "{{network.Contract}}" }] } },
              "metadata": { "owner": "DPK key registry" },
              "display": {
                "formats": {
                  "revokeClient(string id)": { "intent": "Revoke a device", "fields": [{ "path": "id", "label": "Identity", "format": "raw" }] },
                  "acceptOwnership()": { "intent": "Take over the registry", "fields": [] }
                }
              }
            }

            """
        );
}
