namespace VaultGrid.Client;

// Sweeps of deposits (docs/build/deposits.md).
public partial interface IWallet
{
    /// <summary>
    /// One step of a pass over an account's final deposits: begins the sweeps that are due, and orders what those under way need next.
    /// Their payments wait for the caller's signatures; <see cref="Sweeper"/> makes whole passes and signs.
    /// </summary>
    Task<Outcome<Page<SweepStatus>>> SweepAsync(string account, SweepOrder order, CancellationToken cancellationToken) => NoSweeps();

    /// <summary>An account's sweeps by page, newest first.</summary>
    Task<Outcome<Page<SweepStatus>>> ListSweepsAsync(string account, PageQuery page, CancellationToken cancellationToken) => NoSweeps();

    private static Task<Outcome<Page<SweepStatus>>> NoSweeps() =>
        Task.FromResult<Outcome<Page<SweepStatus>>>(
            new Refusal(RefusalCode.InputUnsupported, "this implementation of IWallet knows no sweeps")
        );
}
