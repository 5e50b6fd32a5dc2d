using System.Collections.Concurrent;
using VaultGrid.Grains.Sites;
using VaultGrid.Grains.Tests.SharedKeys;

namespace VaultGrid.Grains.Tests.Sites;

/// <summary>What other sites ask of one site, behind its relay. A test has the site stand still or lie here.</summary>
internal sealed class IncomingCalls : IIncomingGrainCallFilter
{
    private volatile TaskCompletionSource? _pause;

    /// <summary>The calls in the order in which they came, answered or not.</summary>
    public ConcurrentQueue<SiteCall> Calls { get; } = [];

    /// <summary>Answers in the site's place; its second argument gives the honest answer. Null for an honest site.</summary>
    public Func<SiteCall, Func<Task<Answer<EnclaveReply>>>, Task<Answer<EnclaveReply>>>? Answer { get; set; }

    /// <summary>The rest of the way, which this site's own calls take too.</summary>
    public LostMessages ToEnclave { get; } = new();

    /// <summary>Leaves every call waiting, as a stopped process does.</summary>
    public void Pause() => _pause ??= new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);

    public void Resume() => Interlocked.Exchange(ref _pause, null)?.SetResult();

    public async Task Invoke(IIncomingGrainCallContext context)
    {
        if (context.InterfaceMethod.DeclaringType != typeof(ISiteBridgeGrain) || context.MethodName != nameof(ISiteBridgeGrain.CallAsync))
        {
            await context.Invoke();
            return;
        }

        var message = (EnclaveMessage)context.Request.GetArgument(2)!;
        var call = new SiteCall((string)context.Request.GetArgument(0)!, (EnclaveCallKind)message.Kind, message.Body);
        Calls.Enqueue(call);
        if (_pause is { } pause)
            await pause.Task;
        context.Result = await (Answer is { } answer ? answer(call, HonestAsync) : HonestAsync());

        async Task<Answer<EnclaveReply>> HonestAsync()
        {
            await context.Invoke();
            return (Answer<EnclaveReply>)context.Result!;
        }
    }
}

/// <summary>A call, and the name of the site that made it.</summary>
internal sealed record SiteCall(string Site, EnclaveCallKind Kind, ReadOnlyMemory<byte> Body)
{
    /// <summary>True for the call in which a holder is asked to use its share.</summary>
    public bool BringsRequest =>
        Kind switch
        {
            EnclaveCallKind.OpenSession => GuardedEnclave.TryOpen(Body, OpenSessionCall.Read, out var open) && !open.Request.IsEmpty,
            EnclaveCallKind.StepSession => GuardedEnclave.TryOpen(Body, StepSessionCall.Read, out var step) && !step.Request.IsEmpty,
            _ => Kind == EnclaveCallKind.Evaluate,
        };
}
