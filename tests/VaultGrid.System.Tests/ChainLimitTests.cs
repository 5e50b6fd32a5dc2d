using System.Globalization;
using System.Text.Json;
using VaultGrid.Crypto;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.System.Tests;

/// <summary>
/// Warnings that the chain will refuse a transaction, at a node that has the chain's limits: it takes the last one without a warning and
/// refuses the first one with it.
/// </summary>
public sealed class ChainLimitTests
{
    private const string Refuses = "the gas limit is below ";

    private static readonly EthereumAddress Somebody = EthereumAddress.Parse("0x70997970C51812dc3A010C7d01b50e0d17dc79C8").Value;

    private readonly List<object> _cases = [];
    private byte _keys;

    [Fact]
    public async Task A_node_refuses_what_the_warnings_say_and_nothing_else()
    {
        AddEdge("a payment", gas => Payment(gas, []));
        AddEdge("a call", gas => Payment(gas, [0, 0, 1, 2, 3, 0, 4]));
        AddEdge("a long call", gas => Payment(gas, [.. Enumerable.Range(0, 5000).Select(place => (byte)(place % 3))]));
        AddEdge("an access list", gas => Payment(gas, [1], [new AccessListEntry(Somebody, [default, default])]));
        AddEdge("a creation", gas => Creation(gas, 1000));
        AddEdge("a delegation", Delegation);
        Add("the most gas", Payment(16_777_216, []), isAccepted: true);
        Add("more gas", Payment(16_777_217, []), isAccepted: false);
        Add("the longest creation", Creation(4_000_000, 49_152), isAccepted: true);
        Add("a longer creation", Creation(4_000_000, 49_153), isAccepted: false);

        var file = Path.GetTempFileName();
        await File.WriteAllBytesAsync(file, JsonSerializer.SerializeToUtf8Bytes(_cases), TestContext.Current.CancellationToken);
        var result = await NodeScripts.RunAsync("limits.mjs", file);
        File.Delete(file);
        Assert.True(result.ExitCode == 0, $"{result.Output}{result.Error}");
    }

    // The least gas stands in the warning.
    private void AddEdge(string what, Func<ulong, EthereumTransaction> make)
    {
        var warning = TransactionWarnings.Of(make(1)).First(text => text.StartsWith(Refuses, StringComparison.Ordinal));
        var least = ulong.Parse(warning[Refuses.Length..warning.IndexOf(',', StringComparison.Ordinal)], CultureInfo.InvariantCulture);
        Add($"{what} with {least} gas", make(least), isAccepted: true);
        Add($"{what} with {least - 1} gas", make(least - 1), isAccepted: false);
    }

    private void Add(string what, EthereumTransaction transaction, bool isAccepted)
    {
        Assert.Equal(
            !isAccepted,
            TransactionWarnings.Of(transaction).Any(text => text.Contains("refuse the transaction", StringComparison.Ordinal))
        );
        using var key = Key();
        _cases.Add(
            new
            {
                what,
                raw = Hex.Encode(transaction.EncodeSigned(key.SignDeterministic(transaction.SigningHash.ToArray()))),
                accepted = isAccepted,
            }
        );
    }

    private PrivateKey Key() => PrivateKey.Take([.. new byte[31], ++_keys]).Value;

    private static Eip1559Transaction Payment(ulong gas, byte[] data, IReadOnlyList<AccessListEntry>? accesses = null) =>
        new()
        {
            ChainId = 1,
            Nonce = 0,
            GasLimit = gas,
            To = Somebody,
            Value = 1,
            Data = data,
            AccessList = accesses ?? [],
            MaxFeePerGas = 10_000_000_000,
            MaxPriorityFeePerGas = 1,
        };

    private static Eip1559Transaction Creation(ulong gas, int length) =>
        new()
        {
            ChainId = 1,
            Nonce = 0,
            GasLimit = gas,
            To = null,
            Value = 0,
            Data = new byte[length],
            MaxFeePerGas = 10_000_000_000,
            MaxPriorityFeePerGas = 1,
        };

    private Eip7702Transaction Delegation(ulong gas)
    {
        using var key = Key();
        var unsigned = new Eip7702Authorization(1, Somebody, 0, key.SignDeterministic(new byte[32]));
        return new Eip7702Transaction
        {
            ChainId = 1,
            Nonce = 0,
            GasLimit = gas,
            To = Somebody,
            Value = 1,
            MaxFeePerGas = 10_000_000_000,
            MaxPriorityFeePerGas = 1,
            Authorizations = [unsigned with { Signature = key.SignDeterministic(unsigned.SigningHash.ToArray()) }],
        };
    }
}
