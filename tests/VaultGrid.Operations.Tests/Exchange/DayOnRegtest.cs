using System.Text.Json.Nodes;
using VaultGrid.Chain;
using VaultGrid.Crypto.Bitcoin;

namespace VaultGrid.Operations.Tests.Exchange;

/// <summary>
/// Deposits on litecoind, paid from one coin that anybody can spend. Reorganisations take turns: one spends the deposits' coin another way,
/// the next mines them again in a later block.
/// </summary>
internal sealed class DayOnRegtest(RegtestNode node, Random random) : IDayChain
{
    private const int Addresses = 20;

    // The node estimates its fee rate from these transactions after some hours, and that must stay below the chain's MaxFeeRate.
    private const ulong Fee = 10_000;

    private static readonly LockingScript Anybody = LockingScript.P2wsh([0x51]);

    // OP_DROP OP_TRUE: unlike the other script it takes an argument, so its spends show its address.
    private static readonly byte[] ListedScript = [0x75, 0x51];

    private readonly List<(TransactionOutput Output, Credit Credit)> _nextListed = [];
    private readonly List<(TransactionOutput Output, Credit? Credit)> _next = [];
    private readonly List<(long Height, BitcoinTransaction Transaction, List<Credit> Credits)> _mined = [];
    private int _reorganisations;

    public string Name => "bitcoin";

    public ChainSettings Settings { get; } =
        new()
        {
            Network = BitcoinNetwork.Regtest,
            Nodes = [new() { Url = node.Url, CredentialsFile = node.CookieFile }],
            Addresses = Addresses,
            FallbackFeeRate = 20,
            Timeout = TimeSpan.FromSeconds(90),
        };

    public IReadOnlyList<string> Withdrawn => ["BTC"];

    public int Kinds => 2;

    public string ListedSender => BitcoinAddress.Of(LockingScript.P2wsh(ListedScript), BitcoinNetwork.Regtest)!.ToString();

    public static async Task<DayOnRegtest> StartAsync(Random random)
    {
        var node = new RegtestNode();
        await node.InitializeAsync();
        var day = new DayOnRegtest(node, random);
        if (!node.IsInstalled)
            await day.DisposeAsync();
        node.Need();
        var block = (await node.MineAsync(101, Anybody.Bytes))[0].GetString();
        var reward = (await node.CallAsync("", "getblock", block, 2)).GetProperty("tx")[0].GetProperty("hex").GetString()!;
        day._mined.Add((1, BitcoinTransaction.Parse(Convert.FromHexString(reward)).Value, []));
        return day;
    }

    // Many coins, since each payment has its coins to itself until it is in a block.
    public Task FundAsync(string address)
    {
        _next.AddRange(Enumerable.Repeat((new TransactionOutput(20_000_000, ScriptOf(address).Bytes), default(Credit)), 30));
        return Task.CompletedTask;
    }

    // The second kind pays the same address the same amount twice in one transaction.
    public Task DepositAsync(string customer, string address, int kind)
    {
        var satoshi = (ulong)random.Next(1_000_000, 3_000_000);
        var deposit = (
            new TransactionOutput(satoshi, ScriptOf(address).Bytes),
            (Credit?)new Credit(customer, "BTC", satoshi / 100_000_000m)
        );
        _next.AddRange(Enumerable.Repeat(deposit, kind + 1));
        return Task.CompletedTask;
    }

    public Task DepositListedAsync(string customer, string address)
    {
        _nextListed.Add((new TransactionOutput(2_000_000, ScriptOf(address).Bytes), new Credit(customer, "BTC", 0.02m)));
        return Task.CompletedTask;
    }

    public async Task<long> MineAsync()
    {
        foreach (var (output, credit) in _nextListed)
        {
            var funding = Spend([new TransactionOutput(output.Amount + Fee, ScriptOf(ListedSender).Bytes)]);
            var input = new TransactionInput(new Outpoint(funding.Id, 1), TransactionInput.Final)
            {
                Witness = [new byte[] { 1 }, ListedScript],
            };
            await SendAsync(funding, [credit]);
            await node.CallAsync(
                "",
                "sendrawtransaction",
                Convert.ToHexString(new BitcoinTransaction { Inputs = [input], Outputs = [output] }.ToBytes()),
                0
            );
        }

        _nextListed.Clear();
        if (_next.Count > 0)
            await SendAsync(Spend(_next.Select(next => next.Output)), [.. _next.Select(next => next.Credit).OfType<Credit>()]);
        _next.Clear();

        // Another payee each time, or a block that replaces one could be that very block.
        await node.MineAsync(1, ScriptOf(NewPayee()).Bytes);
        return await HeightAsync();
    }

    public async Task ReorganiseAsync()
    {
        var first = await HeightAsync() - 1;
        await node.CallAsync("", "invalidateblock", (await node.CallAsync("", "getblockhash", first)).GetString());
        JsonArray rival = [];
        if (_reorganisations++ % 2 == 0)
        {
            _mined.RemoveAll(mined => mined.Height >= first);
            _mined.Add((first, Spend([]), []));
            rival.Add(Convert.ToHexString(_mined[^1].Transaction.ToBytes()));
        }

        await node.CallAsync("", "generateblock", $"raw({Convert.ToHexString(ScriptOf(NewPayee()).Bytes.Span)})", rival);
        await MineAsync();
    }

    public Task<List<Credit>> CreditsAsync() => Task.FromResult(_mined.SelectMany(mined => mined.Credits).ToList());

    public string NewPayee() =>
        BitcoinAddress.Of(LockingScript.P2wsh(BitConverter.GetBytes(random.NextInt64())), BitcoinNetwork.Regtest)!.ToString();

    public async Task<decimal> HeldAsync(IEnumerable<string> addresses, string asset)
    {
        JsonArray scripts = [.. addresses.Select(address => (JsonNode)$"raw({Convert.ToHexString(ScriptOf(address).Bytes.Span)})")];
        for (var tries = 0; ; tries++)
        {
            try
            {
                return (await node.CallAsync("", "scantxoutset", "start", scripts.DeepClone())).GetProperty("total_amount").GetDecimal();
            }
            catch (InvalidOperationException busy) when (tries < 100 && busy.Message.Contains("in progress", StringComparison.Ordinal))
            {
                await Task.Delay(100);
            }
        }
    }

    public IEnumerable<string> OwnAddresses(WalletAccountStatus account) =>
        from branch in new uint[] { 0, 1 }
        from index in Enumerable.Range(0, Addresses)
        let key = ExtendedPublicKey.Parse(account.ExtendedPublicKey!).Value.Derive([branch, (uint)index]).Value.PublicKey
        select BitcoinAddress.Of(LockingScript.P2wpkh(key), BitcoinNetwork.Regtest)!.ToString();

    public ValueTask DisposeAsync() => node.DisposeAsync();

    private static LockingScript ScriptOf(string address) => BitcoinAddress.Parse(address).Value.Script;

    private async Task<long> HeightAsync() => (await node.CallAsync("", "getblockcount")).GetInt64();

    private async Task SendAsync(BitcoinTransaction transaction, List<Credit> credits)
    {
        await node.CallAsync("", "sendrawtransaction", Convert.ToHexString(transaction.ToBytes()), 0);
        _mined.Add((await HeightAsync() + 1, transaction, credits));
    }

    private BitcoinTransaction Spend(IEnumerable<TransactionOutput> outputs)
    {
        var previous = _mined[^1].Transaction;
        var rest = previous.Outputs[0].Amount - (ulong)outputs.Sum(output => (long)output.Amount) - Fee;
        var input = new TransactionInput(new Outpoint(previous.Id, 0), TransactionInput.Final) { Witness = [new byte[] { 0x51 }] };
        return new BitcoinTransaction { Inputs = [input], Outputs = [new(rest, Anybody.Bytes), .. outputs] };
    }
}
