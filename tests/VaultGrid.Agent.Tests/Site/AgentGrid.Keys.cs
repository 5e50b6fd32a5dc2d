using VaultGrid.Model.Rules;

namespace VaultGrid.Agent.Tests;

// Makes keys, changes them and approves their requests.
public sealed partial class AgentGrid
{
    public DomainClient Domains => Local.Domains(_client, Desk);

    /// <summary>A first policy under which only approvals get a signature.</summary>
    public KeyPolicy Attended(string name, SigningAlgorithm[] algorithms, string path)
    {
        Assert.True(PathPattern.TryParse(path, out var pattern));
        return Local.Ceremony.Policy(KeyId.Parse(name), Quorum, algorithms, [pattern]);
    }

    /// <summary>A first policy that permits the desk's own calls: by rules if there are any, else outright.</summary>
    public KeyPolicy Permitting(string name, SigningAlgorithm[] algorithms, string path, params string[] rules)
    {
        Assert.True(PolicyToken.TryParse("eip155:31337/coin ETH 18", out var ether));
        return Attended(name, algorithms, path) with
        {
            Permissions = [KeyGrant.For(Desk.Certificate, KeyOperations.Sign)],
            Rules = rules is [] ? null : PolicyRules.Create(rules.Select(rule => PolicyRule.Understand(rule).Value), [ether], [], []).Value,
        };
    }

    public async Task<KeyReference> CopyAsync(KeyPolicy policy, uint cluster = 1)
    {
        var key = await Local.CreateKeyAsync(new ClusterId(cluster), policy, Cancel);
        return new KeyReference.Named(key.KeyId, key.Cluster);
    }

    public async Task<KeyReference> DealAsync(KeyPolicy policy)
    {
        var key = await Local.DealKeyAsync(policy, 2, [.. Local.Clusters], Cancel);
        return new KeyReference.Named(key.KeyId, key.Cluster);
    }

    public async Task<KeyReference> ShareAsync(KeyPolicy policy, KeyKind kind) =>
        new KeyReference.Shared((await Local.SharedKeys.GenerateAsync(policy, kind, Local.SharedKeys.Holders(3, 1), Cancel)).Key);

    /// <summary>A shared symmetric key with which the desk may encrypt and decrypt.</summary>
    public Task<KeyReference> DiseAsync(string name) =>
        ShareAsync(
            Local.SharedKeys.Policy(KeyId.Parse(name), KeyKind.Dise) with
            {
                Permissions = [KeyGrant.For(Desk.Certificate, KeyOperations.Encrypt | KeyOperations.Decrypt)],
            },
            KeyKind.Dise
        );

    public async Task<KeyReference> DomainAsync(MasterKeyKind kind) =>
        new KeyReference.OfDomain((await Domains.CreateAsync(_claimed.Dequeue(), kind, "", _chain, Cancel).Must()).Keys.Id);

    /// <summary>Has the quorum approve a filed request.</summary>
    public async Task ApproveAsync(string requestId)
    {
        var id = RequestId.Parse(requestId);
        foreach (var approval in await Local.Requests.ApproveFiledAsync(id, Quorum, Cancel))
            _ = await Local.Client.ApproveAsync(id, approval, Cancel).Must();
    }

    /// <summary>Has administrators reject a filed request until it is closed.</summary>
    public async Task RejectAsync(string requestId, string reason)
    {
        var filed = await Client.GetRequestAsync(RequestId.Parse(requestId), Cancel).Must();
        for (var admin = 0; filed.State == "open"; admin++)
        {
            var no = Local.Ceremony.Admins[admin].Reject(RequestDocument.Parse(filed.Request!.Value.Span).Value, reason);
            filed = await Local
                .Client.RejectAsync(filed.RequestId, new RequestRejection(no.Certificate, no.Signature, reason), Cancel)
                .Must();
        }
    }

    /// <summary>What approvers read as the purpose of a filed request.</summary>
    public async Task<string> PurposeAsync(string requestId)
    {
        var filed = await Client.GetRequestAsync(RequestId.Parse(requestId), Cancel).Must();
        return RequestDocument.Parse(filed.Request!.Value.Span).Value.Request.Purpose;
    }

    /// <summary>Draws a new master key, and drops those below a version.</summary>
    public async Task RotateAsync(KeyReference domain, uint oldest = 0) =>
        await Domains
            .RotateAsync(await Domains.GetAsync(((KeyReference.OfDomain)domain).Id, Cancel).Must(), newMaster: true, oldest, Cancel)
            .Must();

    public async Task DeleteAsync(KeyReference reference)
    {
        if (reference is KeyReference.OfDomain { Id: var id })
        {
            _ = await Domains.RetireAsync(await Domains.GetAsync(id, Cancel).Must(), Cancel).Must();
            return;
        }

        if (reference is KeyReference.Shared { Hash: var hash })
        {
            await Local.SharedKeys.DeleteAsync(await Local.SharedKeys.VerifyAsync(hash, Cancel), Cancel);
            return;
        }

        var key = await StatusAsync(reference);
        var request = new DeleteKeyRequest
        {
            Id = LocalRequests.NewId(),
            Cluster = key.Cluster,
            Clusters = key.Threshold is null ? null : ClusterSet.Of(1, 2),
            Policy = Local.Ceremony.AdminsPolicy.Hash(),
            Revocations = Local.Requests.Revocations,
            Expires = Local.Requests.Expires,
            Purpose = "no longer used",
            Key = key.Key,
            Replaces = key.Policy,
        };
        _ = await Local.Requests.DoAsync(RequestDocument.Of(request), null, Quorum, Cancel);
    }

    /// <summary>Gives a copied key its next policy.</summary>
    public async Task ChangePolicyAsync(KeyReference reference, Func<KeyPolicy, KeyPolicy> change)
    {
        var key = await StatusAsync(reference);
        var before = KeyPolicy.Parse(key.PolicyDocument.Span).Value;
        var next = change(before) with { Number = before.Number + 1, Predecessor = key.Policy };
        var request = new ChangePolicyRequest
        {
            Id = LocalRequests.NewId(),
            Cluster = key.Cluster,
            Policy = key.Policy,
            Revocations = Local.Requests.Revocations,
            Expires = Local.Requests.Expires,
            Purpose = "next policy",
            Key = key.Key,
            NextPolicy = next.Hash(),
            Replaces = key.Policy,
        };
        _ = await Local.Requests.DoAsync(RequestDocument.Of(request), next.ToUtf8(), Quorum, Cancel);
    }

    private Task<KeyStatus> StatusAsync(KeyReference reference)
    {
        var named = (KeyReference.Named)reference;
        return Client.GetKeyAsync(named.Cluster!.Value, named.Name, Cancel).Must();
    }
}
