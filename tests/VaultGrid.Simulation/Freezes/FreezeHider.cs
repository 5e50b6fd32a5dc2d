using VaultGrid.Grains;

namespace VaultGrid.Simulation;

/// <summary>Makes a silo one that asks holders to sign as if nothing were frozen, and brings nobody a freeze.</summary>
internal sealed class FreezeHider : IOutgoingGrainCallFilter
{
    public bool IsOn { get; set; }

    public Task Invoke(IOutgoingGrainCallContext context)
    {
        if (!IsOn || context.InterfaceMethod?.DeclaringType != typeof(IFreezesGrain))
            return context.Invoke();
        var none = new FreezeReports([]);
        context.Response = Orleans.Serialization.Invocation.Response.FromResult<object>(
            context.MethodName == nameof(IFreezesGrain.ListAsync) ? none : (object)(Answer<FreezeReports>)none
        );
        return Task.CompletedTask;
    }
}
