namespace VaultGrid.Grains;

/// <summary>
/// One request for approval (key: its id): what is asked, by whom, the approvals gathered, what came of it. Every command may be repeated.
/// </summary>
[Alias("vg.approval.v1")]
public interface IApprovalRequestGrain : IGrainWithStringKey
{
    /// <summary>Files the request; the same bytes again answer the same, other bytes are <c>request.conflict</c>.</summary>
    [Alias("submit")]
    Task<Answer<RequestReport>> SubmitAsync(SubmitRequest command, CancellationToken cancellationToken);

    /// <summary>Adds an approval; one that can't count is refused and changes nothing.</summary>
    [Alias("approve")]
    Task<Answer<RequestReport>> ApproveAsync(GivenApproval approval, CancellationToken cancellationToken);

    /// <summary>Adds a rejection. With enough of them the enclaves are told, and the request is closed.</summary>
    [Alias("reject")]
    Task<Answer<RequestReport>> RejectAsync(RejectRequest command, CancellationToken cancellationToken);

    /// <summary>Has it carried out by an enclave; once done, answers what came of it.</summary>
    [Alias("execute")]
    Task<Answer<RequestReport>> ExecuteAsync(CancellationToken cancellationToken);

    /// <summary>Files, approves and executes.</summary>
    [Alias("execute-approved")]
    Task<Answer<RequestReport>> ExecuteApprovedAsync(ExecuteRequest command, CancellationToken cancellationToken);

    /// <summary>
    /// Closes the request unless it is closed, and answers how it ended. One that was never filed is filed closed, so that a filing which
    /// is on its way can't open it.
    /// </summary>
    [Alias("withdraw")]
    Task<Answer<RequestReport>> WithdrawAsync(SubmitRequest command, string why, CancellationToken cancellationToken);

    /// <summary>Closes an open change of a policy for the caller who filed it.</summary>
    [Alias("withdraw-change")]
    Task<Answer<RequestReport>> WithdrawChangeAsync(string caller, CancellationToken cancellationToken);

    /// <summary>
    /// Removes the request and its session's journal, if it expired before a moment: nobody can have it carried out any more.
    /// </summary>
    [Alias("forget")]
    Task ForgetAsync(DateTimeOffset before, CancellationToken cancellationToken);

    /// <summary>Has it executed as soon as it has its approvals, also after a crash.</summary>
    [Alias("execute-when-approved")]
    Task<Answer<RequestReport>> ExecuteWhenApprovedAsync(ExecutionWish wish, CancellationToken cancellationToken);

    /// <summary>Stores a client's comparison while the request is open; one that approvers would not count is refused.</summary>
    [Alias("add-comparison")]
    Task<Answer<RequestReport>> AddComparisonAsync(AddComparison command, CancellationToken cancellationToken);

    /// <summary>Notices that it expired, or has to go on.</summary>
    [Alias("settle")]
    Task SettleAsync(CancellationToken cancellationToken);
}
