using VaultGrid.Client.Secrets;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Sdk.Tests;

/// <summary>A shared ECDSA key under rules and pins, through relay, silo and enclaves.</summary>
public sealed class LostPaymentTests(WalletGrid grid)
{
    private const string Customer = "0x52908400098527886E0F7030069857D2E4169EE7";
    private const string Zero = "0x0000000000000000000000000000000000000000";
    private const string Careful = "m/44/60/0/0/0",
        Careless = "m/44/60/0/0/1";

    [Fact]
    public async Task A_loss_goes_to_people_under_the_clause_and_is_warned_of_without_it()
    {
        var name = await grid.CreateSharedAsync(
            $"permit transfer from {Careful} except losses each 1 ETH, 1 USDC fee 0.01 ETH by local",
            $"permit transfer from {Careless} each 1 ETH fee 0.01 ETH by local",
            "permit transfer"
        );
        var key = await grid.Keys.WithSharedKeys().OpenAsync($"1/{name}", Cancel).Must();
        Task<Outcome<SignResult>> CallAsync(string from, string to) => key.SignAsync(Payment(from, to), Authorisation.OwnCall, Cancel);

        Assert.Empty(((SignResult.Signed)await CallAsync(Careful, Customer).Must()).Warnings);

        // Only the policy names this token, so its warning has come over REST.
        foreach (var (payee, cause) in new[] { (Zero, "the zero address"), (WalletGrid.Usdc, "the contract of USDC") })
        {
            var refusal = (await CallAsync(Careful, payee)).Refusal;
            Assert.Equal(RefusalCode.PolicyRules, refusal?.Code);
            Assert.Contains(cause, refusal!.Detail, StringComparison.Ordinal);

            var signed = (SignResult.Signed)await CallAsync(Careless, payee).Must();
            Assert.Contains(cause, Assert.Single(signed.Warnings), StringComparison.Ordinal);
        }

        var pending = (SignResult.AwaitingApproval)
            await key.SignAsync(Payment(Careful, Zero), new Authorisation.Approvals("burn"), Cancel).Must();
        await grid.ApproveAsync(RequestDocument.Parse(pending.Request.Span).Value.Request.Id);
        Assert.IsType<SignResult.Signed>(await key.ResumeAsync(pending.Request, Cancel).Must());

        // In the wallet, people get the refused payment's id and nonce.
        var account = await grid.Local.OpenFundedAccountAsync(new ClusterId(1), name, Cancel);
        var order = new PaymentOrder
        {
            Id = "lost",
            To = WalletGrid.Usdc,
            Amount = "1",
            Asset = "USDC",
        };
        var stopped = await grid.Local.Client.PayByOwnCallAsync(grid.Local.Identity, account.Name, order, Cancel);
        Assert.Equal(RefusalCode.PolicyRules, stopped.Refusal?.Code);

        var asked = await grid.Local.Client.Wallet.SendAsync(account.Name, order, Cancel).Must();
        Assert.NotNull(asked.RequestId);
        Assert.Equal(0, asked.Nonce);
        Assert.Contains(asked.Warnings, warning => stopped.Refusal!.Detail.Contains(warning, StringComparison.Ordinal));
    }

    private static SignInput Payment(string from, string to)
    {
        var transaction = new Eip1559Transaction
        {
            ChainId = 31337,
            Nonce = 0,
            To = EthereumAddress.Parse(to).Value,
            Value = EtherAmount.WeiPerEther,
            GasLimit = 21_000,
            MaxFeePerGas = 1_000_000_000,
            MaxPriorityFeePerGas = 1,
        };
        return new(SigningAlgorithm.EthereumTransaction, transaction.EncodeUnsigned()) { Path = DerivationPath.Parse(from).Value };
    }
}
