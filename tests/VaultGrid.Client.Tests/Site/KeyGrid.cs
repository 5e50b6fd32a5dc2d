using System.Collections.Concurrent;
using VaultGrid.Client.Secrets;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Rules;

namespace VaultGrid.Client.Tests;

/// <summary>
/// One grid of real processes for all tests: two clusters of three nodes. Its client <c>desk</c> is permitted to sign, <c>stranger</c> is
/// not.
/// </summary>
public sealed class KeyGrid : IAsyncLifetime
{
    public const int Quorum = 2;

    private readonly ConcurrentDictionary<Type, Task<KeyReference>> _keys = new();
    private readonly Queue<DomainId> _claimed = new(Enumerable.Range(0, 32).Select(_ => LocalTrusts.NewDomain()));
    private readonly TrustId _chain = LocalTrusts.NewChain();
    private VaultGridClient _deskClient = null!;
    private TlsIdentity _desk = null!;

    public LocalVaultGrid Local { get; private set; } = null!;

    public IVaultGrid Client => _deskClient;

    public KeyDirectory Desk => DeskThrough(_deskClient);

    public KeyDirectory Stranger => new KeyDirectory(Local.Client, Local.Identity, Authorities, TimeProvider.System).WithSharedKeys();

    public DomainClient Domains => Local.Domains(_deskClient, _desk);

    public KnownAuthorities Authorities => new(Local.Ceremony.Trusted());

    public async ValueTask InitializeAsync()
    {
        Local = await LocalVaultGrid.BringUpAsync(new LocalGridOptions { Clusters = 2 }, null, TimeProvider.System, Cancel);
        _desk = Local.Ceremony.Client("desk", ClientClaims.Of(_claimed.Select(id => new DomainClaim(id, DomainOperations.All))).Value);
        _deskClient = Local.Connect(_desk, retries: 2);
        await Local.Requests.GrantAsync(
            ["requester to client/desk on cluster 1", "requester to client/desk on cluster 2", "see,execute to client/desk on domains"],
            Cancel
        );

        using LocalOperator first = Local.Ceremony.Operator(1),
            second = Local.Ceremony.Operator(2);
        var hsms = await Task.WhenAll(Local.Nodes.Take(3).Select(node => Local.Trusts.HsmAsync(_chain, node.Id, Cancel)));
        _ = await Local.Trusts.MakeAsync(LocalTrusts.Write(null, _chain, hsms, [first, second], Quorum), [first, second], Cancel);
    }

    public KeyDirectory DeskThrough(IVaultGrid grid) => new KeyDirectory(grid, _desk, Authorities, TimeProvider.System).WithSharedKeys();

    /// <summary>The one key that the tests of a class share.</summary>
    public Task<KeyReference> KeyOf(Type tests, Func<Task<KeyReference>> create) => _keys.GetOrAdd(tests, _ => create());

    /// <summary>A first policy that permits the desk's own calls: by a rule if one is given, else outright.</summary>
    public KeyPolicy Policy(KeyId name, SigningAlgorithm algorithm, string path, params string[] rules)
    {
        Assert.True(PolicyToken.TryParse("eip155:31337/coin ETH 18", out var ether));
        return Local.Ceremony.Policy(name, Quorum, [algorithm], [PatternOf(path)]) with
        {
            Permissions = [KeyGrant.For(_desk.Certificate, KeyOperations.Sign)],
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

    public async Task<KeyReference> DomainAsync(MasterKeyKind kind) =>
        new KeyReference.OfDomain((await Domains.CreateAsync(_claimed.Dequeue(), kind, "", _chain, Cancel).Must()).Keys.Id);

    /// <summary>Has one administrator, counted from 0, approve a filed request.</summary>
    public async Task ApproveAsync(SignResult.AwaitingApproval pending, int admin)
    {
        var approval = Local.Ceremony.Admins[admin].Approve(RequestDocument.Parse(pending.Request.Span).Value);
        _ = await Local.Client.ApproveAsync(RequestId.Parse(pending.Id), new(approval.Certificate, approval.Signature), Cancel).Must();
    }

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

    public async ValueTask DisposeAsync()
    {
        _deskClient?.Dispose();
        _desk?.Dispose();
        if (Local is not null)
            await Local.DisposeAsync();
    }

    private Task<KeyStatus> StatusAsync(KeyReference reference)
    {
        var named = (KeyReference.Named)reference;
        return Client.GetKeyAsync(named.Cluster!.Value, named.Name, Cancel).Must();
    }
}
