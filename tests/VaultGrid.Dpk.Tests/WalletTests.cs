using System.Collections.Concurrent;
using System.Reflection;
using VaultGrid.Client;
using VaultGrid.Model;

namespace VaultGrid.Dpk.Tests;

/// <summary>The key manager sends through the wallet of a real grid, under the owner's rules.</summary>
public sealed class WalletTests(WalletTests.Grid grid) : IClassFixture<WalletTests.Grid>
{
    private LocalRegistry Registry => grid.Registry;

    private LocalChain Chain => grid.Local.Chain!;

    private RegistryContract Contract => new(Registry.Network.Contract);

    [Fact]
    public async Task Revocation_keeps_its_nonce_while_the_manager_runs()
    {
        var wallet = await ManageAsync(grid.Local.Client);
        var (lost, next) = (await Registry.RegisterAsync(Registry.Install()), Registry.Install());
        var revocation = (await wallet.OrderAsync(Contract.RevokeClient(lost.Id), "stolen")).Value;
        Assert.Equal(revocation.RequestId, (await wallet.OrderAsync(Contract.RevokeClient(lost.Id), "again")).Value.RequestId);
        var token = await Registry.TokenAsync(next);
        Assert.Contains($"{revocation.Id} of", Refused(RefusalCode.ChainUnavailable, await next.Entry.RegisterAsync(token)));

        var filed = (await grid.Local.Client.GetRequestAsync(revocation.RequestId!.Value, InTime)).Value;
        var request = RequestDocument.Parse(filed.Request!.Value.Span).Value;
        foreach (var approval in grid.Local.Ceremony.Admins.Take(2).Select(admin => admin.Approve(request)))
            _ = (
                await grid.Local.Client.ApproveAsync(revocation.RequestId.Value, new(approval.Certificate, approval.Signature), InTime)
            ).Value;
        Assert.NotNull((await wallet.Wallet.WaitAsync(revocation, PaymentStates.Included, null, InTime)).Value.Block);

        Refused(RefusalCode.DpkRevoked, (await next.Registry.RefreshAsync(lost.Id)).Then(entry => entry.ListedKey()));
        Assert.Equal(next.PublicKey, (await next.Entry.RegisterAsync(token)).Value.Key);
    }

    [Fact]
    public async Task Raised_fee_is_signed_but_no_replacement_with_other_data()
    {
        // The silo first offers the raised transaction with another token, which the rules permit too.
        var (lies, id, gasLimit) = (0, DeviceId.NewUuid(), "0x1c9c380");
        var call = Contract.FundClient(id.Hash, id, grid.Owner.Address, 0, 0);
        var client = Rewriting.Of(grid.Local.Client, answer => answer is IWallet honest
                ? Rewriting.Of(honest, found => found is Task<Outcome<PaymentStatus>> payment ? LieAsync(payment) : found)
            : answer is Task<Outcome<RequestStatus>> executed ? NoteAsync(executed)
            : answer);
        var wallet = await ManageAsync(client);
        using var sender = new WalletSender(Chain.Client, wallet);
        var order = (await wallet.OrderOfAsync(call, "", InTime)).Value;
        grid.Signed.Clear();
        await Chain.AutomineAsync(false);
        try
        {
            var sending = sender.SendAsync(call, InTime);
            await UntilAsync(order.Id, wallet, payment => payment.State == PaymentStates.Sent, mines: false);

            // Blocks pass that have no room, at a base fee that leaves nothing of the offer for a tip.
            await Chain.CallAsync("evm_setBlockGasLimit", "0x1000");
            await UntilAsync(order.Id, wallet, payment => payment.Transactions is [_, { Hash: not null }, ..], mines: true);
            await Chain.CallAsync("evm_setBlockGasLimit", gasLimit);
            await Chain.CallAsync("anvil_setNextBlockBaseFeePerGas", "0x1");
            await Chain.MineAsync();
            Assert.Null((await sending).Refusal);
        }
        finally
        {
            await Chain.CallAsync("evm_setBlockGasLimit", gasLimit);
            await Chain.AutomineAsync(true);
        }

        Assert.True(lies > 1);
        Assert.All(grid.Signed, signed => Assert.Equal(call.Data.ToArray(), signed.Data.ToArray()));

        async Task<Outcome<PaymentStatus>> LieAsync(Task<Outcome<PaymentStatus>> asking)
        {
            // A payment is "signed" again when it is resent and the node refuses it, as it does while blocks have no room.
            if (
                !(await asking).Is(out var payment, out _)
                || payment is not { State: PaymentStates.Signed or PaymentStates.Sent, Unsigned: { } raised }
                || lies++ > 0
            )
                return await asking;
            var forged = raised.ToArray();
            forged[forged.AsSpan().IndexOf(id.Hash.AsSpan())] ^= 1;
            return payment with { Unsigned = forged };
        }

        async Task<Outcome<RequestStatus>> NoteAsync(Task<Outcome<RequestStatus>> executing)
        {
            if ((await executing).Is(out var status, out _) && status.Signature?.RawTransaction is { } raw)
                grid.Signed.Enqueue(EthereumTransaction.DecodeSigned(raw.Span).Value.Transaction);

            // It refuses the first call as an older grid would, so that no call covers the replacement, and the manager is asked.
            return lies == 0 && grid.Signed.Count == 1 ? new Refusal(RefusalCode.CallMalformed, "unknown version") : await executing;
        }
    }

    [Fact]
    public async Task New_manager_takes_the_nonce_of_a_call_that_a_crashed_one_left_unsigned()
    {
        var wallet = (await OpenAsync(grid.Local.Client, Registry.Network)).Value;
        var order = (await wallet.OrderOfAsync(Contract.StoreManagerKey(Registry.Install().PublicKey.Agreement), "crash", InTime)).Value;
        var left = (await wallet.Wallet.SendAsync(wallet.Account, order with { CallerSigns = true }, InTime)).Value;

        await ManageAsync(grid.Local.Client);
        Assert.Equal((ulong)left.Nonce!.Value + 1, (await Chain.Client.NonceAsync(grid.Owner.Address)).Value);
    }

    [Fact]
    public async Task Wallet_cannot_pass_off_another_transaction_as_the_managers_new_key()
    {
        var honest = await ManageAsync(grid.Local.Client);
        var payments = (await honest.Wallet.ListPaymentsAsync(honest.Account, new PaymentQuery(), InTime)).Value;
        var mined = payments.Items.First(payment => payment.Block is not null);
        var client = Rewriting.Of(grid.Local.Client, answer =>
            answer is IWallet wallet
                ? Rewriting.Of(wallet, found => found is Task<Outcome<PaymentStatus>> payment ? LieAsync(payment) : found)
                : answer
        );
        var options = Registry.NewMachine() with { Wallet = (await OpenAsync(client, Registry.Network)).Value };

        var started = await KeyManager.StartAsync(Registry.Network, grid.Owner, options, InTime);

        Assert.Contains("doesn't show this manager's key", Refused(RefusalCode.ChainUnavailable, started));

        async Task<Outcome<PaymentStatus>> LieAsync(Task<Outcome<PaymentStatus>> asking)
        {
            if (!(await asking).Is(out var payment, out _) || payment.State != PaymentStates.Unsigned)
                return await asking;
            _ = (await honest.Wallet.CancelAsync(honest.Account, payment.Id, new ReplacementOrder { FreeId = true }, InTime)).Value;
            return mined;
        }
    }

    [Fact]
    public async Task Chain_that_the_silos_lack_is_named() =>
        Refused(RefusalCode.ChainUnknown, await OpenAsync(grid.Local.Client, Registry.Network with { ChainId = 5 }));

    private Task<Outcome<OwnerWallet>> OpenAsync(IVaultGrid client, DpkNetwork network) =>
        OwnerWallet.OpenAsync(client, grid.Local.Identity, grid.Local.Clusters.First(), Grid.Key, grid.Owner, network, InTime);

    private async Task<OwnerWallet> ManageAsync(IVaultGrid client)
    {
        var wallet = (await OpenAsync(client, Registry.Network)).Value;
        await Registry.ManageAsync(grid.Owner, Registry.NewMachine() with { Wallet = wallet }, InTime);
        return wallet;
    }

    private async Task UntilAsync(string id, OwnerWallet wallet, Func<PaymentStatus, bool> isThere, bool mines)
    {
        await Wait.UntilAsync($"the next state of payment {id}", LookAsync, pause: TimeSpan.FromMilliseconds(100));

        async Task<bool> LookAsync()
        {
            if ((await grid.Local.Client.Wallet.GetPaymentAsync(wallet.Account, id, InTime)).Is(out var payment, out _) && isThere(payment))
                return true;
            if (mines)
            {
                await Chain.CallAsync("anvil_setNextBlockBaseFeePerGas", $"0x{OfferOf(grid.Signed.First()):x}");
                await Chain.MineAsync();
            }

            return false;
        }

        static ulong OfferOf(EthereumTransaction first) =>
            first.GasPriceLimit.TryToUInt64(out var wei) ? wei : throw new OverflowException();
    }

    public sealed class Grid : IAsyncLifetime
    {
        public static readonly KeyId Key = KeyId.Parse("dpk");

        public LocalVaultGrid Local { get; private set; } = null!;

        public LocalRegistry Registry { get; private set; } = null!;

        public VaultAccount Owner { get; private set; } = null!;

        /// <summary>The transactions that enclaves were seen to sign.</summary>
        public ConcurrentQueue<EthereumTransaction> Signed { get; } = new();

        public async ValueTask InitializeAsync()
        {
            var options = new LocalGridOptions
            {
                Nodes = 1,
                Chain = new(),
                StepTimeout = TimeSpan.FromMinutes(3),
            };
            Local = await LocalVaultGrid.BringUpAsync(options, null, TimeProvider.System, TestContext.Current.CancellationToken);
            Registry = new LocalRegistry(Local.Chain!, Local.Ceremony.Directory);
            Owner = await Registry.CreateOwnerAsync(Local, Key, InTime);
            await Registry.DeployAsync(Owner.Address, InTime);
        }

        public async ValueTask DisposeAsync()
        {
            if (Registry is not null)
                await Registry.DisposeAsync();
            if (Local is not null)
                await Local.DisposeAsync();
        }
    }

    /// <summary>Passes each call on, and rewrites its answer.</summary>
    public class Rewriting : DispatchProxy
    {
        private Func<MethodInfo, object?[]?, object?> _call = null!;

        public static T Of<T>(T target, Func<object?, object?> rewrite)
            where T : class
        {
            var proxy = Create<T, Rewriting>();
            ((Rewriting)(object)proxy)._call = (method, arguments) => rewrite(method.Invoke(target, arguments));
            return proxy;
        }

        protected override object? Invoke(MethodInfo? targetMethod, object?[]? args) => _call(targetMethod!, args);
    }
}
