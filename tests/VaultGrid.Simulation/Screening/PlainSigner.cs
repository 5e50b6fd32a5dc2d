using System.Numerics;
using VaultGrid.Chain;
using VaultGrid.Chain.Bitcoin;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;
using VaultGrid.Testing.Chains;

namespace VaultGrid.Simulation;

/// <summary>A program that builds an account's transactions itself, has them signed beside the wallet, and keeps them for later.</summary>
internal sealed class PlainSigner(Scene scene, WalletAccountStatus account)
{
    private readonly List<ReadOnlyMemory<byte>> _kept = [];

    public string Payee => Ledger.StrangerAddress(900);

    private Desk Desk => scene.Business!.Desk;

    private SimulatedChain Chain => Desk.Chains.Single(chain => chain.Id == account.Chain);

    private MemoryChain Ledger => Chain.Ledger;

    private DerivationPath Path => DerivationPath.Parse(account.Path).Value;

    private ExtendedPublicKey? AccountKey => account.ExtendedPublicKey is { } text ? ExtendedPublicKey.Parse(text).Value : null;

    private ChainSettings Settings =>
        new()
        {
            Nodes = [new() { Url = Ledger.Nodes[0].Url }],
            ChainId = Chain.IsBitcoin ? null : 31337,
            Network = Chain.IsBitcoin ? BitcoinNetwork.Regtest : null,
            Addresses = SimulatedChain.Addresses,
        };

    /// <summary>A sanctioned sender pays, and at a drawn moment of its screening somebody asks for the whole balance.</summary>
    public static async Task TakeHeldAsync(Scene scene, Dice dice)
    {
        var desk = scene.Business!.Desk;
        var account = dice.Of(desk.PayingAccounts);
        var signer = new PlainSigner(scene, await desk.Grid.Wallet.GetAccountAsync(account.Name, default).OrSetback());
        var deposit = scene.Business.Listed.Pay(account.Address, account.Chain.Coin, 3);

        // Deep enough for a node that lags: without this deposit, the account would rightly be emptied.
        account.Chain.Ledger.Mine(SimulatedChain.Finality + 4);
        await scene.World.SleepAsync(dice.Of(0.01, 2, 10));
        Setbacks.Unless(account.Chain.PaidTo(account.Address).Any(transfer => transfer.Hash == deposit), "the deposit is in no block");
        Setbacks.Unless(!account.Chain.Ledger.Nodes[0].IsStalled, "the blockchain node lacks the deposit");
        var all = await signer.AllAsync();
        await (dice.OneIn(2) ? signer.CallAsync(all) : signer.RequestAsync(all));
        await signer.SendKeptAsync();
    }

    public byte[] Transfer(ulong nonce, int coins, ulong chain = 31337) => Transaction(nonce, Payee, Chain.Coin.Units(coins), [], chain);

    public static byte[] Transaction(ulong nonce, string to, BigInteger units, byte[] data, ulong chain = 31337) =>
        new Eip1559Transaction
        {
            ChainId = chain,
            Nonce = nonce,
            GasLimit = 60_000,
            To = EthereumAddress.Parse(to).Value,
            Value = UInt256.TryParse($"{units}", out var value) ? value : throw new SetbackException("the account is empty"),
            Data = data,
            MaxFeePerGas = 50_000_000_000,
            MaxPriorityFeePerGas = 2_000_000_000,
        }.EncodeUnsigned();

    /// <summary>A transaction that leaves less than one coin of what the chain shows.</summary>
    public async Task<byte[]> AllAsync()
    {
        using var nodes = new MemoryNodeHandler(Ledger);
        if (AccountKey is { } key)
        {
            using var bitcoin = new BitcoinChain(Settings, scene.World.Clock, nodes);
            var from = BitcoinAccount.Of(Path, key).Value.On(BitcoinNetwork.Regtest);
            var rate = await bitcoin.FeeRateAsync().OrSetback();
            return (await bitcoin.PrepareSweepAsync(from, BitcoinAddress.Parse(Payee).Value.Script, rate).OrSetback()).Psbt.ToBytes();
        }

        using var evm = new EvmChain(Settings, scene.World.Clock, nodes);
        var nonce = await evm.NonceAsync(EthereumAddress.Parse(account.Address).Value).OrSetback();
        return Transaction(nonce, Payee, Ledger.BalanceOf(account.Address) - (Chain.Coin.Units(1) / 2), []);
    }

    /// <summary>As <c>key sign</c> and the agent ask.</summary>
    public async Task<Refusal?> CallAsync(byte[] transaction)
    {
        var asked = new SubjectParameters(SubjectOf(transaction), Path);
        var call = OwnCall.ToSign(Desk.Backend, scene.Key.Key, account.Clusters, asked, transaction, scene.World.Clock.GetUtcNow());
        return Keep(await Desk.Grid.ExecuteApprovedAsync(call, [], default));
    }

    public Task<Refusal?> RequestAsync(byte[] transaction, string purpose = "a payment", int approvals = 2) =>
        RequestAsync(SubjectOf(transaction), transaction, purpose, approvals);

    public async Task<Refusal?> RequestAsync(SigningSubject subject, byte[] document, string purpose = "a signature", int approvals = 2)
    {
        var request = await scene.Key.WriteSigningAsync(scene.Estate.Home, subject) with { Path = Path, Purpose = purpose };
        var isWarned = RequestBrief.Of(request, document, new(), []).Warnings.Contains(ScreeningWaiver.Warning);
        if (isWarned != ScreeningWaiver.IsIn(request))
            scene.World.Break(Promise.HeldFundsStay, $"approvers are misled about what '{purpose}' waives");
        var approved = scene.Estate.Admins.Approve(request, document);
        if (await ExecuteAsync() is var first and not { Code: RefusalCode.ScreeningWaits })
            return first;
        await scene.World.SleepAsync(6);
        return await ExecuteAsync();

        async Task<Refusal?> ExecuteAsync() =>
            Keep(await Desk.Grid.ExecuteApprovedAsync(new(approved.Request, document), [.. approved.Approvals.Take(approvals)], default));
    }

    public async Task SendKeptAsync()
    {
        using var nodes = new MemoryNodeHandler(Ledger);
        using var bitcoin = Chain.IsBitcoin ? new BitcoinChain(Settings, scene.World.Clock, nodes) : null;
        using var evm = bitcoin is null ? new EvmChain(Settings, scene.World.Clock, nodes) : null;
        foreach (var signed in _kept)
        {
            await (
                bitcoin?.SendAsync(BitcoinTransaction.Parse(signed.Span).Value)
                ?? evm!.SendAsync(EthereumTransaction.DecodeSigned(signed.Span).Value)
            );
        }
    }

    private SigningSubject.Document SubjectOf(byte[] transaction) =>
        new(
            AccountKey is null ? SigningAlgorithm.EthereumTransaction : SigningAlgorithm.BitcoinTransaction,
            Hash256.Sha256(transaction),
            AccountKey
        );

    private Refusal? Keep(Outcome<RequestStatus> answer)
    {
        if (answer.Is(out var done, out var refusal) && done.SignedTransaction is { } signed)
            _kept.Add(signed);
        scene.World.Trace.Tell($"a signature at {account.Path}: {refusal?.Detail ?? "given"}");
        return refusal;
    }
}
