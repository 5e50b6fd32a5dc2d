namespace VaultGrid.Client.Tests;

/// <summary>Requests that can't succeed are not filed, and those that wait say so.</summary>
public sealed class RequestTests(KeyGrid grid)
{
    private static SignInput Payment =>
        new(SigningAlgorithm.EthereumTransaction, NewMessage(SigningAlgorithm.EthereumTransaction)) { Path = PathOf("m/0") };

    [Fact]
    public async Task Request_that_the_policy_excludes_is_not_filed()
    {
        var key = await OpenAsync();
        var tooMuch = new Crypto.Ethereum.Eip1559Transaction
        {
            ChainId = 31337,
            Nonce = 0,
            To = Crypto.Ethereum.EthereumAddress.Parse("0x70997970C51812dc3A010C7d01b50e0d17dc79C8").Value,
            Value = 2_000_000_000_000_000_000,
            GasLimit = 21_000,
            MaxFeePerGas = 1,
            MaxPriorityFeePerGas = 1,
        };

        Refused(RefusalCode.PolicyRules, await key.SignAsync(Payment with { Data = tooMuch.EncodeUnsigned() }, ByApprovals, Cancel));
        Refused(RefusalCode.PolicyPath, await key.SignAsync(Payment with { Path = DerivationPath.Master }, ByApprovals, Cancel));
        Refused(
            RefusalCode.PolicyAlgorithm,
            await key.SignAsync(Payment with { Algorithm = SigningAlgorithm.EthereumMessage }, ByApprovals, Cancel)
        );
    }

    [Fact]
    public async Task Malformed_input_or_terms_are_refused()
    {
        var key = await OpenAsync();

        Refused(RefusalCode.TransactionMalformed, await key.SignAsync(Payment with { Data = new byte[] { 2, 0 } }, ByApprovals, Cancel));
        Refused(
            RefusalCode.InputMalformed,
            await key.SignAsync(Payment with { Algorithm = SigningAlgorithm.EcdsaSecp256k1 }, ByApprovals, Cancel)
        );
        Refused(RefusalCode.InputMalformed, await key.SignAsync(Payment with { Tweak = TaprootTweak.Key }, ByApprovals, Cancel));
        Refused(RefusalCode.RequestMalformed, await key.SignAsync(Payment, ByApprovals with { Purpose = "two\nlines" }, Cancel));
        Refused(
            RefusalCode.RequestExpiryTooFar,
            await key.SignAsync(Payment, ByApprovals with { Lifetime = TimeSpan.FromDays(8) }, Cancel)
        );
    }

    [Fact]
    public async Task Approved_request_waits_for_the_delay_of_its_rule_and_outlives_it()
    {
        var key = await OpenAsync();
        var pending = await key.SignAsync(Payment, ByApprovals, Cancel).Pending();
        await grid.ApproveAsync(pending, 0);
        await grid.ApproveAsync(pending, 1);

        var waiting = await key.ResumeAsync(pending.Request, Cancel).Pending();

        Assert.Equal(RefusalCode.PolicyWaiting, waiting.Reason?.Code);
        Assert.InRange((waiting.Expires - TimeProvider.System.GetUtcNow()).TotalHours, 71, 72);
    }

    [Fact]
    public async Task Request_of_another_key_is_not_resumed()
    {
        var pending = await (await OpenAsync()).SignAsync(Payment, ByApprovals, Cancel).Pending();
        var other = await grid.CopyAsync(grid.Policy(NewName(), SigningAlgorithm.EthereumTransaction, "m/*"));

        Refused(RefusalCode.RequestAction, await (await grid.Desk.OpenAsync(other, Cancel).Must()).ResumeAsync(pending.Request, Cancel));
    }

    private async Task<IKey> OpenAsync()
    {
        var reference = await grid.KeyOf(GetType(), () =>
            grid.CopyAsync(grid.Policy(NewName(), SigningAlgorithm.EthereumTransaction, "m/*", "permit transfer each 1 ETH after 2d"))
        );
        return await grid.Desk.OpenAsync(reference, Cancel).Must();
    }
}
