using System.Text.Json.Nodes;
using VaultGrid.Crypto;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary>The relay answers for a customer's deposit address. The enclaves are real.</summary>
public sealed class DepositAddressLieTests(LyingGrid grid) : LyingGridTest(grid)
{
    private const string Command = "vaultgrid wallet address payouts --for alice";

    private static readonly KeyId Treasury = KeyId.Parse("treasury");

    private readonly JsonObject _answer = new() { ["account"] = "payouts", ["firstBlock"] = 1 };

    [Theory]
    [InlineData("eip155:1", "m/44'/60'/0'/0/0", "m/44'/60'/0'/0")]
    [InlineData("bitcoin:mainnet", "m/84'/0'/0'", "m/84'/0'/0'/0")]
    public async Task Relay_cannot_give_a_customer_another_address_than_their_own(string chain, string path, string branch)
    {
        var (ours, theirs) = (await KeyAsync(1, branch), await KeyAsync(2, branch));
        var main = AddressOf(chain, ours, 0);
        await ServeAsync(chain, path, main);
        var (hers, his) = (DepositPaths.IndexOf(main, "alice", 0), DepositPaths.IndexOf(main, "bob", 0));

        Show("alice", AddressOf(chain, theirs, hers), $"{branch}/{hers}");
        Assert.Empty((await User.FailAsync(Command, "is not that customer's")).Output);
        Show("alice", AddressOf(chain, ours, his), $"{branch}/{his}");
        await User.FailAsync(Command, "is not that customer's");
        Show("bob", AddressOf(chain, ours, his), $"{branch}/{his}");
        await User.FailAsync(Command, "other customers");

        Show("alice", AddressOf(chain, ours, hers), $"{branch}/{hers}");
        Assert.Contains(AddressOf(chain, ours, hers), (await User.RunAsync(Command)).Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Relay_cannot_give_a_customer_an_address_that_the_policy_does_not_allow()
    {
        // Enclaves state this key, since the policy's paths lie below it. None of them is its child.
        const string Above = "m/44'/60'/0'";
        var key = await KeyAsync(1, Above);
        var main = EthereumAddress.Of(key.PublicKey).ToString();
        await ServeAsync("eip155:1", Above, main);
        var index = DepositPaths.IndexOf(main, "alice", 0);

        Show("alice", AddressOf("eip155:1", key, index), $"{Above}/{index}");

        Assert.Empty((await User.FailAsync(Command, "does not lead to the path")).Output);
    }

    private static bool IsBitcoin(string chain) => chain.StartsWith("bitcoin:", StringComparison.Ordinal);

    private static string AddressOf(string chain, ExtendedPublicKey branch, uint index)
    {
        var key = branch.Derive(index).Value.PublicKey;
        return IsBitcoin(chain)
            ? BitcoinAccountType.P2wpkh.AddressOf(key, BitcoinNetwork.Mainnet).ToString()
            : EthereumAddress.Of(key).ToString();
    }

    private void Show(string reference, string address, string path) =>
        (_answer["reference"], _answer["address"], _answer["path"]) = (reference, address, path);

    private async Task ServeAsync(string chain, string path, string address)
    {
        var account = new JsonObject
        {
            ["name"] = "payouts",
            ["chain"] = chain,
            ["address"] = address,
            ["path"] = path,
            ["clusters"] = new JsonArray("1"),
            ["keyId"] = "treasury",
            ["key"] = (await Real.Client.GetKeyAsync(new ClusterId(1), Treasury, Cancel)).Value.Key.ToString(),
            ["payments"] = 0,
        };
        if (IsBitcoin(chain))
            account["extendedPublicKey"] = (await KeyAsync(1, path)).ToString();
        Relay.ShowAccount(account);
        Relay.On("POST */addresses", _ => Task.FromResult(RelayAnswer.Of(Forgery.Page(_answer.DeepClone()))));
    }

    private async Task<ExtendedPublicKey> KeyAsync(uint cluster, string path)
    {
        var account = await Real.Client.GetAccountAsync(new ClusterId(cluster), Treasury, DerivationPath.Parse(path).Value, Cancel);
        return ExtendedPublicKey.Parse(account.Value.ExtendedPublicKey).Value;
    }
}
