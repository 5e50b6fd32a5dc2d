using Orleans.Concurrency;
using VaultGrid.Grains.Freezes;
using VaultGrid.Grains.SharedKeys;

namespace VaultGrid.Grains.Bridges;

/// <summary>Lets calls in to shared keys, as many as the grid can take. On every silo as often as needed.</summary>
[StatelessWorker, Reentrant]
internal sealed class SharedKeyBridgeGrain(BridgeAdmission admission, SharedKeyDesk desk, FreezeView freezes) : Grain, ISharedKeyBridgeGrain
{
    private const string Door = "shared-keys";

    public Task<Answer<SharedKeyPage>> ListAsync(string? after, KeyId? name, int limit, CancellationToken cancellationToken) =>
        EnterAsync<SharedKeyPage>(async () =>
        {
            if (after is null && !desk.Sites.All.IsEmpty)
                await new KeyDiscovery(desk, GrainFactory).FindAllAsync(name, cancellationToken);
            var keys = ImmutableArray.CreateBuilder<SharedKeyReport>();
            for (var from = after; ; )
            {
                // An entry whose key the grid doesn't know, since it was listed and then not written down, hides no other.
                var listed = await GrainFactory
                    .GetGrain<ISharedKeyListGrain>(IGridGrain.Key)
                    .ListAsync(from, name, limit - keys.Count, cancellationToken);
                var answers = await Task.WhenAll(listed.Keys.Select(entry => KeyGrain(entry.Key).GetAsync(cancellationToken)));
                keys.AddRange(answers.Select(answer => answer.Value).OfType<SharedKeyReport>().Where(IsHeldHere));
                if (!listed.More || keys.Count >= limit)
                    return new SharedKeyPage(keys.ToImmutable(), listed.More);
                from = listed.Keys[^1].Key.ToString();
            }
        });

    public Task<Answer<SharedKeyReport>> GetAsync(Hash256 key, CancellationToken cancellationToken) =>
        EnterAsync(() => KeyGrain(key).GetAsync(cancellationToken));

    public Task<Answer<SharedKeyEvidenceReport>> GetEvidenceAsync(Hash256 key, CancellationToken cancellationToken) =>
        EnterAsync(async () =>
        {
            var told = await KeyGrain(key).GetEvidenceAsync(cancellationToken);
            return await new SurvivorEvidence(desk, GrainFactory, key).CompleteAsync(told, cancellationToken);
        });

    public Task<Answer<MessageSignatureReport>> SignAsync(Hash256 key, SignMessage command, CancellationToken cancellationToken) =>
        EnterAsync(async () =>
            await freezes.CheckAsync(key, command.Request, []) is { } frozen
                ? frozen
                : await KeyGrain(key).SignAsync(command with { IsUnfiled = true }, cancellationToken)
        );

    public Task<Answer<EvaluationsReport>> EvaluateAsync(Hash256 key, EvaluateKey command, CancellationToken cancellationToken) =>
        EnterAsync(async () =>
            await freezes.CheckAsync(key, default, [command.Certificate]) is { } frozen
                ? frozen
                : await KeyGrain(key).EvaluateAsync(command, cancellationToken)
        );

    public Task<Answer<StatementsReport>> BackupAsync(Hash256 key, BackupSharedKey command, CancellationToken cancellationToken) =>
        EnterAsync(() => KeyGrain(key).BackupAsync(command, cancellationToken));

    public Task<Answer<CeremonyReport>> RefreshAsync(Hash256 key, CancellationToken cancellationToken) =>
        EnterAsync(() => KeyGrain(key).RefreshAsync(cancellationToken));

    public Task<Answer<CeremonyReport>> RepairAsync(Hash256 key, NodeId node, CancellationToken cancellationToken) =>
        EnterAsync(() => KeyGrain(key).RepairAsync(node, cancellationToken));

    public Task<Answer<CeremonyReport>> GetCeremonyAsync(Hash256 ceremony, CancellationToken cancellationToken) =>
        EnterAsync(() => GrainFactory.GetGrain<ICeremonyGrain>(ceremony.ToString()).GetAsync(cancellationToken));

    // A site that was left out of a key doesn't hear what becomes of it, and would list it as in use for ever.
    private bool IsHeldHere(SharedKeyReport key) => key.Clusters.Any(cluster => desk.Sites.Of(cluster) is null);

    private ISharedKeyGrain KeyGrain(Hash256 key) => GrainFactory.GetGrain<ISharedKeyGrain>(key.ToString());

    private Task<Answer<T>> EnterAsync<T>(Func<Task<Answer<T>>> call)
        where T : class => admission.RunAsync(Door, call);
}
