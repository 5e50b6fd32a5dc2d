using System.Security.Cryptography;

namespace VaultGrid.Grains.Signing;

/// <summary>Has sessions held.</summary>
internal static class SessionRuns
{
    /// <summary>A new session; its caller has its journal kept or forgotten.</summary>
    public static Task<SessionReport> RunAsync(IGrainFactory grains, SessionOrder order, CancellationToken cancellationToken) =>
        grains
            .GetGrain<ISigningSessionGrain>(new Hash256(RandomNumberGenerator.GetBytes(Hash256.Length)).ToString())
            .RunAsync(order, cancellationToken);

    /// <summary>Has a session's journal written.</summary>
    public static Task KeepAsync(IGrainFactory grains, Hash256 session, CancellationToken cancellationToken) =>
        grains.GetGrain<ISigningSessionGrain>(session.ToString()).KeepAsync(cancellationToken);

    /// <summary>Has a session's journal removed, written or not.</summary>
    public static Task ForgetAsync(IGrainFactory grains, Hash256 session, CancellationToken cancellationToken) =>
        grains.GetGrain<ISigningSessionGrain>(session.ToString()).ForgetAsync(cancellationToken);

    /// <summary>The same for one that has just ended, where nothing is to fail for its journal.</summary>
    public static async Task DropAsync(IGrainFactory grains, Hash256 session)
    {
        try
        {
            await ForgetAsync(grains, session, CancellationToken.None);
        }
        catch (Exception exception) when (exception.MayPass())
        {
            // Its silo stops, and leaves a journal more.
        }
    }
}
