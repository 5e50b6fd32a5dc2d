using System.Security.Cryptography;

namespace VaultGrid.Simulation;

/// <summary>The one key of a life, and what its administrators do with it whatever its custody.</summary>
internal abstract class KeptKey(Estate estate, KeyPolicy first)
{
    public static readonly KeyId Name = KeyId.Parse("funds");

    private string? _publicKey;

    public Hash256 Key { get; protected set; }

    protected Estate Estate => estate;

    protected Administrators Admins => estate.Admins;

    protected KeyPolicy First => first;

    /// <summary>The last change of the policy that was approved and then rejected.</summary>
    protected PerformCall? Rejected { get; private set; }

    public OpenChanges Changes => field ??= new(this, estate);

    public abstract Task CreateAsync();

    public abstract Task BackUpAsync();

    /// <summary>Gives new machines what the lost ones had, from the backup if it must be.</summary>
    public abstract Task MendAsync();

    public abstract Task<(KeyPolicy Policy, IReadOnlyList<NodeId> Holders)> DescribeAsync(Site site);

    public async Task SignAsync(Site site)
    {
        var (policy, holders) = await DescribeAsync(site);
        var (algorithm, message) = (policy.Algorithms[0], RandomNumberGenerator.GetBytes(32));
        SigningSubject subject =
            algorithm == SigningAlgorithm.EcdsaSecp256k1
                ? new SigningSubject.Digest(new Hash256(message))
                : new SigningSubject.Message(algorithm, message, algorithm == SigningAlgorithm.Taproot ? TaprootTweak.None : null);
        var done = await Admins.EnactAsync(site, Administrators.For(Admins.Papers.Sign(Key, policy, subject, "m"), holders));
        var signer = Convert.ToHexString((done.Signature?.PublicKey ?? done.Message!.PublicKey).Span);
        if (signer != (_publicKey ??= signer))
            estate.World.Break(Promise.SamePublicKey, $"{signer} has signed in place of {_publicKey}");
    }

    public async Task<SignRequest> WriteSigningAsync(Site site, SigningSubject subject)
    {
        var (policy, holders) = await DescribeAsync(site);
        return Administrators.For(Admins.Papers.Sign(Key, policy, subject, "m"), holders);
    }

    public async Task ChangePolicyAsync(Site site, Func<KeyPolicy, KeyPolicy>? change = null)
    {
        var (request, next) = await WriteChangeAsync(site, first.Quorum, change);
        estate.Judge.Order.Executing(next);
        await Admins.EnactAsync(site, request, next.ToUtf8());
        await BackUpAsync();
        estate.Judge.Order.Enacted(next);
    }

    /// <summary>A change that keeps requests. Only its public record goes into the safe, where the custody allows that.</summary>
    public async Task ChangeRoutinelyAsync(Site site, Func<KeyPolicy, Outcome<KeyPolicy>> change)
    {
        var (policy, holders) = await DescribeAsync(site);
        if (!change(policy).Is(out var next, out var refusal))
            throw new SetbackException(refusal.Detail);
        estate.Judge.Order.Executing(next);
        await Admins.EnactAsync(site, Administrators.For(Admins.Papers.ChangePolicy(Key, policy, next), holders), next.ToUtf8());
        await UpdateBackupAsync(site);
        estate.Judge.Order.Enacted(next);
    }

    /// <summary>Administrators approve a smaller quorum, think better of it, and reject it.</summary>
    public async Task RejectPolicyAsync(Site site)
    {
        var (request, next) = await WriteChangeAsync(site, quorum: 1);
        var approved = Admins.Papers.Approved(request, next.ToUtf8());
        var filed = await site.Grid.SubmitAsync(new RequestSubmission(approved.Request, approved.Document), default).OrSetback();
        foreach (var no in Admins.Papers.Admins.Take(2).Select(admin => admin.Reject(filed.Hash)))
            await site.Grid.RejectAsync(request.Id, new(no.Certificate, no.Signature, Rejections.Reason), default).OrSetback();
        Rejected = approved;
    }

    protected virtual Task UpdateBackupAsync(Site site) => BackUpAsync();

    private async Task<(ChangePolicyRequest Request, KeyPolicy Next)> WriteChangeAsync(
        Site site,
        int quorum,
        Func<KeyPolicy, KeyPolicy>? change = null
    )
    {
        var (policy, holders) = await DescribeAsync(site);
        var next = (change?.Invoke(policy) ?? policy) with { Number = policy.Number + 1, Predecessor = policy.Hash(), Quorum = quorum };
        return (Administrators.For(Admins.Papers.ChangePolicy(Key, policy, next), holders), next);
    }
}
