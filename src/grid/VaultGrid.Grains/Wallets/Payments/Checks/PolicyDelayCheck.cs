using VaultGrid.Grains.Approvals;
using VaultGrid.Model.Json;

namespace VaultGrid.Grains.Wallets;

/// <summary>Starts the policy's delay for an approved payment, and gives the payment no transaction nonce until the delay ends.</summary>
internal sealed class PolicyDelayCheck(WalletSigningRequests requests, IChainAccount onChain, AccountState state, TimeProvider time)
    : IPaymentCheck
{
    // Each enclave counts the delay from when it was first asked, in whole seconds of its own clock.
    private static readonly TimeSpan ClockMargin = TimeSpan.FromSeconds(5);

    public async Task<Refusal?> BeforeSigningAsync(SigningCandidate candidate, CancellationToken cancellationToken)
    {
        if (!candidate.NeedsNonce || candidate.Delay <= TimeSpan.Zero)
            return null;
        if (candidate.Payment.DelayEnds is null)
        {
            var started = await StartDelayAsync(candidate, cancellationToken);
            if (!started.Is(out var delayed, out var refusal))
                return refusal;
            candidate.Payment = delayed;
        }

        if (candidate.Payment.DelayEnds is not { } end || time.GetUtcNow() >= end)
            return null;
        return new Refusal(RefusalCode.PolicyWaiting, $"it is approved, and its permit has it wait until {UtcTime.Format(end)}")
        {
            Reason = new(ReasonKind.Delay) { Until = end },
        };
    }

    // Enclaves start a policy's time delay at the first attempt to sign. So ask them to sign a copy whose nonce is too high to be mined.
    private async Task<Outcome<Payment>> StartDelayAsync(SigningCandidate candidate, CancellationToken cancellationToken)
    {
        var approved = candidate.Version;
        var probe = PaymentTerms.Under(approved, approved with { Transaction = ((INonceAccount)onChain).OutOfReach(approved) });
        var answer = await requests.ExecuteWithApprovalsAsync(candidate.Payment, probe, candidate.Approvals, cancellationToken);
        await requests.WithdrawAsync(candidate.Payment, probe, "it only began a delay", cancellationToken);

        var refusal = answer.Refusal?.ToRefusal();
        if (refusal is not null && (RequestDecisions.IsOutage(refusal) || refusal.Code == RefusalCode.KeyFrozen))
            return refusal;
        var end = time.GetUtcNow() + (refusal?.Code == RefusalCode.PolicyWaiting ? candidate.Delay + ClockMargin : TimeSpan.Zero);
        return await state.ChangeAsync(candidate.Payment.Id, current => current with { DelayEnds = end });
    }
}
