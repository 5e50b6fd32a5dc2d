using VaultGrid.Crypto.Bitcoin;
using static VaultGrid.Client.PaymentStates;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Accounts of a cluster's key that have moved into shares.</summary>
/// <remarks>
/// A deposit address starts the watcher. On the shared site it would trace blocks of 1,024 payments, which takes anvil minutes.
/// </remarks>
[OnLoop]
public sealed class MovedAccountTests(WalletSite site) : IClassFixture<WalletSite>, IAsyncDisposable
{
    private const string Ether = "m/44'/60'/0'";

    private static CancellationToken Cancellation => VaultSite.Cancellation;

    public ValueTask DisposeAsync() => site.RenewIfFailedAsync();

    [Fact]
    public async Task Old_and_new_account_take_each_nonce_of_their_address_once()
    {
        var move = await PrepareAsync("nonces", Ether);
        var old = await site.OpenAsync(opening => opening with { KeyId = move.Old, Path = null });
        var first = await old.SendAsync("before");
        var moved = await OpenMovedAsync(move, "local");
        Assert.Equal((old.Status.Address, "m/0/0"), (moved.Status.Address, moved.Status.Path));

        var second = await moved.SendAsync("after");
        Assert.Equal((0, 1), (first.Nonce, second.Nonce));
        await moved.ApproveAsync(second);
        await moved.UntilItSaysAsync("after", "another account of this address");
        await old.ApproveAsync(first);
        await moved.UntilAsync("after", Final);
        await old.UntilAsync("before", Final);
        Assert.Equal(("1", "1"), (await old.ReceivedAsync(), await moved.ReceivedAsync()));
    }

    [Fact]
    public async Task Account_that_is_opened_again_with_the_moved_key_keeps_its_ids_and_addresses()
    {
        var move = await PrepareAsync("kept", Ether);
        var account = await site.OpenAsync(opening => opening with { KeyId = move.Old, Path = null });
        var paid = await account.PayAsync(account.Order("before"), Final);
        var given = (await site.Wallet.GetAddressAsync(account.Name, "alice", null, Cancellation)).Value;
        await account.SendAsync("open");
        await site.Site.DoAsync(move.Request, move.Policy.ToUtf8());
        var again = new AccountOpening
        {
            Name = account.Name,
            Chain = "local",
            Cluster = VaultSite.Cluster,
            KeyId = move.Policy.KeyId,
        };

        Assert.Equal(RefusalCode.WalletConflict, (await site.Wallet.OpenAccountAsync(again, Cancellation)).Code());
        await account.CancelAsync("open");
        Assert.Equal(RefusalCode.WalletConflict, (await site.Wallet.OpenAccountAsync(again with { Path = "m/0/1" }, Cancellation)).Code());
        Assert.Equal("m/0/0", (await site.Wallet.OpenAccountAsync(again, Cancellation)).Value.Path);

        Assert.Equal(paid.Hash, (await account.SendAsync("before")).Hash);
        await account.PayAsync(account.Order("after"), Final);
        var kept = (await site.Wallet.GetAddressAsync(account.Name, "alice", null, Cancellation)).Value;
        Assert.Equal((given.Address, given.Path.Replace(Ether, "m", StringComparison.Ordinal)), (kept.Address, kept.Path));
        var stored = await site.Site.Service<Grains.Wallets.IWalletStore>().FindAccountAsync(account.Name, Cancellation);
        Assert.Equal(4, Assert.Single(stored!.Ledger!.Rosters).Seats.Length);
    }

    [Theory, InlineData(84), InlineData(49)]
    public async Task Old_and_new_account_take_each_coin_once(int purpose)
    {
        site.Bitcoin.Need();
        var path = $"m/{purpose}'/1'/0'";
        var move = await PrepareAsync($"coins-{purpose}", path);
        var old = await site.OpenAsync(opening => opening with { Chain = "regtest", KeyId = move.Old, Path = path });
        await FundAsync(old, coins: 2);
        var first = await old.SendAsync("before", "0.25");
        var moved = await OpenMovedAsync(move, "regtest");
        Assert.Equal((old.Status.Address, "m"), (moved.Status.Address, moved.Status.Path));
        Assert.True(moved.Status.HasAddressOf(DerivationPath.Master, RootOf(move)));

        await VaultSite.UntilAsync("the node has searched the chain", async () =>
            (await site.Wallet.GetBalancesAsync(moved.Name, Cancellation)) is { Refusal: null, Value.Items: [{ Amount: "2" }] }
        );
        Assert.Equal(RefusalCode.ChainFunds, (await moved.TryAsync(moved.Order("both", "1.5"))).Code());
        var second = await moved.PayAsync(moved.Order("after", "0.5"), Sent);
        Assert.Contains(second.Effects, effect => effect.Contains("to tb1", StringComparison.Ordinal));
        await moved.SpeedUpAsync("after");
        var faster = await moved.UntilAsync("after", payment => payment is { Unsigned: null, State: Sent });
        await old.ApproveAsync(first);
        Assert.Equal(faster.Transactions[1].Hash, (await moved.UntilAsync("after", Final)).Hash);
        await old.UntilAsync("before", Final);

        // The change of both came back to addresses that the moved account spends.
        await moved.PayAsync(moved.Order("change", "1.2"), Final);
    }

    [Fact]
    public async Task Account_of_the_main_network_does_not_pass_as_one_of_a_test_network()
    {
        site.Bitcoin.Need();
        var move = await PrepareAsync("real", "m/84'/0'/0'");
        var key = (await site.Site.DoAsync(move.Request, move.Policy.ToUtf8())).Key!.Value;
        var opening = new AccountOpening
        {
            Name = "real",
            Chain = "regtest",
            Cluster = VaultSite.Cluster,
            KeyId = move.Policy.KeyId,
        };
        var opened = await site.Wallet.OpenAccountAsync(opening, Cancellation);
        Assert.Contains("m/84'/0'/0' is an account on mainnet", opened.Refusal!.Detail, StringComparison.Ordinal);

        // A watching wallet that was given the wrong path.
        var watching = await site.OpenAsync(own =>
            own with
            {
                Chain = "regtest",
                KeyId = null,
                OwnKey = move.Request.Account.ToString(),
                Path = "m/84'/1'/0'",
            }
        );
        await FundAsync(watching, coins: 1);
        var psbt = (await watching.SendAsync("test-coins", "0.5")).Unsigned!.Value.ToArray();
        var subject = new SigningSubject.Document(SigningAlgorithm.BitcoinTransaction, Hash256.Sha256(psbt), RootOf(move));
        var request = site.Site.Admins.Sign(key, move.Policy, subject, "m") with { Clusters = ClusterSet.Of(1, 2) };

        var refused = (await site.Site.ExecuteAsync(request, psbt)).Refusal;
        Assert.Contains("'real' was not imported from one", refused?.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Move_takes_the_right_on_the_old_key_and_on_the_new_one_in_each_cluster()
    {
        var move = await PrepareAsync("guarded", Ether);
        (string Caller, string Keys)[] callers =
        [
            ("client/old", "1/guarded-old"),
            ("client/new", "1/guarded 2/guarded"),
            ("client/half", "1/guarded-old 2/guarded"),
            ("client/both", "1/guarded-old 1/guarded 2/guarded"),
        ];
        await site.Site.ChangeRightsAsync([
            .. callers.SelectMany(each => each.Keys.Split(' ').Select(key => $"grant requester to {each.Caller} on key {key}")),
        ]);

        Assert.Contains("every cluster of this request", await RefusalAsync("client/old"), StringComparison.Ordinal);
        Assert.Contains("this request's key", await RefusalAsync("client/new"), StringComparison.Ordinal);
        Assert.Contains("every cluster of this request", await RefusalAsync("client/half"), StringComparison.Ordinal);
        await VaultSite.UntilAsync("the move is done", async () => await RefusalAsync("client/both") is null);

        async Task<string?> RefusalAsync(string caller) =>
            (await site.Site.ExecuteAsAsync(caller, move.Request, move.Policy.ToUtf8())).Refusal?.Detail;
    }

    private static ExtendedPublicKey RootOf(Move move) =>
        ExtendedPublicKey.Root(move.Request.Account.PublicKey, move.Request.Account.ChainCode);

    // A cluster's key, and the request that moves one of its accounts to all four nodes.
    private async Task<Move> PrepareAsync(string name, string account)
    {
        var (grid, path) = (site.Site.Grid, DerivationPath.Parse(account).Value);
        var old = PolicyOf($"{name}-old", $"{account}/*/*");
        var oldKey = await site.MakeKeyAsync(old);
        var dealer = (await grid.GetKeyAsync(VaultSite.Cluster, old.KeyId, Cancellation)).Value.Holders[0];
        var extended = (await grid.GetAccountAsync(VaultSite.Cluster, old.KeyId, path, Cancellation)).Value.ExtendedPublicKey;
        var (policy, generated) = (PolicyOf(name, "m/*/*"), site.Site.GenerateShared(name, KeyKind.Ecdsa).Request);
        var request = new ImportKeyRequest
        {
            KeyId = policy.KeyId,
            Holders = generated.Holders,
            Devices = await site.Site.DevicesAsync(generated.Holders.Nodes),
            FirstPolicy = policy.Hash(),
            Account = ExtendedPublicKey.Parse(extended).Value,
            Path = path,
            Source = new ImportSource.InGrid(oldKey, old.Hash(), [dealer], await site.Site.DevicesAsync([dealer])),
            Id = generated.Id,
            Cluster = VaultSite.Cluster,
            Clusters = ClusterSet.Of(1, 2),
            Policy = generated.Policy,
            Revocations = generated.Revocations,
            Expires = generated.Expires,
            Purpose = "into shares",
        };
        return new Move(old.KeyId, request, policy);
    }

    private KeyPolicy PolicyOf(string name, string paths) =>
        TestGrid.Policy(KeyId.Parse(name), 2, site.Site.Admins.Admins, null, paths) with
        {
            Algorithms = [SigningAlgorithm.EthereumTransaction, SigningAlgorithm.BitcoinTransaction],
        };

    private async Task<TestAccount> OpenMovedAsync(Move move, string chain)
    {
        await site.Site.DoAsync(move.Request, move.Policy.ToUtf8());
        return await site.OpenAsync(opening => opening with { Chain = chain, KeyId = move.Policy.KeyId, Path = null });
    }

    private async Task FundAsync(TestAccount account, int coins) =>
        await site.Bitcoin.FundAsync(
            BitcoinAddress.Parse(account.Status.Address).Value.Script,
            [.. Enumerable.Repeat(BitcoinAmount.SatoshiPerBitcoin, coins)]
        );

    private sealed record Move(KeyId Old, ImportKeyRequest Request, KeyPolicy Policy);
}
