using Orleans.Concurrency;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Wire;

namespace VaultGrid.Grains.Signing;

/// <summary>
/// Hosts the <see cref="Presigner"/> of a dealt key that is in use, whose sessions run in grains of their own on any silo.
/// </summary>
[Reentrant]
internal sealed partial class PresignPoolGrain(DealtKeys keys, SessionCoordination coordination, ILogger<PresignPoolGrain> logger)
    : Grain,
        IPresignPoolGrain
{
    private static readonly TimeSpan PauseAfterFailure = TimeSpan.FromSeconds(2);

    private IGrainTimer? _timer;
    private KeyReport? _key;
    private DateTimeOffset _used;
    private DateTimeOffset _failed;

    private SessionOptions Options => keys.Options;

    private Presigner Presigner =>
        field ??= new(coordination, new PresignLimits(Options.Presign, Options.PresignAfter, Options.PresignLife), CurrentGroup);

    public Task<TakenSession> TakeAsync(TakeSession command, CancellationToken cancellationToken)
    {
        (_key, _used) = (command.Key, coordination.Time.GetUtcNow());
        _timer ??= this.RegisterGrainTimer(
            FillAsync,
            new GrainTimerCreationOptions(Options.PresignAfter, Options.PresignAfter) { Interleave = true }
        );
        if (Presigner.Take(command.Avoid, _ => true) is not { } taken)
            return Task.FromResult(new TakenSession(null));
        var plan = new WireWriter();
        SessionPlan.Write(plan, taken.Plan);
        return Task.FromResult(new TakenSession(new PreparedSession(plan.ToArray(), taken.Signers, taken.Steps)));
    }

    public Task DropAsync(NodeId node, CancellationToken cancellationToken)
    {
        Presigner.Drop(node);
        return Task.CompletedTask;
    }

    public Task<PresignDepth> GetDepthAsync(CancellationToken cancellationToken) =>
        Task.FromResult(new PresignDepth(Presigner.Count, Options.Presign));

    public override Task OnDeactivateAsync(DeactivationReason reason, CancellationToken cancellationToken)
    {
        Presigner.Clear();
        return Task.CompletedTask;
    }

    private SigningGroup? CurrentGroup() =>
        _key?.Threshold is { } dealt && keys.GroupOf(GrainFactory, _key, dealt.Clusters).Is(out var group, out _) ? group : null;

    private async Task FillAsync(CancellationToken cancellationToken)
    {
        var now = coordination.Time.GetUtcNow();
        if (now - _used > Options.PresignIdle)
        {
            DeactivateOnIdle();
        }
        else if (!now.IsWithin(PauseAfterFailure, _failed) && await Presigner.FillAsync(cancellationToken) is { } refusal)
        {
            _failed = coordination.Time.GetUtcNow();
            LogUnprepared(logger, _key!.KeyId, refusal.Detail);
        }
    }

    [LoggerMessage(EventId = 4811, Level = LogLevel.Information, Message = "No session could be prepared for key {Key}: {Why}")]
    private static partial void LogUnprepared(ILogger logger, KeyId key, string why);
}
