using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Rules;

namespace VaultGrid.Grains.Tests.Sites;

/// <summary>Payments with an ECDSA key of four sites, whose rules let each holder sign for 1 ETH a day.</summary>
[Collection(nameof(TestSites))]
[OnLoop]
public sealed class SiteWalletTests(TestSites sites) : IAsyncDisposable
{
    private const string Payee = "0x52908400098527886E0F7030069857D2E4169EE7";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask DisposeAsync() => await sites.CleanUpAsync();

    [Fact]
    public async Task Wallet_of_one_site_pays_while_another_is_down_and_the_total_holds_at_all()
    {
        var (key, policy) = await OpenAccountAsync("joint");
        sites.Incoming(1).Answer = (_, _) => Task.FromResult<Answer<EnclaveReply>>(new Refusal(RefusalCode.GridUnavailable, "it is down"));

        await OrderApprovedAsync("joint", Payee, policy);
        await PaidAsync(Payee);
        await sites.HealAsync();

        // The total has room for two more, whichever sites ask.
        var signed = 0;
        foreach (var site in new[] { 3, 4, 1, 2 })
        {
            var request = sites.Admins.Sign(key, policy, Transfer(nonce: (ulong)site), "m/0/1") with
            {
                Clusters = TestSites.ClustersOf(sites.Nodes),
            };
            RefusalCode? code = null;
            await VaultSite.UntilAsync($"site {site} answers", async () =>
                (code = (await sites[site].ExecuteAsync(request)).Refusal?.Code) is null or RefusalCode.PolicyRules
            );
            signed += code is null ? 1 : 0;
        }

        Assert.InRange(signed, 0, 2);
    }

    [Fact]
    public async Task Payment_that_was_refused_here_and_sent_by_another_site_is_not_dropped()
    {
        const string Supplier = "0x8617E340B3D01FA5F11F306F4090FD50E238070D";
        var (_, policy) = await OpenAccountAsync("outrun");
        foreach (var other in (int[])[1, 3, 4])
            sites.Incoming(other).Answer = (call, honest) =>
                call is { Site: "b", Kind: EnclaveCallKind.OpenSession } ? SiteKeys.Refusing(RefusalCode.PolicyRules) : honest();
        var request = await OrderApprovedAsync("outrun", Supplier, policy);
        await VaultSite.UntilAsync("site 2 is refused", async () =>
            (await sites[2].Grid.ExecuteAsync(request.Id, Cancellation)).Code() == RefusalCode.PolicyRules
        );

        var signed = (await sites[3].DoAsync(request)).Signature!.RawTransaction!.Value;
        await sites.Chain.Client.SendAsync(EthereumTransaction.DecodeSigned(signed.Span).Value, Cancellation);
        await PaidAsync(Supplier);

        var wallet = sites[2].Grid.Wallet;
        await VaultSite.UntilAsync("the wallet has seen its nonce spent", async () =>
        {
            Assert.NotNull((await wallet.CancelAsync("outrun", "invoice", new ReplacementOrder { FreeId = true }, Cancellation)).Refusal);
            return (await wallet.GetPaymentAsync("outrun", "invoice", Cancellation)).Value.State == "unknown";
        });
        Assert.Equal(
            "dropped",
            (await wallet.CancelAsync("outrun", "invoice", new ReplacementOrder { GiveUp = true }, Cancellation)).Value.State
        );
    }

    // At site 2, with a new key of the same name.
    private async Task<(Hash256 Key, KeyPolicy Policy)> OpenAccountAsync(string name)
    {
        var (key, policy) = await MakeKeyAsync(name);
        var opening = new AccountOpening
        {
            Name = name,
            Chain = "local",
            Cluster = new ClusterId(2),
            KeyId = policy.KeyId,
            Path = "m/0/1",
        };
        await VaultSite.UntilAsync("site 2 knows the key", async () =>
            (await sites[2].Grid.SharedKeys.GetAsync(key, Cancellation)).Refusal is null
        );
        var account = await sites[2].Grid.Wallet.OpenAccountAsync(opening, Cancellation);
        await sites.Chain.FundAsync(EthereumAddress.Parse(account.Value.Address).Value, 10 * EtherAmount.WeiPerEther, Cancellation);
        return (key, policy);
    }

    private async Task<Request> OrderApprovedAsync(string account, string payee, KeyPolicy policy)
    {
        var order = new PaymentOrder
        {
            Id = "invoice",
            To = payee,
            Amount = "0.9",
        };
        var payment = (await sites[2].Grid.Wallet.SendAsync(account, order, Cancellation)).Value;
        var filed = (await sites[2].Grid.GetRequestAsync(payment.RequestId!.Value, Cancellation)).Value;
        var document = RequestDocument.Parse(filed.Request!.Value.Span).Value;
        for (var admin = 0; admin < policy.Quorum; admin++)
            Assert.Null((await sites[2].Grid.ApproveAsync(document.Request.Id, sites[2].Approve(document, admin), Cancellation)).Refusal);
        return document.Request;
    }

    private Task PaidAsync(string payee) =>
        VaultSite.UntilAsync("the payee has it", async () =>
            EtherAmount.Scale(
                (await sites.Chain.Client.BalanceAsync(EthereumAddress.Parse(payee).Value, null, cancellationToken: Cancellation)).Value,
                18
            ) == "0.9"
        );

    private SigningSubject.EthereumTransaction Transfer(ulong nonce) =>
        new(
            new Eip1559Transaction
            {
                ChainId = sites.Chain.ChainId,
                Nonce = nonce,
                To = EthereumAddress.Parse(Payee).Value,
                Value = 900_000_000_000_000_000UL,
                GasLimit = 21_000,
                MaxFeePerGas = 100,
                MaxPriorityFeePerGas = 1,
            }.EncodeUnsigned()
        );

    private async Task<(Hash256 Key, KeyPolicy Policy)> MakeKeyAsync(string name)
    {
        var (request, policy) = await sites.GenerateAsync(name, KeyKind.Ecdsa);
        var ether = PolicyToken.Understand($"eip155:{sites.Chain.ChainId}/coin ETH 18").Value;
        policy = policy with
        {
            Algorithms = [SigningAlgorithm.EthereumTransaction],
            Permissions = [],
            Rules = PolicyRules.Create([PolicyRule.Understand("permit transfer total 3 ETH in 1d").Value], [ether], [], []).Value,
        };
        return ((await sites[1].DoAsync(request with { FirstPolicy = policy.Hash() }, policy.ToUtf8())).Key!.Value, policy);
    }
}
