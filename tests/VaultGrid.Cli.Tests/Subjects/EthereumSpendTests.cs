using System.Text;
using System.Text.Json;
using VaultGrid.Cli.Tests.Scripts;
using VaultGrid.Crypto;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Cli.Tests.Subjects;

/// <summary>
/// Ethereum transactions of every type and contract creations, signed over a grid; an EVM node mines them from the address that the grid's
/// commands show.
/// </summary>
public sealed class EthereumSpendTests(LiveGrid live)
{
    private const ulong Chain = 31337,
        Gwei = 1_000_000_000;

    private static readonly EthereumAddress Somebody = EthereumAddress.Parse("0x70997970C51812dc3A010C7d01b50e0d17dc79C8").Value;

    // A contract whose whole code is the byte that stops.
    private static readonly byte[] Creation = Convert.FromHexString("6001600c60003960016000f300");

    [Fact]
    public async Task A_clusters_own_key_signs_transactions_that_a_node_mines()
    {
        using var desk = new Desk(live.Grid);
        await MinesAsync(desk, "treasury", "m/44'/60'/0'/0/5");
    }

    [Fact]
    public async Task A_key_of_several_clusters_signs_transactions_that_a_node_mines()
    {
        using var desk = new Desk(live.Grid);
        _ = await desk.DealAsync("joint-payer", "--algorithm ethereum-transaction --allow-path m/44/60/0/0/*");
        await MinesAsync(desk, "joint-payer", "m/44/60/0/0/5");
    }

    [Fact]
    public async Task A_shared_key_signs_transactions_that_a_node_mines()
    {
        using var desk = new Desk(live.Grid);
        _ = await desk.ShareAsync("shared-payer", "");
        await MinesAsync(desk, "shared-payer", "m/44/60/0/0/5");
    }

    [Fact]
    public async Task A_shared_key_follows_its_rules_for_own_calls_and_higher_fees()
    {
        using var desk = new Desk(live.Grid);
        var rules =
            $"token eip155:{Chain}/coin ETH 18\n\npermit transfer each 0.1 ETH fee 0.01 ETH by local\npermit transfer total 10 ETH in 1d\n";
        var ruled = desk.Place("rules.txt", Encoding.UTF8.GetBytes(rules));
        _ = await desk.ShareAsync("shared-ruled", $"--rules {ruled} --permit \"$VAULTGRID_CLIENT_CERT\"");

        var lost = Pay(0, 50, to: default(EthereumAddress));
        _ = await desk.RunAsync($"vaultgrid {Order("small", lost)} --purpose test --out own.json");
        var warnings = (await desk.AskAsync("sign own.json --own-call")).GetProperty("warnings");
        Assert.Equal(TransactionWarnings.ToZeroAddress, Assert.Single(warnings.EnumerateArray()).GetString());
        _ = await desk.RunAsync($"vaultgrid {Order("large", Pay(1, 9000))} --purpose test --out large.json");
        await RefusedAsync(() => desk.RunAsync("vaultgrid sign large.json --own-call --json"));

        // The four holders sign up to the total, which is more than the third that each allows alone.
        await RefusedAsync(() => desk.DoAsync(Order("huge", Pay(1, 11_000)), "sign"));
        var faster = Pay(1, 9000, price: 20);
        var replace = $"sign --replace {desk.Place("faster.json", TransactionJson.Write(faster))}";
        var signed = await desk.DoAsync($"{Order("large", Pay(1, 9000))} --fee-ceiling 0.01", replace);
        Assert.Equal(faster.SigningHash.ToString(), signed.GetProperty("digest").GetString());

        var audit = await desk.AskAsync("key audit shared-ruled --cluster 2 --node 2 --message 0x01");
        Assert.Contains("2/2", audit.GetProperty("participants").EnumerateArray().Select(node => node.GetString()));

        static Eip1559Transaction Pay(ulong nonce, ulong milliether, ulong price = 10, EthereumAddress? to = null) =>
            new()
            {
                ChainId = Chain,
                Nonce = nonce,
                GasLimit = 21_000,
                To = to ?? Somebody,
                Value = milliether * 1_000_000 * Gwei,
                MaxFeePerGas = price * Gwei,
                MaxPriorityFeePerGas = price,
            };

        static async Task RefusedAsync(Func<Task> act)
        {
            var said = (await Assert.ThrowsAnyAsync<Exception>(act)).Message;
            Assert.True(said.Contains("policy.rules", StringComparison.Ordinal), said);
        }

        string Order(string name, EthereumTransaction transaction) =>
            "request new sign-ethereum --cluster 1 --key shared-ruled --path m/44/60/0/0/0 --transaction "
            + desk.Place($"{name}-payment.json", TransactionJson.Write(transaction));
    }

    private static async Task MinesAsync(Desk desk, string key, string path)
    {
        var shown = (await desk.AskAsync($"key accounts {key} --cluster 1 --count 6"))
            .GetProperty("accounts")
            .EnumerateArray()
            .First(account => account.GetProperty("path").GetString() == path);
        var (signed, nonce) = (new List<object>(), 0UL);
        foreach (var (what, type, transaction) in Transactions())
        {
            var file = desk.Place($"transaction-{nonce}.json", TransactionJson.Write(transaction(nonce)));
            var answer = await desk.DoAsync(
                $"request new sign-ethereum --cluster 1 --key {key} --path \"{path}\" --transaction {file}",
                "sign"
            );
            signed.Add(
                new
                {
                    what,
                    raw = answer.GetProperty("rawTransaction").GetString(),
                    type,
                    code = "0x00",
                }
            );
            nonce++;
        }

        var cases = Path.GetTempFileName();
        await File.WriteAllBytesAsync(
            cases,
            JsonSerializer.SerializeToUtf8Bytes(
                new
                {
                    chainId = Chain,
                    address = shown.GetProperty("address").GetString(),
                    transactions = signed,
                }
            )
        );
        var mined = await NodeScripts.RunAsync("send.mjs", cases);
        File.Delete(cases);
        Assert.True(mined.ExitCode == 0, $"{mined.Output}{mined.Error}");
    }

    private static IEnumerable<(string What, int Type, Func<ulong, EthereumTransaction> Make)> Transactions()
    {
        AccessListEntry[] accesses = [new(Somebody, [default, Hash256.Sha256("a slot"u8)])];
        yield return ("a payment of the first form", 0, nonce => new Eip155Transaction
        {
            ChainId = Chain,
            Nonce = nonce,
            GasPrice = 10 * Gwei,
            GasLimit = 21_000,
            To = Somebody,
            Value = Gwei,
            Data = default,
        });
        yield return ("an access list", 1, nonce => new Eip2930Transaction
        {
            ChainId = Chain,
            Nonce = nonce,
            GasPrice = 10 * Gwei,
            GasLimit = 40_000,
            To = Somebody,
            Value = 7,
            Data = default,
            AccessList = accesses,
        });
        yield return ("a payment", 2, nonce => Payment(nonce, 21_000, Somebody, []));
        yield return ("a call", 2, nonce => Payment(nonce, 60_000, Somebody, [1, 2, 3, 0]));
        yield return ("a creation of the first form", 0, nonce => new Eip155Transaction
        {
            ChainId = Chain,
            Nonce = nonce,
            GasPrice = 10 * Gwei,
            GasLimit = 100_000,
            To = null,
            Value = 0,
            Data = Creation,
        });
        yield return ("a creation", 2, nonce => Payment(nonce, 100_000, null, Creation));

        // Longer than a request has room for: it travels beside it.
        yield return ("the longest creation", 2, nonce =>
            Payment(nonce, 4_000_000, null, [.. Creation, .. new byte[49_152 - Creation.Length]])
        );
        yield return ("blobs", 3, nonce => new Eip4844Transaction
        {
            ChainId = Chain,
            Nonce = nonce,
            GasLimit = 21_000,
            To = Somebody,
            Value = 1,
            MaxFeePerGas = 10 * Gwei,
            MaxPriorityFeePerGas = 1,
            MaxFeePerBlobGas = 10 * Gwei,
            BlobVersionedHashes = [EmptyBlob()],
        });
        yield return ("a delegation", 4, nonce => new Eip7702Transaction
        {
            ChainId = Chain,
            Nonce = nonce,
            GasLimit = 100_000,
            To = Somebody,
            Value = 1,
            MaxFeePerGas = 10 * Gwei,
            MaxPriorityFeePerGas = 1,
            Authorizations = [Delegation()],
        });
    }

    private static Eip1559Transaction Payment(ulong nonce, ulong gas, EthereumAddress? to, byte[] data) =>
        new()
        {
            ChainId = Chain,
            Nonce = nonce,
            GasLimit = gas,
            To = to,
            Value = to is null ? 0 : Gwei,
            Data = data,
            MaxFeePerGas = 10 * Gwei,
            MaxPriorityFeePerGas = 1,
        };

    // What names a blob of zeros: its commitment is the point at infinity (EIP-4844).
    private static Hash256 EmptyBlob() => new([1, .. Hash256.Sha256([0xC0, .. new byte[47]]).AsSpan()[1..]]);

    private static Eip7702Authorization Delegation()
    {
        using var key = PrivateKey.Take([.. new byte[31], 7]).Value;
        var unsigned = new Eip7702Authorization(Chain, Somebody, 0, key.SignDeterministic(new byte[32]));
        return unsigned with { Signature = key.SignDeterministic(unsigned.SigningHash.ToArray()) };
    }
}
