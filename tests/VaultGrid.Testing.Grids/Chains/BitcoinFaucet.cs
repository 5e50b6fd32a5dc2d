using System.Text.Json.Nodes;
using VaultGrid.Chain;
using VaultGrid.Chain.Bitcoin;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Model.Effects;

namespace VaultGrid.Testing;

/// <summary>A regtest node, and an account with a mature reward that gives tests their coins.</summary>
public sealed class BitcoinFaucet : IAsyncLifetime
{
    public static readonly FeeRate Rate = FeeRate.PerVByte(20);

    /// <summary>An address that no test watches.</summary>
    public static readonly LockingScript Stranger = LockingScript.P2wsh([0x51]);

    private readonly TestWallet _wallet = new(255, coin: 1);
    private bool _isRich;

    public RegtestNode Node { get; init; } = new();

    public ValueTask InitializeAsync() => Node.InitializeAsync();

    /// <summary>Settings for the node itself, or for proxies before it.</summary>
    public ChainSettings Settings(params NodeProxy[] proxies) =>
        new()
        {
            Network = BitcoinNetwork.Regtest,
            Addresses = 4,
            Retries = 0,
            Timeout = TimeSpan.FromSeconds(90),
            PollInterval = TimeSpan.FromMilliseconds(25),
            Nodes =
            [
                .. proxies
                    .Select(proxy => proxy.Url)
                    .DefaultIfEmpty(Node.Url)
                    .Select(url => new NodeSettings { Url = url, CredentialsFile = Node.CookieFile }),
            ],
        };

    public Task MineAsync(int blocks = 1) => Node.MineAsync(blocks, Stranger.Bytes);

    /// <summary>Pays a confirmed coin of each amount to a script.</summary>
    public async Task FundAsync(LockingScript script, params ulong[] amounts)
    {
        Node.Need();
        if (!_isRich)
        {
            await Node.MineAsync(1, _wallet.Script(0, 0).Bytes);
            await MineAsync(100);
            _isRich = true;
        }

        using var client = new BitcoinChain(Settings());
        var prepared = (await client.PrepareAsync(_wallet.Account, [.. amounts.Select(amount => new Payee(script, amount))], Rate)).Value;
        var answer = await client.SendAsync(Sign(_wallet, prepared));
        Assert.True(answer.IsAccepted, answer.Detail);
        await MineAsync();
    }

    /// <summary>
    /// Mines a block for each list of outputs, with a transaction that has them and may be larger than nodes pass on. They are paid from
    /// the reward of a block of its own.
    /// </summary>
    public async Task MineTransactionsAsync(IEnumerable<IEnumerable<TransactionOutput>> transactions)
    {
        Node.Need();
        var block = (await Node.MineAsync(101, Stranger.Bytes))[0].GetString();
        var reward = (await Node.CallAsync("", "getblock", block, 2)).GetProperty("tx")[0].GetProperty("hex").GetString()!;
        var previous = BitcoinTransaction.Parse(Convert.FromHexString(reward)).Value;
        foreach (var outputs in transactions.Select(outputs => outputs.ToList()))
        {
            var rest = previous.Outputs[0].Amount - (ulong)outputs.Sum(output => (long)output.Amount);
            var input = new TransactionInput(new Outpoint(previous.Id, 0), TransactionInput.Final) { Witness = [new byte[] { 0x51 }] };
            previous = new BitcoinTransaction { Inputs = [input], Outputs = [new(rest, Stranger.Bytes), .. outputs] };
            await Node.CallAsync("", "generateblock", "raw(51)", new JsonArray(Convert.ToHexString(previous.ToBytes())));
        }
    }

    public ValueTask DisposeAsync()
    {
        _wallet.Dispose();
        return Node.DisposeAsync();
    }

    /// <summary>An output that only makes its transaction longer.</summary>
    public static TransactionOutput Padding(int bytes) => new(0, (byte[])[0x6A, .. new byte[bytes]]);

    /// <summary>Signs what the enclave's decoder finds to sign.</summary>
    public static BitcoinTransaction Sign(TestWallet wallet, PreparedPsbt prepared) =>
        prepared
            .Psbt.WithSignatures(PsbtReading.Of(prepared.Psbt, wallet.Account).Value.Parts.Select(wallet.Sign))
            .Value.ToTransaction()
            .Value;
}
