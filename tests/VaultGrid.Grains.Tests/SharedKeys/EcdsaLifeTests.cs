using VaultGrid.Crypto.Ethereum;
using VaultGrid.Grains.Tests.Sessions;
using VaultGrid.Model.Rules;

namespace VaultGrid.Grains.Tests.SharedKeys;

/// <summary>An <c>ecdsa</c> key of four holders, through its ceremonies and audits.</summary>
public sealed class EcdsaLifeTests : IAsyncLifetime
{
    private readonly EcdsaSite _fixture = new() { Nodes = 4 };

    private static CancellationToken Cancellation => VaultSite.Cancellation;

    private VaultSite Site => _fixture.Site;

    public ValueTask InitializeAsync() => _fixture.InitializeAsync();

    public ValueTask DisposeAsync() => _fixture.DisposeAsync();

    [Fact]
    public async Task Every_pair_signs_for_one_address_across_refresh_repair_and_resharing()
    {
        var key = await EcdsaKey.GenerateAsync(Site, 4, 1);
        var account = (await Site.VersionAsync(key.Hash)).AccountRoot().Value.Derive(0, 7).Value.PublicKey;
        var judge = new EcdsaJudge();
        await AllSignAsync(key.Holders);

        _ = await Site.DoAsync(Site.RefreshShared(await Site.VersionAsync(key.Hash)));
        await AllSignAsync(key.Holders);

        // The version stays, and so do the others' links with the lost device.
        var lost = key.Holders[1];
        _ = await Site.DoAsync(Site.ReplaceShared(key.Hash, lost, await Site.ReplaceDeviceAsync(lost)));
        await AllSignAsync(key.Holders);

        _ = await Site.DoAsync(Site.ReshareShared(await Site.VersionAsync(key.Hash), key.Holders[1..]));
        await AllSignAsync(key.Holders[1..]);
        Assert.Equal(6 + 6 + 6 + 3, await judge.AssertAllAsync());

        async Task AllSignAsync(NodeId[] holders)
        {
            foreach (var pair in EcdsaKey.Pairs(holders))
            {
                var signed = (await _fixture.WithOnlyAsync(pair, () => Site.DoAsync(key.Request()))).Signature!;
                Assert.Equal(pair, signed.Participants);
                judge.Add(account, signed.Digest, EcdsaSignature.FromCompact([.. signed.R.Span, .. signed.S.Span], signed.V).Value);
            }
        }
    }

    [Fact, OnLoop]
    public async Task Total_outlives_a_refresh_a_crash_and_a_resharing()
    {
        const ulong Milliether = 1_000_000_000_000_000;
        PolicyRule[] rules = [PolicyRule.Understand("permit transfer total 4 ETH in 1d").Value];
        var limited = PolicyRules.Create([.. rules], [PolicyToken.Understand("eip155:1/coin ETH 18").Value], [], []).Value;
        var key = await EcdsaKey.GenerateAsync(Site, 3, 1, policy =>
            policy with
            {
                Algorithms = [SigningAlgorithm.EthereumTransaction],
                Rules = limited,
            }
        );
        Assert.Null(await PayAsync(nonce: 0, 850));

        await RefreshAndRestartAsync();
        Assert.Null(await PayAsync(nonce: 1, 1));
        Assert.Null(await PayAsync(nonce: 2, 2100));

        _ = await Site.DoAsync(Site.ReshareShared(await Site.VersionAsync(key.Hash), [.. Site.Enclaves.Select(one => one.Node)]));
        await RefreshAndRestartAsync();
        Assert.Equal(RefusalCode.PolicyRules, await PayAsync(nonce: 3, 1050));
        Assert.Null(await PayAsync(nonce: 3, 1048));

        async Task RefreshAndRestartAsync()
        {
            _ = await Site.DoAsync(Site.RefreshShared(await Site.VersionAsync(key.Hash)));
            await Task.WhenAll(
                Site.Enclaves.Select(async enclave =>
                {
                    await enclave.KillAsync();
                    await enclave.StartAsync();
                })
            );
        }

        async Task<RefusalCode?> PayAsync(ulong nonce, ulong milliether)
        {
            var transaction = new Eip1559Transaction
            {
                ChainId = 1,
                Nonce = nonce,
                To = EthereumAddress.Parse("0x52908400098527886E0F7030069857D2E4169EE7").Value,
                Value = milliether * Milliether,
                GasLimit = 21_000,
                MaxFeePerGas = 100,
                MaxPriorityFeePerGas = 1,
            };
            RefusalCode? code = null;
            await VaultSite.UntilAsync("the holders answer", async () =>
            {
                var request = key.Request(new SigningSubject.EthereumTransaction(transaction.EncodeUnsigned()));
                code = (await Site.ExecuteAsync(request)).Refusal?.Code;
                return code is null or RefusalCode.PolicyRules;
            });
            return code;
        }
    }

    [Fact, OnLoop]
    public async Task Audits_have_each_holder_sign_and_suspect_the_one_whose_parts_are_wrong()
    {
        var key = await EcdsaKey.GenerateAsync(Site, 3, 1);
        var p256 = await EcdsaKey.GenerateAsync(Site, 3, 1, policy => policy with { Paths = [policy.Paths[0]] }, KeyKind.EcdsaP256);
        _ = await Site.Grid.SynchroniseAsync(VaultSite.Cluster, Cancellation);

        byte[] message = [1, 2, 3];
        var signed = (await Site.Grid.AuditSignAsync(VaultSite.Cluster, key.Policy.KeyId, 3, message, Cancellation)).Value;
        SignatureChecks.Verify(signed, AuditSignCall.DigestOf(message));
        Assert.Equal((await Site.VersionAsync(key.Hash)).PublicKey.ToArray(), signed.PublicKey.ToArray());
        Assert.Contains(key.Holders[2], signed.Participants!);
        var stranger = await Site.Grid.AuditSignAsync(VaultSite.Cluster, key.Policy.KeyId, 4, message, Cancellation);
        Assert.Equal(RefusalCode.KeyUnknown, stranger.Code());

        // Three shares are checked, and two sessions have all three holders sign.
        var sound = await AuditAsync();
        Assert.Equal(new[] { key.Hash, p256.Hash }.ToHashSet(), sound.Select(audited => audited.Key).ToHashSet());
        Assert.All(sound, audited => Assert.Empty(audited.Failures));
        Assert.All(sound, audited => Assert.Equal(3 + 2, audited.Checks));

        var liar = key.Holders[1];
        _fixture.Way.Changes = (node, answer) => node == liar ? FaultySignerTests.Spoiled(node, answer, "wrong part") : answer;
        Assert.All(await AuditAsync(), audited => Assert.Equal([liar], audited.Suspects));
    }

    private async Task<IReadOnlyList<AuditedKeyStatus>> AuditAsync()
    {
        var audit = (await Site.Grid.StartKeyAuditAsync(VaultSite.Cluster, new KeyAuditOrder(true), Cancellation)).Value;
        await VaultSite.UntilAsync("the audit ends", async () =>
            (audit = (await Site.Grid.GetKeyAuditAsync(VaultSite.Cluster, Cancellation)).Value).Finished is not null
        );
        return audit.Keys;
    }
}
