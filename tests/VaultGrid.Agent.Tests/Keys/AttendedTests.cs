using System.Text;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Agent.Tests;

public sealed class AttendedTests(AgentGrid grid)
{
    [Theory]
    [InlineData(KeyCustody.Copied)]
    [InlineData(KeyCustody.Shared)]
    public async Task Equal_calls_file_one_request_and_get_its_signature_after_a_restart(KeyCustody custody)
    {
        var policy = grid.Attended($"attended-{custody.Name()}", [SigningAlgorithm.EcdsaSecp256k1], "m/0");
        var reference = custody == KeyCustody.Copied ? await grid.CopyAsync(policy) : await grid.ShareAsync(policy, KeyKind.Ecdsa);
        var state = grid.NewFolder();
        AgentCore Start() => grid.NewCore(settings => settings with { StateDirectory = state, Offers = [new(reference)] });
        string id;
        await using (var first = Start())
        {
            var calls = await Task.WhenAll(Enumerable.Range(0, 8).Select(_ => Task.Run(() => SignAsync(first, 1).Pending())));
            id = Assert.Single(calls.Select(call => call.Id).Distinct());
            Assert.NotEqual(id, (await SignAsync(first, 2).Pending()).Id);
            Assert.Contains("--state", Assert.Throws<AgentStartException>(Start).Hint, StringComparison.Ordinal);
        }

        await grid.ApproveAsync(id);
        await using var second = Start();

        var part = (await SignAsync(second, 1).Signed()).Parts[0];
        Assert.True(
            PublicKey.Parse(part.PublicKey.Span).Value.Verify(Digest(1), EcdsaSignature.FromCompact(part.Signature.Span, null).Value)
        );
        Assert.Equal(part.Signature.ToArray(), (await SignAsync(second, 1).Signed()).Parts[0].Signature.ToArray());
        _ = await SignAsync(second, 2).Pending();
    }

    [Fact]
    public async Task Full_store_files_nothing_until_a_request_is_signed()
    {
        var reference = await CreateAsync("attended-full");
        await using var core = grid.NewCore(settings => settings with { RequestLimit = 2, Offers = [new(reference)] });

        var outcomes = await Task.WhenAll(Enumerable.Range(0, 6).Select(number => Task.Run(() => SignAsync(core, (byte)number))));

        Assert.Equal(4, outcomes.Count(outcome => outcome.Refusal?.Code == RefusalCode.GridOverloaded));
        var filed = Array.FindIndex(outcomes, outcome => outcome.Refusal is null);
        await grid.ApproveAsync(((SignResult.AwaitingApproval)outcomes[filed].Value).Id);
        _ = await SignAsync(core, (byte)filed).Signed();
        _ = await SignAsync(core, 9).Pending();
        Assert.Equal(2, Directory.GetFiles(Path.Combine(core.StateDirectory, "requests")).Length);
    }

    [Fact]
    public async Task New_policy_ends_a_request_and_the_same_call_files_another()
    {
        var reference = await CreateAsync("attended-policy");
        await using var core = grid.NewCore(settings => settings with { Offers = [new(reference)] });
        var old = await SignAsync(core, 1).Pending();

        await grid.ChangePolicyAsync(reference, policy => policy);
        _ = await core.Keys.RefreshAsync(Cancel).Must();

        var renewed = await SignAsync(core, 1).Pending();
        Assert.NotEqual(old.Id, renewed.Id);
        await grid.ApproveAsync(renewed.Id);
        _ = await SignAsync(core, 1).Signed();
    }

    [Fact]
    public async Task Input_is_frozen_at_filing_until_the_call_is_forgotten()
    {
        var key = await grid.Core.Keys.FindAsync((await CreateAsync("attended-frozen")).ToString(), Cancel).Must();
        var (requests, call) = (grid.Core.Requests, "pay"u8.ToArray());
        byte prepared = 0;
        Task<Outcome<SignResult>> CallAsync() =>
            requests.SignAsync(key, call, _ => Task.FromResult<Outcome<SignInput>>(InputOf(key, ++prepared)), "a test", Cancel);

        await grid.ApproveAsync((await CallAsync().Pending()).Id);
        _ = await CallAsync().Signed();
        Assert.Equal(1, prepared);

        requests.Forget(key, call);
        _ = await CallAsync().Pending();
        Assert.Equal(2, prepared);
    }

    [Fact]
    public async Task Rules_decide_between_an_own_call_a_request_and_a_refusal()
    {
        string[] rules = ["permit transfer each 1 ETH fee 0.01 ETH by desk", "permit transfer each 5 ETH fee 0.01 ETH"];
        _ = await grid.CopyAsync(grid.Permitting("attended-rules", [SigningAlgorithm.EthereumTransaction], "m/0", rules));
        _ = await grid.CopyAsync(grid.Permitting("attended-desk-only", [SigningAlgorithm.EthereumTransaction], "m/0", rules[0]));

        _ = await PayAsync("attended-rules", 1).Signed();
        _ = await PayAsync("attended-rules", 2).Pending();
        Refused(RefusalCode.PolicyRules, await PayAsync("attended-desk-only", 2));
    }

    [Fact]
    public void Expired_request_is_forgotten_and_a_damaged_file_is_left_out()
    {
        var (folder, time, log) = (grid.NewFolder(), new ManualTime(), new List<string>());
        var (call, input) = (Hash256.Sha256([1]), new SignInput(SigningAlgorithm.Ed25519, new byte[1]));
        new RequestStore(folder, 1, time, log.Add).Add(call, new FiledRequest(Guid.Empty, 1, time.GetUtcNow().AddHours(1), input, default));
        File.WriteAllBytes(Path.Combine(folder, Hash256.Sha256([2]).ToString()), [1, 2, 3]);

        var store = new RequestStore(folder, 1, time, log.Add);
        Assert.NotNull(store.Find(call));
        Assert.False(store.TryReserve(Hash256.Sha256([3])));
        Assert.Contains("is left out", Assert.Single(log), StringComparison.Ordinal);

        time.Advance(TimeSpan.FromHours(2));
        Assert.Null(store.Find(call));
        Assert.True(store.TryReserve(Hash256.Sha256([3])));
        Assert.False(File.Exists(Path.Combine(folder, call.ToString())));
    }

    private static byte[] Digest(byte number) => Hash256.Sha256([number]).ToArray();

    private static SignInput InputOf(AgentKey key, byte number) => new(SigningAlgorithm.EcdsaSecp256k1, Digest(number)) { Path = key.Path };

    private static async Task<Outcome<SignResult>> SignAsync(AgentCore core, byte number)
    {
        var key = Assert.Single((await core.Keys.ListAsync(Cancel).Must()).All);
        return await core.SignAsync(key, InputOf(key, number), "a test", Cancel);
    }

    private Task<KeyReference> CreateAsync(string name) => grid.CopyAsync(grid.Attended(name, [SigningAlgorithm.EcdsaSecp256k1], "m/0"));

    private async Task<Outcome<SignResult>> PayAsync(string name, int ether)
    {
        var json = $$"""
            {"chainId":"31337","nonce":"0","to":"0x70997970C51812dc3A010C7d01b50e0d17dc79C8","value":"{{ether}}000000000000000000",
             "gas":"21000","maxFeePerGas":"30000000000","maxPriorityFeePerGas":"1500000000"}
            """;
        var unsigned = TransactionJson.Parse(Encoding.UTF8.GetBytes(json)).Value.Transaction.EncodeUnsigned();
        var key = await grid.Core.Keys.FindAsync(name, Cancel).Must();
        return await grid.Core.SignAsync(
            key,
            new SignInput(SigningAlgorithm.EthereumTransaction, unsigned) { Path = key.Path },
            "a test",
            Cancel
        );
    }
}
