using VaultGrid.Grains.Approvals;
using VaultGrid.Grains.Freezes;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// The checks of a payment, in order. A waiting payment shows the reason of the first check that refuses. A payment whose nonce is
/// deferred gets that nonce only when all pass, so that it can be signed and mined at once. For a payment that has its nonce, only the
/// freeze, the approvals, external transactions and its turn at a total are checked here; the attempt to sign meets the rest.
/// </summary>
internal sealed class PaymentCheckFactory(
    IGrainFactory grains,
    WalletSigningRequests requests,
    FreezeView freezes,
    DepositGate gate,
    TimeProvider time
)
{
    public PaymentChecks Create(
        AccountState state,
        IChainAccount onChain,
        AccountPolicyReader terms,
        DoublePaymentCheck externalCheck,
        PaymentScreening screening
    ) =>
        new([
            new KeyFreezeCheck(freezes, state),
            // Reads the policy and its delay, which later checks use.
            new ApprovalsCheck(requests, state, time),
            new HeldFundsCheck(requests, gate),
            externalCheck,
            new RequiredSignersOnlineCheck(grains),
            new PolicyDelayCheck(requests, onChain, state, time),
            new UnsignedPredecessorCheck(onChain, state),
            // May raise the fee, which the next two checks count.
            new FeeCheck(onChain, terms),
            new FundsCheck(onChain),
            new SpendingLimitsCheck(grains, requests, onChain, terms, time),
            // Last, since a verdict gets stale while a payment waits for anything else.
            new ScreenerCheck(requests, screening),
        ]);
}
