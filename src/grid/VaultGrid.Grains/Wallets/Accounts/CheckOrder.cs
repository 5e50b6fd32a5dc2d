using VaultGrid.Grains.Approvals;
using VaultGrid.Grains.Freezes;

namespace VaultGrid.Grains.Wallets;

/// <summary>The checks that a payment must pass, in order. A waiting payment shows the reason of the first check that refuses.</summary>
internal sealed class CheckOrder(IGrainFactory grains, WalletRequests requests, FreezeView freezes, DepositGate gate, TimeProvider time)
{
    public PaymentChecks For(
        AccountState state,
        IChainAccount onChain,
        ExternalTransactionCheck externalCheck,
        PaymentScreening screening
    ) =>
        new([
            new KeyFreezeCheck(freezes),
            // Reads the policy and its delay, which HeldFundsCheck and PolicyDelayCheck use.
            new ApprovalsCheck(requests, state, time),
            new HeldFundsCheck(requests, gate),
            externalCheck,
            new NonceKeepersCheck(grains),
            new PolicyDelayCheck(requests, onChain, state, time),
            new ScreenerCheck(requests, screening),
        ]);
}
