using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Each customer has one address, and no address has two customers.</summary>
[OnLoop]
public sealed class DepositAddressTests(WalletSite site) : DepositTests(site)
{
    [Fact]
    public async Task Callers_who_race_get_the_same_addresses()
    {
        var account = await Site.OpenAsync();
        List<string> references = [.. Enumerable.Range(0, 600).Select(number => $"C-{number}")];

        var answers = await Task.WhenAll(
            Enumerable.Range(0, 3).Select(_ => Site.Wallet.GetAddressesAsync(account.Name, references, verifier: null, Cancellation))
        );

        Assert.All(answers, answer => Assert.Equal(answers[0].Value, answer.Value));
        Assert.Equal(references.Count, answers[0].Value.DistinctBy(address => address.Address).Count());
        Assert.True((await WatchOfAsync(account)).IsWatched);
    }

    [Fact]
    public async Task An_address_is_the_enclaves_at_its_path()
    {
        var address = await AddressAsync(await Site.OpenAsync(), "alice");

        var path = DerivationPath.Parse(address.Path).Value;
        var derived = (await Site.Site.Grid.GetAccountAsync(VaultSite.Cluster, VaultSite.Treasury, path, Cancellation)).Value;
        Assert.Equal(address.Address, derived.Ethereum);
        Assert.StartsWith("m/44'/60'/0'/0/", address.Path, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_forgotten_address_is_adopted_only_for_its_own_reference()
    {
        var account = await Site.OpenAsync();
        var index = DepositPaths.IndexOf(account.Status.Address, "alice", attempt: 1);
        var path = DerivationPath.Parse("m/44'/60'/0'/0").Value.Child(index);
        var given = (await Site.Site.Grid.GetAccountAsync(VaultSite.Cluster, VaultSite.Treasury, path, Cancellation)).Value.Ethereum;
        var adoption = new Adoption { Address = given, Reference = "alice" };

        Assert.Equal(
            RefusalCode.WalletConflict,
            (await Site.Wallet.AdoptAsync(account.Name, adoption with { Reference = "bob" }, Cancellation)).Code()
        );
        Assert.Null((await Site.Wallet.AdoptAsync(account.Name, adoption, Cancellation)).Refusal);
        Assert.Equal(given, (await AddressAsync(account, "alice")).Address);
    }

    [Fact]
    public async Task References_with_the_same_first_index_get_different_addresses()
    {
        var account = await Site.OpenAsync();
        var (first, second) = Collision(account.Status.Address);

        var addresses = (await Site.Wallet.GetAddressesAsync(account.Name, [first, second], verifier: null, Cancellation)).Value;

        Assert.NotEqual(addresses[0].Address, addresses[1].Address);
        Assert.Equal(addresses[1], await AddressAsync(account, second));
    }

    [Fact]
    public async Task Addresses_are_listed_by_page_and_found_either_way()
    {
        var account = await Site.OpenAsync();
        var given = (await Site.Wallet.GetAddressesAsync(account.Name, ["b", "B", "a"], verifier: null, Cancellation)).Value;

        var page = await ListAsync(new AddressQuery { Limit = 2 });
        Assert.Equal([given[1], given[2]], page.Items);
        Assert.Equal([given[0]], (await ListAsync(new AddressQuery { After = page.Next })).Items);
        Assert.Equal([given[1]], (await ListAsync(new AddressQuery { Reference = "B" })).Items);
        Assert.Equal([given[2]], (await ListAsync(new AddressQuery { Address = Hex.Encode(Evm(given[2]).AsSpan()) })).Items);
        Assert.Empty((await ListAsync(new AddressQuery { Address = account.Status.Address })).Items);

        async Task<Page<DepositAddress>> ListAsync(AddressQuery query) =>
            (await Site.Wallet.ListAddressesAsync(account.Name, query, Cancellation)).Value;
    }

    [Fact]
    public async Task A_key_whose_policy_has_no_room_gives_no_address()
    {
        Assert.True(PathPattern.TryParse("m/44'/60'/0'/0/0", out var only));
        var policy = Site.Policy("narrow") with { Paths = [only] };
        await Site.MakeKeyAsync(policy);
        var account = await Site.OpenAsync(opening => opening with { KeyId = policy.KeyId, Path = null });

        var refused = await Site.Wallet.GetAddressAsync(account.Name, "alice", verifier: null, Cancellation);

        Assert.Equal(RefusalCode.PolicyPath, refused.Code());
        Assert.False((await WatchOfAsync(account)).IsWatched);
    }

    [Fact]
    public async Task A_deposit_address_is_not_watched_for_a_second_account_of_the_key()
    {
        var address = await AddressAsync(await Site.OpenAsync(), "alice");
        var second = await Site.OpenAsync(opening => opening with { Path = address.Path });

        Assert.Equal(RefusalCode.WalletConflict, (await Site.Wallet.WatchAsync(second.Name, new WatchOrder(), Cancellation)).Code());
    }

    [Theory]
    [InlineData(false, 1)]
    [InlineData(true, 0)]
    public async Task An_address_that_another_account_of_the_key_watches_is_passed_over(bool isOnlyClaimed, int attempt)
    {
        var account = await Site.OpenAsync();
        var other = await Site.OpenAsync(opening => opening with { Path = PathOf(0) });
        if (isOnlyClaimed)
            other = await Site.OpenAsync(opening => opening with { KeyId = null, OwnKey = other.Status.Address });
        Assert.Null((await Site.Wallet.WatchAsync(other.Name, new WatchOrder(), Cancellation)).Refusal);

        Assert.Equal(PathOf(attempt), (await AddressAsync(account, "alice")).Path);

        string PathOf(int number) => $"m/44'/60'/0'/0/{DepositPaths.IndexOf(account.Status.Address, "alice", number)}";
    }

    [Fact]
    public async Task Malformed_references_and_own_keys_are_refused()
    {
        var account = await Site.OpenAsync();
        foreach (var reference in new[] { "", "-a", "a b", "a\nb", "zwölf", new string('a', 65) })
            Assert.Equal(
                RefusalCode.InputMalformed,
                (await Site.Wallet.GetAddressAsync(account.Name, reference, null, Cancellation)).Code()
            );

        using var key = PrivateKey.Generate();
        var own = await Site.OpenAsync(opening => opening with { KeyId = null, OwnKey = EthereumAddress.Of(key.PublicKey).ToString() });
        Assert.Equal(RefusalCode.InputUnsupported, (await Site.Wallet.GetAddressAsync(own.Name, "alice", null, Cancellation)).Code());
    }

    // Customers keep their addresses for ever, and clients of other languages compute the same.
    [Fact]
    public void The_index_of_a_reference_is_frozen() =>
        Assert.Equal(770219614u, DepositPaths.IndexOf("0x52908400098527886E0F7030069857D2E4169EE7", "customer-17", attempt: 0));

    private static (string, string) Collision(string accountAddress)
    {
        var taken = new Dictionary<uint, string>();
        for (var number = 0; ; number++)
        {
            var index = DepositPaths.IndexOf(accountAddress, $"c{number}", attempt: 0);
            if (!taken.TryAdd(index, $"c{number}"))
                return (taken[index], $"c{number}");
        }
    }
}
