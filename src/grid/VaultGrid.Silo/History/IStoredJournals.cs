namespace VaultGrid.Silo.History;

/// <summary>Finds sessions' journals in grain state, which Orleans can't list.</summary>
/// <remarks>
/// Both tables hold JSON keyed by <c>[Id]</c>: a journal's session is <c>state.0.0</c>, a request's is <c>state.18</c>, and a hash is its
/// bytes in base64 under <c>0</c>. Only requests of several clusters have sessions, so the others aren't read.
/// </remarks>
internal interface IStoredJournals
{
    /// <summary>The sessions that have a journal and gave no request its signature.</summary>
    Task<IReadOnlyList<Hash256>> ListUnclaimedAsync(CancellationToken cancellationToken);
}
