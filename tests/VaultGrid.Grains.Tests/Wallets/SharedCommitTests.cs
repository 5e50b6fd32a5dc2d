using Microsoft.Extensions.Logging.Abstractions;
using Orleans.Storage;
using VaultGrid.Grains.Wallets;
using VaultGrid.Silo.Engine.State;
using VaultGrid.Silo.Hosting;
using VaultGrid.Silo.Wallets;
using static VaultGrid.Grains.Tests.Wallets.SamplePayments;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Changes of an account that come while a commit is under way.</summary>
public sealed class SharedCommitTests
{
    private static readonly WalletAccount Account = new()
    {
        Name = Ordered.Account,
        Chain = Ordered.Chain,
        Address = "0xa",
        Path = "m",
    };

    [Fact]
    public Task Orders_that_wait_share_a_commit_and_nobody_sees_them_before_it() =>
        OnTurnsAsync(
            async (tables, ledger, _) =>
            {
                var seen = new List<(int, long)>();
                tables.BeforeWrite = async () =>
                {
                    await Task.Yield();
                    seen.Add((ledger.Open.Count, ledger.Account.Payments));
                };

                var added = await Task.WhenAll(Enumerable.Range(0, 5).Select(at => AddAsync(ledger, $"p{at}")));

                Assert.Equal([0, 1, 2, 3, 4], added.Select(payment => (int)payment.Value.Nonce!));
                Assert.Equal([(0, 0L), (1, 1L)], seen);
            }
        );

    [Fact]
    public Task A_group_is_decided_again_behind_another_activation() =>
        OnTurnsAsync(
            async (tables, ledger, twin) =>
            {
                var writes = 0;
                tables.BeforeWrite = async () =>
                {
                    await Task.Yield();
                    if (++writes == 2)
                        Assert.Null((await AddAsync(twin, "c")).Refusal);
                };

                var added = await Task.WhenAll(AddAsync(ledger, "a"), AddAsync(ledger, "b"), AddAsync(ledger, "c"));

                Assert.Equal([0, 2, 1], added.Select(payment => (int)payment.Value.Nonce!));
            }
        );

    [Fact]
    public Task An_id_that_was_found_free_is_still_taken_only_once() =>
        OnTurnsAsync(
            async (_, ledger, twin) =>
            {
                await ledger.RefreshAsync();
                Assert.Null(await ledger.FindByOrderIdAsync("a"));
                Assert.Null((await AddAsync(twin, "a")).Refusal);
                await ledger.RefreshAsync();
                Assert.Equal(1, (await AddAsync(ledger, "a")).Value.Number);

                var first = AddAsync(ledger, "b");
                Assert.Null(await ledger.FindByOrderIdAsync("b"));
                var added = await Task.WhenAll(first, AddAsync(ledger, "b"), AddAsync(ledger, "c"), AddAsync(ledger, "C"));

                Assert.Equal([2, 2, 3], added[..3].Select(payment => payment.Value.Number));
                Assert.Equal(RefusalCode.WalletConflict, added[3].Refusal?.Code);
            }
        );

    [Fact]
    public Task A_failed_decision_fails_its_caller_and_a_failed_commit_all() =>
        OnTurnsAsync(
            async (tables, ledger, _) =>
            {
                Task[] changes = [AddAsync(ledger, "a"), ledger.ChangeAsync("lost", payment => payment), AddAsync(ledger, "b")];
                await Assert.ThrowsAsync<InconsistentStateException>(() => changes[1]);
                await Task.WhenAll(changes[0], changes[2]);

                tables.IsDown = true;
                changes = [AddAsync(ledger, "c"), AddAsync(ledger, "d"), AddAsync(ledger, "e")];
                await Assert.AllAsync(changes, change => Assert.ThrowsAsync<IOException>(() => change));

                tables.IsDown = false;
                Assert.Equal(2UL, (await AddAsync(ledger, "e")).Value.Nonce);
            }
        );

    private static Task<Outcome<Payment>> AddAsync(AccountState ledger, string id) =>
        ledger.AddAsync(id, () => Ordered with { Id = id, Number = ledger.Account.Payments + 1, Nonce = (ulong)ledger.Open.Count });

    // Two activations of one account. No write begins in its caller's turn.
    private static async Task OnTurnsAsync(Func<FailingTables, AccountState, AccountState, Task> test)
    {
        var cancellation = TestContext.Current.CancellationToken;
        var directory = Directory.CreateTempSubdirectory("vgw-");
        await using (var file = new SqliteWalletTables(Path.Combine(directory.FullName, "wallet.db")))
        {
            await file.StartAsync(cancellation);
            var tables = new FailingTables(file) { BeforeWrite = async () => await Task.Yield() };
            var store = new WalletStore(tables, new GridStateSerializer(GrainAssemblies.All));
            await store.AddAsync(Account, "eip155:1 0xa 1");
            var turns = new ConcurrentExclusiveSchedulerPair().ExclusiveScheduler;
            await Task.Factory.StartNew(() => test(tables, Activate(), Activate()), cancellation, default, turns).Unwrap();

            AccountState Activate() => new(store, Account, TimeProvider.System, NullLogger.Instance);
        }

        directory.Delete(recursive: true);
    }
}
