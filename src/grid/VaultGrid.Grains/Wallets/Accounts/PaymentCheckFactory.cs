using VaultGrid.Grains.Approvals;
using VaultGrid.Grains.Freezes;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// The checks of a payment, in order. A waiting payment shows the reason of the first check that refuses. Held funds, required signing
/// nodes, the policy's delay and the screener are checked here only while the nonce is deferred; afterwards, the attempt to sign meets
/// them.
/// </summary>
internal sealed class PaymentCheckFactory(
    IGrainFactory grains,
    WalletSigningRequests requests,
    FreezeView freezes,
    DepositGate gate,
    TimeProvider time
)
{
    public PaymentChecks Create(AccountState state, IChainAccount onChain, DoublePaymentCheck externalCheck, PaymentScreening screening) =>
        new([
            new KeyFreezeCheck(freezes),
            // Reads the policy and its delay, which HeldFundsCheck and PolicyDelayCheck use.
            new ApprovalsCheck(requests, state, time),
            new HeldFundsCheck(requests, gate),
            externalCheck,
            new RequiredSignersOnlineCheck(grains),
            new PolicyDelayCheck(requests, onChain, state, time),
            new ScreenerCheck(requests, screening),
        ]);
}
