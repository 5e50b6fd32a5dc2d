using VaultGrid.Model.Certificates;

namespace VaultGrid.Client.Grains;

/// <summary>Stands before each call of one caller. Where the rights can't be learned, nothing passes.</summary>
internal sealed class Guard(
    IGrainFactory grains,
    RightsView view,
    KeyRegister keys,
    CertificateIdentity caller,
    CertificateIdentity? relay,
    int hops,
    string name
)
{
    /// <summary>Who calls.</summary>
    public CertificateIdentity Caller => caller;

    /// <summary>Makes a call that sees to the rights itself.</summary>
    public async Task<Outcome<T>> WithAsync<T>(Func<Access, Task<Outcome<T>>> call, CancellationToken cancellationToken)
        where T : notnull
    {
        var learned = await GrainDoor
            .AskAsync<RightsInForce, Access>(
                async () => await view.GetAsync(cancellationToken).ConfigureAwait(false),
                inForce => AccessUnder(inForce)
            )
            .ConfigureAwait(false);
        return learned.Is(out var access, out var refusal) ? await call(access).ConfigureAwait(false) : refusal;
    }

    /// <summary>Makes a call unless a check refuses it.</summary>
    public Task<Outcome<T>> UnlessAsync<T>(
        Func<Access, ValueTask<Refusal?>> check,
        Func<Task<Outcome<T>>> call,
        CancellationToken cancellationToken
    )
        where T : notnull =>
        WithAsync<T>(
            async access => await check(access).ConfigureAwait(false) is { } refusal ? refusal : await call().ConfigureAwait(false),
            cancellationToken
        );

    /// <summary>Makes a call that takes a right on something.</summary>
    public Task<Outcome<T>> OnAsync<T>(Right right, RightsScope on, Func<Task<Outcome<T>>> call, CancellationToken cancellationToken)
        where T : notnull => UnlessAsync(access => new(access.Rights.Check(right, on)), call, cancellationToken);

    /// <summary>Reads something whose owner it names itself, and hands it out unless a check refuses that.</summary>
    public Task<Outcome<T>> ReadAsync<T>(
        Func<Task<Outcome<T>>> read,
        Func<Access, T, ValueTask<Refusal?>> check,
        CancellationToken cancellationToken
    )
        where T : notnull =>
        WithAsync<T>(
            async access =>
                !(await read().ConfigureAwait(false)).Is(out var value, out var refusal) ? refusal
                : await check(access, value).ConfigureAwait(false) is { } denied ? denied
                : value,
            cancellationToken
        );

    /// <summary>Makes a call with which setting a grid up may begin: in one that is closed the caller becomes its founder.</summary>
    public Task<Outcome<T>> FoundingAsync<T>(Func<Task<Outcome<T>>> call, CancellationToken cancellationToken)
        where T : notnull =>
        UnlessAsync(
            async access =>
                !access.InForce.IsClosed
                    ? null
                    : (
                        await GrainDoor
                            .AskAsync<Nothing, Nothing>(
                                () => grains.GetGrain<IRightsGrain>(IGridGrain.Key).FoundAsync(caller.Uri, cancellationToken),
                                done => done
                            )
                            .ConfigureAwait(false)
                    ).Refusal,
            call,
            cancellationToken
        );

    private Access AccessUnder(RightsInForce inForce) =>
        new(
            inForce,
            inForce.Document?.For(caller, relay, hops) ?? (inForce.IsOpen ? CallerRights.Open(caller) : CallerRights.None(caller)),
            keys,
            name
        );
}
