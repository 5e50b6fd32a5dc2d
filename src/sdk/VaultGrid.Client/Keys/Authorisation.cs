namespace VaultGrid.Client;

/// <summary>The authority for a signature: the caller's own call, or people's approvals.</summary>
public abstract record Authorisation
{
    private Authorisation() { }

    /// <summary>
    /// The caller signs a call with its certificate, and the key's policy or, for a Domain, the certificate's claims must permit that. For
    /// an isolated key it is the approval of this device alone.
    /// </summary>
    public static Authorisation OwnCall { get; } = new ByOwnCall();

    /// <summary>A request is filed for the key's administrators, or written for the user's devices. Domains have no approvers.</summary>
    /// <param name="Purpose">One line that administrators read, of at most <see cref="Request.PurposeLimit"/> characters.</param>
    /// <param name="Lifetime">
    /// How long the request is valid, at most <see cref="Request.LongestLife"/>; null for a day more than the longest delay in the rules.
    /// </param>
    /// <remarks>Isolated keys ignore both: their proposals have no purpose, and last as the device's options say.</remarks>
    public sealed record Approvals(string Purpose, TimeSpan? Lifetime = null) : Authorisation
    {
        /// <summary>
        /// Is given the request before a grid is. A caller that must not file twice stores it here: a filing that was refused, or whose
        /// answer was lost, may have reached the approvers all the same.
        /// </summary>
        public Action<SignResult.AwaitingApproval>? BeforeFiling { get; init; }
    }

    private sealed record ByOwnCall : Authorisation;
}
