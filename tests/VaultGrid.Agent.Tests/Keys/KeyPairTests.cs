using System.Security.Cryptography;
using System.Text.Json.Nodes;
using VaultGrid.Agent.Tests.Ethereum;

namespace VaultGrid.Agent.Tests;

/// <summary>Names, ids and addresses stay with their key pairs.</summary>
public sealed class KeyPairTests(AgentGrid grid)
{
    private static readonly SigningAlgorithm[] Digests = [SigningAlgorithm.EcdsaSecp256k1];

    [Theory]
    [InlineData(KeyCustody.Domain)]
    [InlineData(KeyCustody.Copied)]
    public async Task No_name_or_id_ever_means_another_pair_whatever_the_key_gains_and_loses(KeyCustody custody)
    {
        var random = new Random(53);
        var reference = await (
            custody == KeyCustody.Domain
                ? grid.DomainAsync(MasterKeyKind.EcdsaP256)
                : grid.CopyAsync(grid.Attended("pairs-drawn", Digests, "m/50/*"))
        );
        var (state, meant) = (grid.NewFolder(), new Dictionary<string, string>());
        for (var step = 1u; step <= 8; step++)
        {
            await using var restarted = CoreOf(reference, state);
            await using var fresh = CoreOf(reference, grid.NewFolder());
            await CheckAsync();
            var loses = step > 4 && random.Next(2) == 0;
            await (
                custody == KeyCustody.Domain
                    ? grid.RotateAsync(reference, loses ? step : 0)
                    : grid.ChangePolicyAsync(reference, policy =>
                        policy with
                        {
                            Paths = [Pattern($"m/{random.Next(40)}/{step}/*"), .. policy.Paths.SkipLast(loses ? 1 : 0)],
                        }
                    )
            );
            await CheckAsync();
            if (step <= 4)
                Assert.NotNull((await restarted.Keys.ListAsync(Cancel).Must()).Named("web"));

            async Task CheckAsync()
            {
                foreach (var key in (await restarted.Keys.RefreshAsync(Cancel).Must()).All)
                {
                    AssertSame(key.Name, key);
                    AssertSame(key.Id.ToString(), key);
                }

                // Another agent may choose another path for the name, but the first one finds that by its id.
                foreach (var key in (await fresh.Keys.RefreshAsync(Cancel).Must()).All)
                {
                    AssertSame(key.Id.ToString(), key);
                    AssertSame(key.Id.ToString(), await restarted.Keys.FindAsync(key.Id, Cancel).Must());
                }
            }
        }

        await using var last = CoreOf(reference, state);
        Assert.Contains(
            "name another key pair",
            Refused(RefusalCode.KeyUnknown, await last.Keys.FindAsync("web", Cancel)),
            StringComparison.Ordinal
        );

        void AssertSame(string name, AgentKey key)
        {
            var publicKey = Hex.Encode(key.PublicKey!.Bytes.Span);
            meant.TryAdd(name, publicKey);
            Assert.Equal((name, meant[name]), (name, publicKey));
        }
    }

    [Fact]
    public async Task Account_keeps_its_place_through_a_rotation_and_both_addresses_pay()
    {
        var account = await TestAccount.OfCustodyAsync(grid, KeyCustody.Domain);
        await grid.RotateAsync(account.Key);
        await using var agent = await RpcAgent.StartAsync(account);

        var addresses = JsonNode.Parse(await agent.ResultAsync("eth_accounts"))!.AsArray().Select(address => (string)address!).ToList();

        Assert.Equal((2, account.Address.ToString()), (addresses.Count, addresses[0]));
        await agent.PayAsync(account.Payment(1));
        Assert.Equal(132, (await agent.ResultAsync("personal_sign", "hello", addresses[1])).Length);
    }

    [Fact]
    public async Task Account_stays_when_the_wallets_usual_path_is_added()
    {
        var key = await grid.CopyAsync(grid.Attended("pairs-account", [SigningAlgorithm.EthereumTransaction], "m/44'/60'/1'/0/*"));
        await using var agent = await RpcAgent.StartAsync(new TestAccount(grid, key, default, default));
        var before = await agent.ResultAsync("eth_accounts");

        await grid.ChangePolicyAsync(key, policy => policy with { Paths = [Pattern("m/44'/60'/0'/0/*"), .. policy.Paths] });
        await agent.RestartAsync();

        Assert.Equal(before, await agent.ResultAsync("eth_accounts"));
    }

    [Fact]
    public async Task Agent_that_had_no_memory_keeps_the_newest_pair_and_opens_what_any_pair_encrypted_under_the_id()
    {
        var reference = await grid.DomainAsync(MasterKeyKind.Rsa2048);
        var first = await grid.Core.Keys.FindAsync(reference.ToString(), Cancel).Must();
        await grid.RotateAsync(reference);
        var state = grid.NewFolder();
        Directory.CreateDirectory(Path.Combine(state, "requests"));

        // The first listing lacks the Domain.
        await using (var before = CoreOf(await grid.DomainAsync(MasterKeyKind.Aes256), state))
            await before.Keys.RefreshAsync(Cancel).Must();
        await using var upgraded = CoreOf(reference, state);
        await using var fresh = CoreOf(reference, grid.NewFolder());

        var second = await upgraded.Keys.FindAsync("web", Cancel).Must();
        Assert.Equal((first.Id, 2u), (second.Id, second.Place.Master));
        foreach (var (core, encryptedTo) in new[] { (upgraded, first), (fresh, second) })
        {
            using var rsa = RSA.Create();
            rsa.ImportSubjectPublicKeyInfo(encryptedTo.SubjectPublicKeyInfo.Span, out _);
            var key = await core.Keys.FindAsync(first.Id, Cancel).Must();
            using var opened = await core.DecryptAsync(key, rsa.Encrypt([1, 2, 3], RSAEncryptionPadding.OaepSHA256), Cancel).Must();
            Assert.Equal(3, opened.Length);
        }

        var frozen = $$$"""{"version":1,"inherits":true,"pairs":{"id {{{reference}}}":"2","name {{{reference}}}":"2"}}""";
        Assert.Equal(frozen, await File.ReadAllTextAsync(Path.Combine(state, "pairs.json"), Cancel));
    }

    [Fact]
    public async Task Offer_names_one_pair_and_no_other_is_offered()
    {
        var reference = await grid.DomainAsync(MasterKeyKind.EcdsaP256);
        await grid.RotateAsync(reference);

        await using var core = grid.NewCore(settings =>
            settings with
            {
                Offers = [new(reference, KeyId.Parse("web"), KeyPlace.OfMaster(2))],
            }
        );

        var only = Assert.Single((await core.Keys.ListAsync(Cancel).Must()).All);
        Assert.Equal(("web", 2u), (only.Name, only.Place.Master));
        Refused(RefusalCode.KeyUnknown, await core.Keys.FindAsync($"{reference}@1", Cancel));
    }

    [Fact]
    public void Damaged_memory_stops_the_start()
    {
        var state = grid.NewFolder();
        File.WriteAllText(Path.Combine(state, "pairs.json"), "{");

        var fault = Assert.Throws<AgentStartException>(() => grid.NewCore(settings => settings with { StateDirectory = state }));

        Assert.Contains("pairs.json is damaged", fault.Message, StringComparison.Ordinal);
    }

    private static PathPattern Pattern(string text) =>
        PathPattern.TryParse(text, out var pattern) ? pattern : throw new FormatException(text);

    private AgentCore CoreOf(KeyReference key, string state) =>
        grid.NewCore(settings => settings with { StateDirectory = state, Offers = [new(key, KeyId.Parse("web"))] });
}
