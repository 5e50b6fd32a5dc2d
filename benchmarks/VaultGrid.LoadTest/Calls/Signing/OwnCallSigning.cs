using VaultGrid.Client.Secrets;

namespace VaultGrid.LoadTest;

/// <summary>Signatures by the client's own calls, each verified as the SDK does.</summary>
internal sealed class OwnCallSigning(IKey key, SigningSubjects subjects) : ISigning
{
    public static async Task<OwnCallSigning> OpenAsync(
        LoadTarget target,
        KeyStatus key,
        SigningSubjects subjects,
        CancellationToken cancellationToken
    )
    {
        var reference = new KeyReference.Named(key.KeyId, key.Cluster);
        return new(
            (await target.Get<KeyDirectory>().WithSharedKeys().OpenAsync(reference, cancellationToken)).OrEnd($"key {reference}"),
            subjects
        );
    }

    public ValueTask<Func<Task<Failure?>>?> NextAsync(CancellationToken stop)
    {
        var input = subjects.Next();
        return new(() => Failure.OfAsync(key.SignAsync(input, Authorisation.OwnCall, CancellationToken.None)));
    }
}
