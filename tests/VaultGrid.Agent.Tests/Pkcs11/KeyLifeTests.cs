using System.Security.Cryptography;
using Net.Pkcs11Interop.Common;
using VaultGrid.Pkcs11;
using static VaultGrid.Agent.Tests.Pkcs11.LoadedModule;

namespace VaultGrid.Agent.Tests.Pkcs11;

/// <summary>A program keeps the module loaded while keys, approvals and the agent come and go.</summary>
[Collection<TokenTurns>]
public sealed class KeyLifeTests(AgentGrid grid)
{
    private static readonly byte[] Digest = SHA256.HashData("release 17"u8);

    [Fact]
    public async Task An_attended_key_rejects_the_call_until_its_request_is_approved()
    {
        var site = await TokenSite.OfAsync(grid);
        using var module = new LoadedModule(site.Socket);
        using var session = module.Open("vaultgrid-secp256k1");
        var attended = await TokenSite.KeyAsync(
            grid,
            grid.CopyAsync(grid.Attended("p11-attended", [SigningAlgorithm.EcdsaSecp256k1], "m"))
        );
        var key = Pair(session, attended.Name).Private;

        AssertFails(CKR.CKR_FUNCTION_REJECTED, () => session.Sign(Mechanism(CKM.CKM_ECDSA), key, Digest));
        var logged = await site.Agent.WaitForLogAsync($"for {attended.Name}: it awaits approval");
        await grid.ApproveAsync(logged.Split("filed request ")[1].Split(' ')[0]);
        var signature = session.Sign(Mechanism(CKM.CKM_ECDSA), key, Digest);

        Assert.True(PublicKey.Parse(attended.PublicKey!.Bytes.Span).Value.Verify(Digest, EcdsaSignature.FromCompact(signature).Value));
        AssertFails(CKR.CKR_FUNCTION_REJECTED, () => session.Sign(Mechanism(CKM.CKM_ECDSA), key, new byte[32]));
    }

    [Fact]
    public async Task A_call_waits_for_its_approval_or_its_rejection()
    {
        var reference = await grid.CopyAsync(grid.Attended("p11-waits", [SigningAlgorithm.EcdsaSecp256k1], "m"));
        var socket = Path.Combine(grid.NewFolder(), "agent.sock");
        await using var agent = await grid.StartAgentAsync("--socket", socket, "--offer", reference.ToString(), "--wait", "90s");
        using var module = new LoadedModule(socket);
        using var session = module.Open("vaultgrid-secp256k1");
        var (key, filed) = (Pair(session, "p11-waits").Private, new FiledRequests(() => agent.Log));
        Assert.Equal(2UL, session.GetAttributeValue(key, [(ulong)AttributeType.WaitMinutes])[0].GetValueAsUlong());

        var signing = Task.Run(() => session.Sign(Mechanism(CKM.CKM_ECDSA), key, Digest), Cancel);
        await grid.ApproveAsync(await filed.NextAsync());
        Assert.Equal(64, (await signing).Length);

        var failing = Task.Run(
            () => AssertFails(CKR.CKR_FUNCTION_REJECTED, () => session.Sign(Mechanism(CKM.CKM_ECDSA), key, new byte[32])),
            Cancel
        );
        await grid.RejectAsync(await filed.NextAsync(), "not this release");
        await failing;
        _ = await agent.WaitForLogAsync("not this release");
    }

    [Fact]
    public async Task A_key_whose_policy_allows_only_transactions_signs_no_digest()
    {
        var site = await TokenSite.OfAsync(grid);
        using var module = new LoadedModule(site.Socket);
        using var session = module.Open("vaultgrid-secp256k1");
        await grid.CopyAsync(grid.Attended("p11-payments", [SigningAlgorithm.EthereumTransaction], "m"));
        var key = Pair(session, "p11-payments").Private;

        AssertFails(CKR.CKR_KEY_FUNCTION_NOT_PERMITTED, () => session.Sign(Mechanism(CKM.CKM_ECDSA), key, Digest));
    }

    [Fact]
    public async Task The_handle_of_a_deleted_key_becomes_invalid()
    {
        var site = await TokenSite.OfAsync(grid);
        using var module = new LoadedModule(site.Socket);
        using var session = module.Open();
        var domain = await TokenSite.KeyAsync(grid, grid.DomainAsync(MasterKeyKind.EcdsaP256));
        var key = Pair(session, domain.Name).Private;

        await grid.DeleteAsync(domain.Description.Reference);

        Assert.True(SpinWait.SpinUntil(() => Find(session, CKO.CKO_PRIVATE_KEY, domain.Name) is null, TimeSpan.FromMinutes(2)));
        AssertFails(CKR.CKR_KEY_HANDLE_INVALID, () => session.Sign(Mechanism(CKM.CKM_ECDSA), key, Digest));
    }

    [Fact]
    public async Task Sessions_and_handles_outlast_a_restart_of_the_agent()
    {
        var site = await TokenSite.OfAsync(grid);
        using var module = new LoadedModule(site.Socket);
        using var session = module.Open();
        var key = Pair(session, site.P256.Name).Private;
        session.Sign(Mechanism(CKM.CKM_ECDSA), key, Digest);

        await site.Agent.RestartAsync();

        Assert.Equal(64, session.Sign(Mechanism(CKM.CKM_ECDSA), key, Digest).Length);
    }
}
