using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Rules;

namespace VaultGrid.Grains.Tests.Events;

/// <summary>Requests under a permit that names its payees by a path.</summary>
[Collection(typeof(FeedTurns))]
[OnLoop]
public sealed class OwnPayeeFeedTests(FeedSite feed) : IAsyncDisposable
{
    private const string Paths = "m/44'/60'/0'/0/*";

    public ValueTask DisposeAsync() => feed.RenewIfFailedAsync();

    [Fact]
    public async Task Request_that_names_its_payees_path_tells_when_it_has_its_approvals()
    {
        var (site, token) = (feed.Site, VaultSite.Cancellation);
        var policy = TestGrid.Policy(KeyId.Parse("own-payees"), 2, site.Admins.Admins, null, Paths) with
        {
            Algorithms = [SigningAlgorithm.EthereumTransaction],
            Rules = PolicyRules.Create([PolicyRule.Understand($"permit transfer to {Paths}").Value], [], [], []).Value,
        };
        var key = (await site.DoAsync(site.Admins.CreateKey(policy), policy.ToUtf8())).Key!.Value;
        var transaction = new Eip1559Transaction
        {
            ChainId = 1,
            Nonce = 0,
            GasLimit = 21_000,
            To = EthereumAddress.Parse("0x52908400098527886E0F7030069857D2E4169EE7").Value,
            Value = 1,
            MaxFeePerGas = 10,
            MaxPriorityFeePerGas = 1,
        }.EncodeUnsigned();
        var subject = new SigningSubject.Document(SigningAlgorithm.EthereumTransaction, Hash256.Sha256(transaction))
        {
            PayeePath = DerivationPath.Parse("m/44'/60'/0'/0/7").Value,
        };
        var (submission, approvals) = site.Approved(site.Admins.Sign(key, policy, subject), transaction);

        var query = await feed.FromNowAsync();
        var id = (await site.Grid.SubmitAsync(submission, token)).Value.RequestId;
        foreach (var approval in approvals)
            Assert.Null((await site.Grid.ApproveAsync(id, approval, token)).Refusal);

        Assert.Contains((await site.Grid.Events.ListAsync(query, token)).Value.Items, news => news.Type == EventTypes.RequestComplete);
    }
}
