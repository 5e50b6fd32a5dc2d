using Amazon.KeyManagementService;
using Amazon.KeyManagementService.Model;

namespace VaultGrid.Agent.Tests.Kms;

public sealed class KmsWaitingTests(AgentGrid grid)
{
    [Fact]
    public async Task Sign_waits_for_its_approval_or_its_rejection()
    {
        var key = await grid.CopyAsync(grid.Attended("kms-waits", [Model.SigningAlgorithm.EcdsaSecp256k1], "m"));
        await using var agent = await grid.StartAgentAsync([.. new KmsDesk(grid).Arguments, "--offer", key.ToString(), "--wait", "3m"]);
        using var kms = KmsDesk.ClientOf(agent);
        var filed = new FiledRequests(() => agent.Log);
        Task<SignResponse> SignAsync(byte message) =>
            kms.SignAsync(
                new()
                {
                    KeyId = "alias/kms-waits",
                    Message = new([message]),
                    SigningAlgorithm = SigningAlgorithmSpec.ECDSA_SHA_256,
                },
                Cancel
            );

        var signing = SignAsync(1);
        await grid.ApproveAsync(await filed.NextAsync());
        Assert.NotEqual(0, (await signing).Signature.Length);

        var failing = Assert.ThrowsAnyAsync<AmazonKeyManagementServiceException>(() => SignAsync(2));
        await grid.RejectAsync(await filed.NextAsync(), "not this one");
        Assert.Equal("AccessDeniedException", (await failing).ErrorCode);
        Assert.Contains("not this one", (await failing).Message, StringComparison.Ordinal);
    }
}
