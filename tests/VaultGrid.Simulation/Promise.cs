namespace VaultGrid.Simulation;

/// <summary>What a life checks. The first kind holds at every moment, and the second soon after the mishaps have ended.</summary>
internal enum Promise
{
    /// <summary>No call ends in an exception or in an enclave's fault, and no silo logs a bug.</summary>
    NoFault,
    NonceUsedOnce,
    OneVersionPerNumber,
    PolicyNeverGoesBack,

    /// <summary>No policy is in force that the administrators did not have executed.</summary>
    NoRejectedPolicy,

    /// <summary>No node opens more than f shares of a version.</summary>
    SharesStayApart,

    /// <summary>After all receipts nothing is signed until the lift, and waiting payments go on after it.</summary>
    FreezeHolds,
    SamePublicKey,
    IdPaidOnce,

    /// <summary>A payment that is called final was paid, and a dropped or cancelled one never is.</summary>
    EndIsTrue,

    /// <summary>No payment changes its phase in a way that <see cref="Grains.Wallets.PaymentMoves"/> doesn't list.</summary>
    MovesAreListed,

    /// <summary>A change that keeps requests ends no payment that it permits, and asks for no approval again.</summary>
    RoutineEndsNothing,
    TotalHolds,

    /// <summary>While all holders are up and honest, no payment within a total is refused, and the grid shows what is left.</summary>
    TotalIsPaid,
    ListedPayeeUnpaid,

    /// <summary>What leaves an address never exceeds what was cleared or released there, however the signature is asked for.</summary>
    HeldFundsStay,
    DepositCreditedOnce,
    OneCustomerPerAddress,

    /// <summary>Every node is a member, every holder has its share, and no lost share counts.</summary>
    GridIsMended,
    KeySigns,
    RefreshEnds,

    /// <summary>Every share that is left is of the newest version, under the policy that the quorum enacted last.</summary>
    NobodyStaysBehind,
    PaymentsEnd,
    DepositsCredited,
    DepositsSwept,

    /// <summary>A Bitcoin account shows what the blocks give it, whatever has passed a pool.</summary>
    BalanceIsTrue,
    CallsEnd,

    /// <summary>While one node of three is lost, the wallet pays without anybody accepting lacks.</summary>
    WalletOutlivesOneNode,
}

internal sealed record Failure(Promise Promise, string How);
