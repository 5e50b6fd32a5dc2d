using System.Text;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Rules;
using VaultGrid.Tunnels;

namespace VaultGrid.Remote.Tests;

internal static class Samples
{
    public const string Payee = "0x70997970C51812dc3A010C7d01b50e0d17dc79C8";

    public static readonly DerivationPath FirstAccount = DerivationPath.Parse("m/44'/60'/0'/0/0").Value;

    public static readonly TimeSpan Generous = TimeSpan.FromMinutes(3);

    public static SecretBytes Filled(byte value) => SecretBytes.Take(Enumerable.Repeat(value, 32).ToArray());

    public static SecretIdentity Party(byte value)
    {
        using var seed = Filled(value);
        return new SecretIdentity(seed);
    }

    /// <summary>Whole ether to <see cref="Payee"/>.</summary>
    public static Signable Payment(int nonce, int ether = 1) =>
        Signable.Of(
            TransactionJson
                .Parse(
                    Encoding.UTF8.GetBytes(
                        $$"""
                        {"chainId":"31337","nonce":"{{nonce}}","to":"{{Payee}}","value":"{{ether}}000000000000000000","maxFeePerGas":"30000000000","maxPriorityFeePerGas":"1500000000","gas":"21000"}
                        """
                    )
                )
                .Value.Transaction,
            FirstAccount
        );

    public static Signable Sighash(byte fill) =>
        new(SigningAlgorithm.Taproot, new DerivationPath(0, 7), [.. Enumerable.Repeat(fill, 32)], Tweak: TaprootTweak.Key);

    public static KeyRules RulesOf(string group, params string[] rules)
    {
        Assert.True(PolicyToken.TryParse("eip155:31337/coin ETH 18", out var ether));
        Assert.True(ApproverGroup.TryParse(group, out var devices));
        return new(PolicyRules.Create(rules.Select(rule => PolicyRule.Understand(rule).Value), [ether], [], [devices]).Value);
    }

    public static byte[] Flipped(byte[] bytes, Index at)
    {
        byte[] copy = [.. bytes];
        copy[at] ^= 1;
        return copy;
    }

    public static SecretBytes Flipped(SecretBytes secret, Index at)
    {
        var copy = new byte[secret.Length];
        secret.CopyTo(copy);
        return SecretBytes.Take(Flipped(copy, at));
    }

    public static string Refused<T>(RefusalCode code, Outcome<T> outcome)
        where T : notnull
    {
        Assert.True(outcome.Refusal?.Code == code, $"expected {code.Name()}, got {outcome.Refusal?.ToString() ?? "no refusal"}");
        return outcome.Refusal!.Detail;
    }

    public static async Task<T> Must<T>(this Task<Outcome<T>> asked)
        where T : notnull => (await asked.WaitAsync(Generous)).Value;
}
